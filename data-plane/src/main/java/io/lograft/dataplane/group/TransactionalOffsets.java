package io.lograft.dataplane.group;

import io.lograft.base.Decision;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.api.group.TransactionRef;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.kafka.GroupDraft;
import io.lograft.dataplane.group.kafka.KafkaOffsets;
import io.lograft.dataplane.group.op.CommitOffsets;
import io.lograft.dataplane.group.op.CommitReply;
import io.lograft.dataplane.group.op.Outcome;
import io.lograft.dataplane.group.op.ResolveOffsets;
import io.lograft.dataplane.group.op.SetOffsets;
import io.lograft.dataplane.group.op.StageOffsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Stores and resolves the offsets that transactions commit to one group. Owned by the partition's loop. */
@NullMarked
record TransactionalOffsets(LiveGroup group, GroupShard owner) {
    /** For gRPC: the member must have the partitions, and one refused offset refuses all. */
    void add(String member, List<GroupOffset> offsets, TransactionRef transaction, GroupReply<Boolean> reply) {
        TopicCatalog topics = owner.subscribedTopics().catalog();
        Operation<GroupsImage, CommitReply> commit = member.isEmpty()
                ? new SetOffsets(group.name(), offsets, topics, owner.limits(), false)
                : new CommitOffsets(group.name(), member, offsets, topics, group.firstPartitionCounts());
        submit(
                (image, nowMs) -> {
                    Decision<StateRecord, CommitReply> plain = commit.decide(image, nowMs);
                    CommitReply result = plain.reply();
                    Outcome checked = result.refused().stream()
                            .findFirst()
                            .map(first -> new Outcome(first.error(), first.message(), Set.of()))
                            .orElse(new Outcome(result.error(), result.message(), Set.of()));
                    return checked.done()
                            ? new StageOffsets(group.name(), transaction, plain.records()).decide(image, nowMs)
                            : Decision.noChange(checked);
                },
                reply,
                () -> true);
    }

    /** For Kafka clients, under Kafka's rules. */
    void add(
            MemberRequest.Commit request,
            TransactionRef transaction,
            GroupReply<MemberResult<List<RefusedOffset>>> reply) {
        List<MemberResult<List<RefusedOffset>>> result = new ArrayList<>(1);
        submit(
                (image, nowMs) -> {
                    GroupDraft plain = owner.draft(image, group.name(), nowMs);
                    result.add(KafkaOffsets.commit(plain, request, growth -> Outcome.DONE));
                    return result.get(0).failed()
                            ? Decision.noChange(Outcome.DONE)
                            : new StageOffsets(
                                            group.name(),
                                            transaction,
                                            plain.decision().records())
                                    .decide(image, nowMs);
                },
                reply,
                () -> result.get(0));
    }

    void end(TransactionRef transaction, boolean commit, GroupReply<Boolean> reply) {
        ResolveOffsets resolve = new ResolveOffsets(
                group.name(), transaction, commit, owner.subscribedTopics().catalog());
        // Offsets that were admitted are always resolved. A fence alone is new state, and may have to wait for room.
        boolean admitted = !owner.shard()
                .speculative()
                .group(group.name())
                .transactions()
                .pending(transaction)
                .isEmpty();
        group.submit(
                admitted ? resolve : owner.budget().transaction(resolve),
                outcome -> {
                    group.onOffsetsResolved();
                    answer(outcome, reply, () -> true);
                },
                reply::onError);
    }

    private <T> void submit(Operation<GroupsImage, Outcome> operation, GroupReply<T> reply, Supplier<T> value) {
        boolean exists = owner.shard().speculative().group(group.name()).exists();
        group.submit(
                exists ? owner.budget().transaction(operation) : owner.budget().membership(group.name(), operation),
                outcome -> answer(outcome, reply, value),
                reply::onError);
    }

    private static <T> void answer(Outcome outcome, GroupReply<T> reply, Supplier<T> value) {
        if (outcome.done()) {
            reply.onReply(value.get());
        } else {
            reply.onError(outcome.error(), outcome.message(), LeaderHint.UNKNOWN);
        }
    }
}
