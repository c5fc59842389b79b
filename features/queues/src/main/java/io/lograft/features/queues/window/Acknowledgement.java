package io.lograft.features.queues.window;

import io.lograft.proto.v1.QueueOutcome;

/**
 * A worker's decision about consecutive records.
 *
 * @param deliveryCount 0 for whichever delivery the worker holds
 */
public record Acknowledgement(long firstOffset, long lastOffset, int deliveryCount, QueueOutcome outcome) {
    /** The number of its records, which the caller must have bounded. */
    public int length() {
        return (int) (lastOffset - firstOffset + 1);
    }

    /** The same decision about one of its records. */
    Acknowledgement only(long offset) {
        return new Acknowledgement(offset, offset, deliveryCount, outcome);
    }
}
