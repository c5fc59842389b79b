package io.lograft.dataplane.group.image;

import com.google.protobuf.ByteString;

/**
 * Which partitions a member has.
 *
 * @param assigned what it may read, or has yet to release; no two members of a group have the same
 * @param target what it shall have; no two members of a group have the same
 * @param classic in a classic group instead of both: what the leader assigned
 */
public record Assignment(
        PartitionSet assigned, PartitionSet target, ByteString classic, Reconciliation reconciliation) {
    /** Nothing. */
    public static final Assignment NONE = new Assignment(PartitionSet.EMPTY, PartitionSet.EMPTY);

    /** The assignment of a member that the coordinator assigns to. */
    public Assignment(PartitionSet assigned, PartitionSet target) {
        this(assigned, target, ByteString.EMPTY, Reconciliation.NONE);
    }

    /** The assignment of a member of a classic group. */
    public Assignment(ByteString classic) {
        this(PartitionSet.EMPTY, PartitionSet.EMPTY, classic, Reconciliation.NONE);
    }

    public Assignment with(PartitionSet newAssigned, PartitionSet newTarget) {
        return new Assignment(newAssigned, newTarget, classic, reconciliation);
    }

    public Assignment with(Reconciliation changed) {
        return new Assignment(assigned, target, classic, changed);
    }

    /** Whether the member has what it shall have. */
    public boolean settled() {
        return assigned.equals(target);
    }

    /** What the member may read: all that it has and need not release. */
    public PartitionSet readable() {
        return settled() ? assigned : assigned.and(target);
    }

    /** What the member has yet to release. */
    public PartitionSet revoked() {
        return settled() ? PartitionSet.EMPTY : assigned.minus(target);
    }

    /** With more that it may read. */
    public Assignment plus(PartitionSet given) {
        return with(assigned.plus(given), target);
    }

    /** Counts the target as assigned already, so that handing partitions over never grows the state. */
    long bytes() {
        return 2 * target.bytes() + revoked().bytes() + classic.size() + reconciliation.bytes();
    }
}
