package io.lograft.features.queues.window;

import io.lograft.proto.QueueDecision;
import io.lograft.proto.v1.QueueOutcome;

/**
 * A worker's decision about consecutive records.
 *
 * @param deliveryCount 0 for whichever delivery the worker holds
 */
public record Acknowledgement(long firstOffset, long lastOffset, int deliveryCount, QueueDecision decision) {
    public Acknowledgement(long firstOffset, long lastOffset, int deliveryCount, QueueOutcome outcome) {
        this(firstOffset, lastOffset, deliveryCount, QueueDecision.of(outcome));
    }

    public QueueOutcome outcome() {
        return decision.outcome();
    }

    /** Whether it is about a lock that belongs to no session. */
    public boolean hasLockId() {
        return decision.lockId() != 0;
    }

    /** The number of its records, which the caller must have bounded. */
    public int length() {
        return (int) (lastOffset - firstOffset + 1);
    }

    /** The same records without an outcome, which a window refuses as an invalid request. */
    public Acknowledgement refused() {
        QueueDecision none = QueueDecision.of(QueueOutcome.QUEUE_OUTCOME_UNSPECIFIED);
        return new Acknowledgement(firstOffset, lastOffset, deliveryCount, none.withLockId(decision.lockId()));
    }

    /** The same decision about one of its records. */
    Acknowledgement only(long offset) {
        return new Acknowledgement(offset, offset, deliveryCount, decision);
    }
}
