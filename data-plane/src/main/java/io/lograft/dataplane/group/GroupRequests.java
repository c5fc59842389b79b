package io.lograft.dataplane.group;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.OffsetCopy;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.api.transaction.TransactionCoordinator;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.Shard;
import io.lograft.dataplane.group.image.Assignment;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.Member;
import io.lograft.dataplane.group.image.Offsets;
import io.lograft.dataplane.group.image.PartitionSet;
import io.lograft.dataplane.group.kafka.ConsumerProtocol;
import io.lograft.dataplane.group.op.CommitReply;
import io.lograft.dataplane.group.op.DeleteCopies;
import io.lograft.dataplane.group.op.DeleteGroup;
import io.lograft.dataplane.group.op.DeleteOffsets;
import io.lograft.dataplane.group.op.GroupErrors;
import io.lograft.dataplane.group.op.GroupKinds;
import io.lograft.dataplane.group.op.MirrorOffsets;
import io.lograft.dataplane.group.op.Outcome;
import io.lograft.dataplane.group.op.SetOffsets;
import io.lograft.dataplane.group.op.StoreShareState;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.internal.v1.ShareState;
import io.lograft.proto.internal.v1.TransactionResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What is asked of the groups of one partition, and changed in them from outside. Owned by the partition's loop. */
final class GroupRequests {
    private static final long DESCRIBED_NAME_BYTES_MAX = 32L << 20;

    private final GroupShard owner;
    private final Shard<GroupsImage> shard;

    GroupRequests(GroupShard owner) {
        this.owner = owner;
        this.shard = owner.shard();
    }

    List<GroupSummary> list() {
        List<GroupSummary> all = new ArrayList<>();
        shard.committed().groups().forEach((name, group) -> {
            if (group.exists()) {
                all.add(new GroupSummary(
                        name,
                        group.phase(),
                        group.type(),
                        group.protocolType(),
                        group.members().size()));
            }
        });
        return all;
    }

    void describe(String name, boolean withOffsets, GroupReply<GroupDescription> reply) {
        GroupImage group = shard.committed().group(name);
        if (!group.exists()) {
            reply.onError(ErrorCode.UNKNOWN_GROUP, GroupErrors.unknownGroup(name), LeaderHint.UNKNOWN);
            return;
        }
        if (!group.isClassic() && isTooLargeToDescribe(group)) {
            reply.onError(
                    ErrorCode.REQUEST_TOO_LARGE,
                    "the subscriptions of the group's " + group.members().size() + " members exceed "
                            + DESCRIBED_NAME_BYTES_MAX + " bytes; subscribe by pattern",
                    LeaderHint.UNKNOWN);
            return;
        }
        reply.onReply(new GroupDescription(
                name,
                group.phase(),
                group.type(),
                group.protocolType(),
                group.record().getEpoch(),
                group.generation(),
                group.isClassic()
                        ? group.record().getClassic().getProtocol()
                        : group.record().getAssignor(),
                group.members().all().stream()
                        .map(member -> describe(group, member))
                        .toList(),
                withOffsets ? offsets(name, List.of()) : List.of(),
                withOffsets && group.isShare()
                        ? group.offsets().all().stream()
                                .map(GroupOffset::id)
                                .collect(Collectors.toMap(id -> id, group::claimWithPages))
                        : Map.of()));
    }

    /** The image holds a shared subscription once, but a response repeats it for every member. */
    private static boolean isTooLargeToDescribe(GroupImage group) {
        long bytes = 0;
        for (Member member : group.members().all()) {
            bytes += member.start().subscription().topics().stream()
                    .mapToLong(String::length)
                    .sum();
            if (bytes > DESCRIBED_NAME_BYTES_MAX) {
                return true;
            }
        }
        return false;
    }

    private GroupDescription.Member describe(GroupImage group, Member member) {
        Assignment assignment = group.assignments().of(member.id());
        if (group.isClassic() && group.protocolType().equals(GroupImage.CONSUMER_TYPE)) {
            ConsumerProtocol.Assigned parsed = ConsumerProtocol.assignment(
                    assignment.classic(), owner.subscribedTopics().catalog());
            assignment = parsed == null ? assignment : assignment.with(parsed.partitions(), parsed.partitions());
        }
        return new GroupDescription.Member(
                member.start(),
                List.copyOf(assignment.assigned()),
                List.copyOf(assignment.target()),
                member.protocol(),
                group.epochOf(member),
                member.metadata(group.record().getClassic().getProtocol()),
                assignment.classic());
    }

    List<GroupOffset> offsets(String group, List<TopicIdPartition> partitions) {
        Offsets offsets = shard.committed().group(group).offsets();
        TopicCatalog topics = owner.subscribedTopics().catalog();
        Stream<GroupOffset> starts = partitions.isEmpty()
                ? StartOffsets.all(offsets, topics).stream()
                : partitions.stream()
                        .distinct()
                        .map(id -> StartOffsets.recorded(offsets, id))
                        .filter(Objects::nonNull);
        return starts.map(start -> offsets.toResume(start, topics)).toList();
    }

    /**
     * Runs a read once a write has shown that no other node coordinates yet. A deposed coordinator's offsets would make an exactly-once
     * consumer repeat records. Clusters without transactions skip the write.
     */
    void whenCurrent(GroupReply<?> reply, Runnable read) {
        if (owner.subscribedTopics().catalog().topic(TransactionCoordinator.TOPIC) == null) {
            read.run();
            return;
        }
        shard.submit(
                (image, nowMs) ->
                        new Decision<>(List.of(GroupRecords.noTransaction("", BatchLayout.NO_PRODUCER_ID)), true),
                new GroupReply<Boolean>() {
                    @Override
                    public void onReply(Boolean written) {
                        read.run();
                    }

                    @Override
                    public void onError(ErrorCode error, String message, LeaderHint coordinator) {
                        reply.onError(error, message, coordinator);
                    }
                });
    }

    void stableOffsets(String group, List<TopicIdPartition> partitions, GroupReply<List<GroupOffset>> reply) {
        whenCurrent(reply, () -> readStable(group, partitions, reply));
    }

    private void readStable(String group, List<TopicIdPartition> partitions, GroupReply<List<GroupOffset>> reply) {
        PartitionSet unstable = shard.committed().group(group).transactions().unstable();
        if (partitions.isEmpty() ? unstable.isEmpty() : partitions.stream().noneMatch(unstable::contains)) {
            reply.onReply(offsets(group, partitions));
        } else {
            reply.onError(
                    ErrorCode.TRANSACTION_PENDING,
                    "group '" + group + "' has offsets in an open transaction; retry",
                    LeaderHint.UNKNOWN);
        }
    }

    void delete(String group, GroupReply<Void> reply) {
        shard.submit(new DeleteGroup(group), new OutcomeReply(reply) {
            @Override
            void onDone() {
                if (shard.speculative().group(group).exists()) {
                    delete(group, reply);
                } else {
                    super.onDone();
                }
            }
        });
        forgetPages(group);
    }

    private void forgetPages(String group) {
        if (!shard.speculative().group(group).pages().partitions().isEmpty()) {
            owner.forgetPages();
        }
    }

    void deleteOffsets(String group, List<TopicIdPartition> partitions, GroupReply<Void> reply) {
        TopicCatalog topics = owner.subscribedTopics().catalog();
        // A PartitionSet takes memory in proportion to its highest index.
        List<TopicIdPartition> existing = partitions.stream()
                .filter(id -> topics.topic(id.topicId()) != null
                        && id.partition() < topics.topic(id.topicId()).partitions())
                .toList();
        int offsetsMax = GroupLimits.scaled(GroupLimits.OFFSETS, group);
        if (existing.size() > offsetsMax) {
            reply.onError(
                    ErrorCode.INVALID_REQUEST,
                    "the request deletes " + existing.size() + " offsets, and the limit is " + offsetsMax
                            + "; split it",
                    LeaderHint.UNKNOWN);
            return;
        }
        shard.submit(new DeleteOffsets(group, PartitionSet.of(existing), topics), new OutcomeReply(reply));
        forgetPages(group);
    }

    void setOffsets(String group, List<GroupOffset> offsets, boolean reset, GroupReply<List<RefusedOffset>> reply) {
        commit(
                group,
                offsets,
                reply,
                topics -> GroupKinds.only(
                        reset && shard.speculative().group(group).isShare(),
                        group,
                        topics,
                        owner.budget().externalCommit(new SetOffsets(group, offsets, topics, owner.limits(), reset))));
        forgetPages(group);
    }

    void resetQueue(String group, List<GroupOffset> offsets, GroupReply<List<RefusedOffset>> reply) {
        commit(
                group,
                offsets,
                reply,
                topics -> GroupKinds.only(
                        true,
                        group,
                        topics,
                        owner.budget().externalCommit(new SetOffsets(group, offsets, topics, owner.limits(), true))));
        forgetPages(group);
    }

    void storeShareState(ShareState state, GroupReply<TransactionResponse> reply) {
        // The clock keeps tokens apart across coordinators, resets and deletions.
        long token = (owner.loop().clock().wallMs() << Short.SIZE) + (owner.nextNumber() & Short.MAX_VALUE);
        shard.submit(
                owner.budget()
                        .shareState(new StoreShareState(
                                state, owner.subscribedTopics().catalog(), token)),
                reply);
        owner.recount();
    }

    List<TopicIdPartition> copied(String group) {
        return DeleteCopies.copies(shard.committed().group(group).offsets());
    }

    void mirrorOffsets(
            String group,
            boolean queue,
            List<GroupOffset> offsets,
            OffsetCopy copy,
            GroupReply<List<RefusedOffset>> reply) {
        commit(
                group,
                offsets,
                reply,
                topics -> GroupKinds.only(
                        queue,
                        group,
                        topics,
                        owner.budget().mirror(new MirrorOffsets(group, offsets, copy, topics, owner.limits()))));
    }

    /** Commits as the operation says that is made for the topics of now. */
    void commit(
            String group,
            List<GroupOffset> offsets,
            GroupReply<List<RefusedOffset>> reply,
            Function<TopicCatalog, Operation<GroupsImage, CommitReply>> operation) {
        TopicCatalog topics = owner.subscribedTopics().catalog();
        int offsetsMax = GroupLimits.scaled(GroupLimits.OFFSETS, group);
        if (topics == null) {
            reply.onError(ErrorCode.NOT_READY, "the node has no metadata yet; retry", LeaderHint.UNKNOWN);
        } else if (offsets.size() > offsetsMax) {
            reply.onError(
                    ErrorCode.INVALID_REQUEST,
                    offsets.size() + " offsets in one commit, the limit is " + offsetsMax + "; split it",
                    LeaderHint.UNKNOWN);
        } else {
            shard.submit(operation.apply(topics), new CommitAnswer(owner, reply));
            owner.recount();
        }
    }

    private static class OutcomeReply implements GroupReply<Outcome> {
        private final GroupReply<Void> reply;

        OutcomeReply(GroupReply<Void> reply) {
            this.reply = reply;
        }

        void onDone() {
            reply.onReply(null);
        }

        @Override
        public void onReply(Outcome outcome) {
            if (outcome.done()) {
                onDone();
            } else {
                reply.onError(outcome.error(), outcome.message(), LeaderHint.UNKNOWN);
            }
        }

        @Override
        public void onError(ErrorCode error, String message, LeaderHint coordinator) {
            reply.onError(error, message, coordinator);
        }
    }

    private record CommitAnswer(GroupShard owner, GroupReply<List<RefusedOffset>> reply)
            implements GroupReply<CommitReply> {
        @Override
        public void onReply(CommitReply answer) {
            if (answer.error() == ErrorCode.NONE) {
                reply.onReply(answer.refused());
            } else {
                reply.onError(answer.error(), answer.message(), LeaderHint.UNKNOWN);
            }
        }

        @Override
        public void onError(ErrorCode error, String message, LeaderHint coordinator) {
            owner.recount();
            reply.onError(error, message, coordinator);
        }
    }
}
