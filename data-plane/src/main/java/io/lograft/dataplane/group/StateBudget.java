package io.lograft.dataplane.group;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupStateMachine;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.Offsets;
import io.lograft.dataplane.group.op.CommitOffsets;
import io.lograft.dataplane.group.op.CommitReply;
import io.lograft.dataplane.group.op.MirrorOffsets;
import io.lograft.dataplane.group.op.Outcome;
import io.lograft.dataplane.group.op.Rebalance;
import io.lograft.dataplane.group.op.SetOffsets;
import io.lograft.dataplane.group.op.StoreShareState;
import io.lograft.proto.internal.v1.TransactionResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Holds an operation to the node's {@code group.state.bytes.max}. An operation that does not grow
 * the state is never refused. New groups are refused first and assignments last, so that admitted groups keep working.
 * Pure. Loops decide concurrently, so each may exceed the limit by one operation.
 *
 * @param usedBytes the node's total just before the operation is submitted
 * @param limitBytes the limit in force
 */
@NullMarked
record StateBudget(long usedBytes, long limitBytes) {
    private static final double NEW_GROUP_SHARE = 0.90;
    private static final double EXISTING_GROUP_SHARE = 0.95;
    private static final double ASSIGNMENT_SHARE = 1;
    /** Queues stop adding to their pages here, long before other groups would notice. */
    private static final double PAGES_SHARE = 0.60;

    private static final GroupStateMachine MACHINE = new GroupStateMachine();

    /** How much of the limit a change may use. */
    enum Priority {
        /** New groups, members and offsets. */
        ADMISSION,
        /** What admitted members need to keep working. */
        ASSIGNMENT
    }

    /** Bounds a change whose growth is known. */
    Outcome admit(Priority priority, boolean groupExists, long bytes) {
        double admissionShare = groupExists ? EXISTING_GROUP_SHARE : NEW_GROUP_SHARE;
        double share = priority == Priority.ASSIGNMENT ? ASSIGNMENT_SHARE : admissionShare;
        return fits(bytes, share) ? Outcome.DONE : throttled(refusal(share));
    }

    /** Bounds a join or a change of subscription. */
    Operation<GroupsImage, Outcome> membership(String group, Operation<GroupsImage, Outcome> operation) {
        return bounded(group, operation, StateBudget::throttled);
    }

    /** Bounds what a transaction needs in a group that exists, or in order to end. */
    Operation<GroupsImage, Outcome> transaction(Operation<GroupsImage, Outcome> operation) {
        return upToLimit(operation, 0);
    }

    /** Bounds a commit from outside the group, which is refused as a whole. */
    Operation<GroupsImage, CommitReply> externalCommit(SetOffsets operation) {
        return (image, nowMs) -> {
            Offsets before = image.group(operation.group()).offsets();
            return operation.offsets().stream().noneMatch(before::growsWith)
                    ? operation.decide(image, nowMs)
                    : bounded(operation.group(), operation, why -> new CommitReply(ErrorCode.THROTTLED, why, List.of()))
                            .decide(image, nowMs);
        };
    }

    /** Bounds a share group's state. Writes may use the whole limit, like assignments. */
    Operation<GroupsImage, TransactionResponse> shareState(StoreShareState operation) {
        double share = operation.state().getClaim().getToken() == 0 ? EXISTING_GROUP_SHARE : ASSIGNMENT_SHARE;
        return (image, nowMs) -> {
            Decision<StateRecord, TransactionResponse> decision = operation.decide(image, nowMs);
            return fits(growth(image, decision), share)
                    ? new Decision<>(decision.records(), withPagesFull(operation, decision.reply()))
                    : Decision.noChange(TransactionResponses.refused(ErrorCode.THROTTLED, refusal(share)));
        };
    }

    private TransactionResponse withPagesFull(StoreShareState operation, TransactionResponse reply) {
        // A claim's response without a state says that there is none.
        return fits(1, PAGES_SHARE) || (operation.state().getClaim().getToken() == 0 && !reply.hasShare())
                ? reply
                : reply.toBuilder()
                        .setShare(reply.getShare().toBuilder().setPagesFull(true))
                        .build();
    }

    /** Bounds what a cluster link copies. */
    Operation<GroupsImage, CommitReply> mirror(MirrorOffsets operation) {
        return bounded(operation.group(), operation, why -> new CommitReply(ErrorCode.THROTTLED, why, List.of()));
    }

    /**
     * Bounds a member's commit. Only the offsets that need memory are refused: a client retries a commit that is refused
     * as a whole, and its later commits would wait behind it.
     */
    Operation<GroupsImage, CommitReply> memberCommit(CommitOffsets operation) {
        return (image, nowMs) -> {
            Offsets before = image.group(operation.group()).offsets();
            Decision<StateRecord, CommitReply> all = operation.decide(image, nowMs);
            if (operation.offsets().stream().noneMatch(before::growsWith)
                    || fits(growth(image, all), EXISTING_GROUP_SHARE)) {
                return all;
            }
            List<GroupOffset> fitting = operation.offsets().stream()
                    .filter(offset -> !before.growsWith(offset))
                    .toList();
            Decision<StateRecord, CommitReply> rest = operation.with(fitting).decide(image, nowMs);
            List<RefusedOffset> refused = new ArrayList<>(rest.reply().refused());
            String why = refusal(EXISTING_GROUP_SHARE);
            operation.offsets().stream()
                    .filter(before::growsWith)
                    .forEach(offset -> refused.add(new RefusedOffset(offset.id(), ErrorCode.THROTTLED, why)));
            return new Decision<>(rest.records(), new CommitReply(ErrorCode.NONE, "", refused));
        };
    }

    /**
     * Bounds a rebalance.
     *
     * @param freedBytes freed by members that left since the last rebalance; the others may always use it to take over
     */
    Operation<GroupsImage, Outcome> rebalance(Rebalance operation, long freedBytes) {
        return upToLimit(operation, freedBytes);
    }

    private Operation<GroupsImage, Outcome> upToLimit(Operation<GroupsImage, Outcome> operation, long freedBytes) {
        return (image, nowMs) -> {
            Decision<StateRecord, Outcome> decision = operation.decide(image, nowMs);
            long growth = growth(image, decision);
            return growth <= freedBytes || fits(growth, ASSIGNMENT_SHARE)
                    ? decision
                    : Decision.noChange(throttled(refusal(ASSIGNMENT_SHARE)));
        };
    }

    private <T> Operation<GroupsImage, T> bounded(
            String group, Operation<GroupsImage, T> operation, Function<String, T> refused) {
        return (image, nowMs) -> {
            Decision<StateRecord, T> decision = operation.decide(image, nowMs);
            double share = image.group(group).exists() ? EXISTING_GROUP_SHARE : NEW_GROUP_SHARE;
            return fits(growth(image, decision), share) ? decision : Decision.noChange(refused.apply(refusal(share)));
        };
    }

    private static long growth(GroupsImage before, Decision<StateRecord, ?> decision) {
        GroupsImage after = before;
        for (StateRecord record : decision.records()) {
            after = MACHINE.apply(after, record, 0);
        }
        return after.bytes() - before.bytes();
    }

    private boolean fits(long bytes, double share) {
        return bytes <= 0 || usedBytes + bytes <= limitBytes * share;
    }

    private String refusal(double share) {
        return "group state on this node takes about " + usedBytes
                + " bytes, and this change would take it above " + Math.round(share * 100)
                + "% of group.state.bytes.max=" + limitBytes
                + "; delete unused groups or raise the limit";
    }

    private static Outcome throttled(String why) {
        return new Outcome(ErrorCode.THROTTLED, why, Set.of());
    }
}
