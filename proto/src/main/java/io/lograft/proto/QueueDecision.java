package io.lograft.proto;

import io.lograft.proto.batch.DeliveryDelay;
import io.lograft.proto.v1.LeaseRange;
import io.lograft.proto.v1.QueueAcknowledgement;
import io.lograft.proto.v1.QueueOutcome;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a worker of a queue says about a record. The fields are those of {@link QueueAcknowledgement}. Pure.
 *
 * @param delayMs absent for the queue's backoff
 * @param reason empty for none; a long one is cut off
 * @param lockId 0 for a lock that belongs to the worker's stream
 */
@NullMarked
public record QueueDecision(QueueOutcome outcome, OptionalLong delayMs, String reason, long lockId) {
    /** Stands for whichever lock ID a record has. */
    public static final long ANY_LOCK = -1;

    public static final int REASON_CHARACTERS_MAX = 500;

    /** The text of a refusal because of {@link #hasDetails}. */
    public static final String DETAILS_UNSUPPORTED =
            "a delay or a reason needs feature level 10, and the partition's leader has a lower one; leave them out, or"
                    + " upgrade all nodes and run: lograft feature upgrade";

    public QueueDecision {
        if (reason.length() > REASON_CHARACTERS_MAX) {
            boolean splitsPair = Character.isLowSurrogate(reason.charAt(REASON_CHARACTERS_MAX));
            reason = reason.substring(0, REASON_CHARACTERS_MAX - (splitsPair ? 1 : 0));
        }
    }

    public static QueueDecision of(QueueOutcome outcome) {
        return new QueueDecision(outcome, OptionalLong.empty(), "", 0);
    }

    public static QueueDecision of(QueueAcknowledgement sent) {
        return new QueueDecision(
                sent.getOutcome(), delay(sent.hasDelayMs(), sent.getDelayMs()), sent.getReason(), sent.getLockId());
    }

    public static QueueDecision of(LeaseRange sent) {
        return new QueueDecision(
                sent.getOutcome(), delay(sent.hasDelayMs(), sent.getDelayMs()), sent.getReason(), sent.getLockId());
    }

    private static OptionalLong delay(boolean present, long delayMs) {
        return present ? OptionalLong.of(delayMs) : OptionalLong.empty();
    }

    public QueueDecision withLockId(long id) {
        return new QueueDecision(outcome, delayMs, reason, id);
    }

    public LeaseRange.Builder addTo(LeaseRange.Builder range) {
        delayMs.ifPresent(range::setDelayMs);
        return range.setOutcome(outcome).setReason(reason).setLockId(lockId);
    }

    /** Whether it has a delay or a reason. */
    public boolean hasDetails() {
        return delayMs.isPresent() || !reason.isEmpty();
    }

    /** What is wrong with it in any queue; null if nothing is. */
    public @Nullable String problem() {
        boolean releases = outcome == QueueOutcome.QUEUE_OUTCOME_RELEASE;
        if (delayMs.isPresent() && !releases) {
            return "a delay goes only with a release, and the outcome is " + outcome + "; leave it out";
        }
        if (!reason.isEmpty() && !releases && outcome != QueueOutcome.QUEUE_OUTCOME_REJECT) {
            return "a reason goes only with a release or a reject, and the outcome is " + outcome + "; leave it out";
        }
        return Long.compareUnsigned(delayMs.orElse(0), DeliveryDelay.MS_MAX) <= 0
                ? null
                : "the delay is " + delayMs.getAsLong() + " ms; use one from 0 to " + DeliveryDelay.MS_MAX;
    }
}
