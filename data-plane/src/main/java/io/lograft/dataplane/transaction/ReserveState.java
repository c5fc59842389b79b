package io.lograft.dataplane.transaction;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.transaction.ReservationSlots;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.proto.internal.v1.StateReservation;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.transaction.v1.ProducerReservations;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Binds the state of a {@code Publish} producer to one request before that writes anything. A partition that the first request
 * did not write to cannot know that the state was used. Pure.
 */
@NullMarked
final class ReserveState {
    /** As many as the batches whose retries a log recognizes. */
    private static final int REQUESTS_KEPT = 5;

    private ReserveState() {}

    static Decision<StateRecord, TransactionResponse> decide(TransactionsImage image, StateReservation sent) {
        int slot = ReservationSlots.of(sent.getProducerId());
        ProducerReservations known = image.reservations(slot);
        ProducerReservations.Builder next = ProducerReservations.newBuilder()
                .setProducerId(sent.getProducerId())
                .setProducerEpoch(sent.getProducerEpoch())
                .setTopicId(sent.getTopicId());
        if (known.toBuilder().clearPositions().clearDigests().build().equals(next.build())) {
            int kept = known.getPositionsCount();
            int index = known.getPositionsList().indexOf(sent.getPosition());
            if (index >= 0) {
                return Decision.noChange(
                        known.getDigests(index) == sent.getDigest() ? TransactionResponses.DONE : used(sent));
            }
            if (kept == REQUESTS_KEPT && precedes(sent.getPosition(), known.getPositions(0))) {
                return Decision.noChange(outdated(sent));
            }
            int first = Math.max(0, kept + 1 - REQUESTS_KEPT);
            next.addAllPositions(known.getPositionsList().subList(first, kept))
                    .addAllDigests(known.getDigestsList().subList(first, kept));
        }
        next.addPositions(sent.getPosition()).addDigests(sent.getDigest());
        return new Decision<>(
                List.of(new StateRecord(ReservationSlots.key(slot), next.build().toByteArray())),
                TransactionResponses.DONE);
    }

    /** Positions wrap like sequences, so they are compared by the shorter distance (RFC 1982). */
    private static boolean precedes(int position, int other) {
        return (position - other) << 1 < 0;
    }

    private static TransactionResponse used(StateReservation sent) {
        return TransactionResponses.refused(
                ErrorCode.OUT_OF_ORDER_SEQUENCE,
                name(sent) + " was already used for other records, so nothing of this request was written; repeat that"
                        + " request to get the next state, or if it has failed permanently, open another producer");
    }

    private static TransactionResponse outdated(StateReservation sent) {
        return TransactionResponses.refused(
                ErrorCode.DUPLICATE_SEQUENCE,
                name(sent) + " is an old one, so this attempt wrote nothing; if this request is a retry, it was written"
                        + " before; continue with the latest state, or open another producer");
    }

    private static String name(StateReservation sent) {
        return "the state of producer " + sent.getProducerId() + " after " + sent.getPosition() + " records";
    }
}
