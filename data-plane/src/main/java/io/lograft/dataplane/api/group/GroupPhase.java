package io.lograft.dataplane.api.group;

import org.jspecify.annotations.NullMarked;

/** A group's state as Kafka reports it, which is more detailed than {@link GroupState}. */
@NullMarked
public enum GroupPhase {
    EMPTY,
    /** Classic: the members of the next generation are joining. */
    PREPARING_REBALANCE,
    /** Classic: the leader has yet to send the assignments. */
    COMPLETING_REBALANCE,
    /** The coordinator has yet to compute the targets. */
    ASSIGNING,
    /** Members have yet to reach their targets. */
    RECONCILING,
    STABLE;

    public GroupState state() {
        return switch (this) {
            case EMPTY -> GroupState.EMPTY;
            case STABLE -> GroupState.STABLE;
            default -> GroupState.RECONCILING;
        };
    }
}
