package io.lograft.client;

import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.client.core.queue.LeasedRecord;
import io.lograft.client.core.queue.QueueReceiver;
import io.lograft.proto.QueueDecision;
import io.lograft.proto.v1.QueueOutcome;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * A record that is locked for one worker. Decide about it once, from any thread.
 *
 * <p>A future completes, on the client's thread, when the decision is durable. It fails with {@link ErrorCode#LOCK_LOST} if the lock has
 * expired or the leader has changed, and with {@link ErrorCode#UNKNOWN_OUTCOME} if the result was lost. The record may then be delivered again.
 */
@NullMarked
public final class QueueDelivery {
    private final QueueReceiver receiver;
    private final QueueReceiver.Held held;
    private final ConsumerRecord record;

    QueueDelivery(QueueReceiver receiver, QueueReceiver.Held held, String topic) {
        LeasedRecord message = held.record();
        this.receiver = receiver;
        this.held = held;
        this.record = new ConsumerRecord(
                new TopicPartition(topic, message.partition()),
                message.offset(),
                message.timestampMs(),
                -1,
                message.key(),
                message.value(),
                message.headers());
    }

    /** Its leader epoch is -1. */
    public ConsumerRecord record() {
        return record;
    }

    /** The number of this attempt, from 1. A delivery that cost no attempt, such as one that a crash ended, is repeated with the same number. */
    public int deliveryCount() {
        return held.record().deliveryCount();
    }

    /** The record is done. */
    public CompletableFuture<Void> accept() {
        return receiver.decide(held, QueueOutcome.QUEUE_OUTCOME_ACCEPT);
    }

    /** The attempt failed. The record returns after the queue's backoff, or is dead if it has reached a delivery limit. */
    public CompletableFuture<Void> release() {
        return receiver.decide(held, QueueOutcome.QUEUE_OUTCOME_RELEASE);
    }

    /**
     * As {@link #release()}. If the record is dead now, its dead letter has the first 500 characters of the reason.
     *
     * @throws LograftException with {@link ErrorCode#UNSUPPORTED_VERSION} below feature level 10; nothing is decided then
     */
    public CompletableFuture<Void> release(String reason) {
        return decide(QueueOutcome.QUEUE_OUTCOME_RELEASE, OptionalLong.empty(), reason);
    }

    /**
     * As {@link #release(String)}, but the record returns after this delay instead of the backoff. The reason may be empty. The future fails with
     * {@link ErrorCode#INVALID_REQUEST} unless the delay is below the topic's {@code retention.ms}, and the record then returns when its lock expires.
     *
     * @throws LograftException if the delay is negative or above 366 days, or below feature level 10; nothing is decided then
     */
    public CompletableFuture<Void> release(Duration delay, String reason) {
        return decide(
                QueueOutcome.QUEUE_OUTCOME_RELEASE, OptionalLong.of(TimeUnit.MILLISECONDS.convert(delay)), reason);
    }

    /** The record can never be handled. It goes to the dead-letter topic, and is discarded if the queue has none. */
    public CompletableFuture<Void> reject() {
        return receiver.decide(held, QueueOutcome.QUEUE_OUTCOME_REJECT);
    }

    /** As {@link #reject()}, with a reason as in {@link #release(String)}. */
    public CompletableFuture<Void> reject(String reason) {
        return decide(QueueOutcome.QUEUE_OUTCOME_REJECT, OptionalLong.empty(), reason);
    }

    /** The work has not begun. The record is available at once, and this delivery is not counted. */
    public CompletableFuture<Void> giveBack() {
        return receiver.decide(held, QueueOutcome.QUEUE_OUTCOME_RETURN);
    }

    boolean isDecided() {
        return held.isDecided();
    }

    /** Gives the failure as the reason, if the cluster takes reasons. */
    CompletableFuture<Void> releaseAfter(Exception failure) {
        return release(held.takesDetails() ? failure.toString() : "");
    }

    private CompletableFuture<Void> decide(QueueOutcome outcome, OptionalLong delayMs, String reason) {
        return receiver.decide(held, new QueueDecision(outcome, delayMs, reason, 0));
    }
}
