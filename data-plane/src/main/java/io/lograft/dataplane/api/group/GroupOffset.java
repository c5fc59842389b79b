package io.lograft.dataplane.api.group;

import io.lograft.base.TopicIdPartition;

/**
 * How far a group has come in one partition.
 *
 * @param id the partition
 * @param offset the next record to read
 * @param leaderEpoch epoch of the last record that was read, -1 if not known
 * @param metadata what the committer wants to find again; empty for nothing
 * @param committedAtMs wall-clock time of the commit; ignored in requests
 * @param epochUncertain the epoch is 0, and was stored by a release that also stored 0 for an omitted one
 */
public record GroupOffset(
        TopicIdPartition id,
        long offset,
        int leaderEpoch,
        String metadata,
        long committedAtMs,
        boolean epochUncertain) {
    public GroupOffset(TopicIdPartition id, long offset, int leaderEpoch, String metadata, long committedAtMs) {
        this(id, offset, leaderEpoch, metadata, committedAtMs, false);
    }

    /** The value of {@code leader_epoch_known} in records and responses. */
    public boolean hasKnownEpochZero() {
        return leaderEpoch == 0 && !epochUncertain;
    }
}
