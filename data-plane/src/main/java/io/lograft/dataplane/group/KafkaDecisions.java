package io.lograft.dataplane.group;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.kafka.GroupDraft;
import io.lograft.dataplane.group.op.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Submits a group's Kafka decisions within the node's budget, and keeps its sessions in step. Owned by the partition's loop. */
@NullMarked
record KafkaDecisions(LiveGroup group, GroupShard owner) {
    GroupImage committed() {
        return owner.shard().committed().group(group.name());
    }

    GroupImage speculative() {
        return owner.shard().speculative().group(group.name());
    }

    /** Decides at once; a failed result writes nothing. {@code then} runs after the commit, unless the shard or the budget refuses. */
    <T> void submit(
            StateBudget.Priority priority,
            Function<GroupDraft, MemberResult<T>> decide,
            LiveGroup.Refusal onRefusal,
            Consumer<MemberResult<T>> then) {
        if (!owner.has(group)) {
            onRefusal.accept(ErrorCode.NOT_READY, "the group lost its members meanwhile; retry", LeaderHint.UNKNOWN);
            return;
        }
        List<MemberResult<T>> result = new ArrayList<>(1);
        List<String> changed = new ArrayList<>();
        group.submit(
                (image, nowMs) -> {
                    GroupDraft draft = owner.draft(image, group.name(), nowMs);
                    result.add(decide.apply(draft));
                    if (result.get(0).failed()) {
                        return Decision.noChange(Outcome.DONE);
                    }
                    Outcome admitted = owner.budget()
                            .admit(
                                    priority,
                                    image.group(group.name()).exists(),
                                    draft.image().bytes() - image.bytes());
                    Decision<StateRecord, Outcome> decision =
                            admitted.done() ? draft.decision() : Decision.noChange(admitted);
                    changed.addAll(decision.reply().members());
                    return decision;
                },
                outcome -> {
                    if (outcome.done()) {
                        then.accept(result.get(0));
                    } else {
                        throttle(outcome, onRefusal);
                    }
                },
                onRefusal);
        changed.forEach(group::syncSession);
    }

    /** Whether the offsets of an existing group may grow by this much. */
    Outcome admitOffsets(long bytes) {
        Outcome admitted = owner.budget().admit(StateBudget.Priority.ADMISSION, true, bytes);
        if (!admitted.done()) {
            owner.warnThrottled(admitted.message());
        }
        return admitted;
    }

    void throttle(Outcome refused, LiveGroup.Refusal onRefusal) {
        owner.warnThrottled(refused.message());
        onRefusal.accept(refused.error(), refused.message(), LeaderHint.UNKNOWN);
    }
}
