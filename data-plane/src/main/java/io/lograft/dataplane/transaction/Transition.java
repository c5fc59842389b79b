package io.lograft.dataplane.transaction;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.transaction.v1.TransactionRecord;
import io.lograft.proto.v1.TransactionalProducer;
import org.jspecify.annotations.Nullable;

/**
 * What an operation decided for a transactional id.
 *
 * @param next null if nothing changes
 */
record Transition(@Nullable Transaction next, TransactionResponse response) {
    static Transition unchanged(TransactionResponse response) {
        return new Transition(null, response);
    }

    /** Tells the producer its id and epoch. */
    static Transition to(Transaction next) {
        return new Transition(next, next.identity());
    }

    static Transition refused(ErrorCode code, String message) {
        return unchanged(TransactionResponses.refused(code, message));
    }

    /** The operation must be repeated when the prepared transaction is complete. */
    static Transition pending(String id, @Nullable Transaction next) {
        return new Transition(
                next,
                TransactionResponses.refused(
                        ErrorCode.TRANSACTION_PENDING,
                        "the markers of the last transaction of '" + id
                                + "' are being written; retry, and check that its partitions have enough in-sync replicas"));
    }

    static Transition unknown(String id) {
        return refused(
                ErrorCode.UNKNOWN_TRANSACTIONAL_ID,
                "transactional id '" + id
                        + "' is not initialized or has expired; check the spelling, or initialize the producer again");
    }

    /** For a producer that does not have the current id and epoch. */
    static Transition outdated(Transaction known, TransactionalProducer sent) {
        TransactionRecord record = known.record();
        if (known.isPrevious(sent)
                && record.hasOutcome()
                && !record.getOutcome().getCommit()) {
            return refused(
                    ErrorCode.TRANSACTION_ABORTED,
                    "the transaction of '" + known.id() + "' with epoch " + sent.getProducerEpoch()
                            + " was aborted or exceeded its timeout of " + record.getTimeoutMs()
                            + " ms; abort it and repeat it");
        }
        if (sent.getProducerId() != record.getProducer().getId() && !known.isPrevious(sent)) {
            return refused(
                    ErrorCode.UNKNOWN_TRANSACTIONAL_ID,
                    "transactional id '" + known.id() + "' belongs to producer "
                            + record.getProducer().getId() + ", not " + sent.getProducerId() + "; stop this producer");
        }
        return fenced(known, sent);
    }

    static Transition fenced(Transaction known, TransactionalProducer sent) {
        return refused(
                ErrorCode.FENCED_PRODUCER,
                "transactional id '" + known.id() + "' is at epoch "
                        + known.record().getProducer().getEpoch() + ", and the request has epoch "
                        + sent.getProducerEpoch()
                        + "; another producer has taken over, stop this one, or the request has the state of a transaction before the last");
    }
}
