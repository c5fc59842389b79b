package io.lograft.features.tiering.partition;

import io.lograft.base.TopicId;
import io.lograft.base.TopicPartition;

/**
 * A tiered partition, as its leader last saw it.
 *
 * @param coveredAtMs wall-clock time at which the store, with its records up to {@code uploadedEnd}, had all that were committed; 0 if unknown
 * @param remoteBytes about the size of its records in the store
 * @param pendingSinceMs wall-clock time since which it has records to upload; {@link Long#MAX_VALUE} if it has none
 * @param lostObjects how many are known to be missing or damaged; {@code problem} then describes them
 * @param problem why the last attempt failed; empty if it did not
 */
public record PartitionStatus(
        TopicId topicId,
        TopicPartition partition,
        long uploadedEnd,
        long coveredAtMs,
        long remoteBytes,
        long pendingSinceMs,
        int lostObjects,
        String problem) {
    public long lagMs(long nowMs) {
        return Math.max(0, nowMs - pendingSinceMs);
    }
}
