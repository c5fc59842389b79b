package io.lograft.gateway;

import io.lograft.base.TopicPartition;

/** Where a subscription stands in one partition. Owned by the stream's loop. */
final class PartitionReading {
    static final long NEVER = Long.MAX_VALUE;

    private final TopicPartition partition;
    private final long stopOffset;
    private final long stopTimestampMs;
    private long next;
    private int lastEpoch = -1;
    private long generation;
    private boolean deleted;

    /**
     * @param next first offset wanted
     * @param stopOffset first offset not wanted, {@link #NEVER} for none
     * @param stopTimestampMs the first record of this time or later is not wanted; {@link #NEVER} for none
     */
    PartitionReading(TopicPartition partition, long next, long stopOffset, long stopTimestampMs) {
        this.partition = partition;
        this.next = next;
        this.stopOffset = stopOffset;
        this.stopTimestampMs = stopTimestampMs;
    }

    TopicPartition partition() {
        return partition;
    }

    long next() {
        return next;
    }

    long stopOffset() {
        return stopOffset;
    }

    /** The leader epoch of the record before {@link #next}, by which a broker detects a truncation; -1 if unknown. */
    int lastEpoch() {
        return lastEpoch;
    }

    void setLastEpoch(int epoch) {
        lastEpoch = epoch;
    }

    void moveTo(long offset, int epoch) {
        if (offset > next) {
            next = offset;
            lastEpoch = epoch;
        }
    }

    boolean hasStop() {
        return stopOffset != NEVER || stopTimestampMs != NEVER;
    }

    /** Whether the topic was deleted. To seek again would read a new topic of its name. */
    boolean isDeleted() {
        return deleted;
    }

    void markDeleted() {
        deleted = true;
    }

    boolean atStop() {
        return next >= stopOffset;
    }

    boolean stopsBefore(long offset, long timestampMs) {
        return offset >= stopOffset || timestampMs >= stopTimestampMs;
    }

    /** Which of the seeks the client's news must answer. */
    long generation() {
        return generation;
    }

    void setGeneration(long newest) {
        generation = newest;
    }
}
