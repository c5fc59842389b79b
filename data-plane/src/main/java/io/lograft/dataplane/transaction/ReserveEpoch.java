package io.lograft.dataplane.transaction;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.proto.transaction.v1.EpochReservation;
import io.lograft.proto.transaction.v1.TransactionRecord;
import io.lograft.proto.v1.TransactionalProducer;

/**
 * Binds a producer epoch to one request before that writes anything. Another request with the same epoch would otherwise commit
 * a part of the first one, or be told that the first one's commit is its own. Pure.
 */
final class ReserveEpoch {
    private static final int DIGEST_BYTES_MAX = 32;

    private ReserveEpoch() {}

    static Transition decide(Transaction known, TransactionalProducer sent, ByteString digest) {
        if (digest.size() > DIGEST_BYTES_MAX) {
            return Transition.refused(
                    ErrorCode.INVALID_REQUEST,
                    "request_digest has " + digest.size() + " bytes; send at most " + DIGEST_BYTES_MAX);
        }
        TransactionRecord stored = known.record();
        for (EpochReservation reserved : stored.getReservationsList()) {
            if (Transaction.matches(reserved.getProducer(), sent)) {
                return reserved.getRequestDigest().equals(digest)
                        ? Transition.unchanged(TransactionResponses.DONE)
                        : used(known, sent);
            }
        }
        if (!known.isCurrent(sent)) {
            return Transition.outdated(known, sent);
        }
        TransactionRecord.Builder next = stored.toBuilder().clearReservations();
        stored.getReservationsList().stream()
                .filter(reserved -> reserved.getProducer().equals(stored.getPrevious()))
                .forEach(next::addReservations);
        next.addReservationsBuilder().setProducer(stored.getProducer()).setRequestDigest(digest);
        return new Transition(known.with(next), TransactionResponses.DONE);
    }

    private static Transition used(Transaction known, TransactionalProducer sent) {
        return Transition.refused(
                ErrorCode.OUT_OF_ORDER_SEQUENCE,
                "the state of producer '" + known.id() + "' with epoch " + sent.getProducerEpoch()
                        + " was already used for another request, so nothing of this one was written; repeat that"
                        + " request to get the next state, or open the producer again");
    }
}
