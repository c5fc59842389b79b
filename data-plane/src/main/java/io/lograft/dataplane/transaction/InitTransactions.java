package io.lograft.dataplane.transaction;

import static io.lograft.proto.v1.TransactionState.TRANSACTION_STATE_EMPTY;

import io.lograft.proto.transaction.v1.ProducerEpoch;
import io.lograft.proto.transaction.v1.TransactionRecord;
import io.lograft.proto.v1.InitTransactionsRequest;
import org.jspecify.annotations.Nullable;

/** Gives a producer the next epoch of a transactional id. Pure. */
final class InitTransactions {
    private InitTransactions() {}

    static Transition decide(@Nullable Transaction known, InitTransactionsRequest request, long spareId) {
        String id = request.getTransactionalId();
        if (known == null) {
            return Transition.to(emptied(
                    new Transaction(
                            id,
                            TransactionRecord.newBuilder()
                                    .setProducer(ProducerEpoch.newBuilder().setId(spareId))
                                    .build(),
                            0),
                    request));
        }
        boolean repeated = request.hasCurrent() && known.isPrevious(request.getCurrent()) && !known.isOpen();
        if (request.hasCurrent() && !repeated && !known.isCurrent(request.getCurrent())) {
            return Transition.fenced(known, request.getCurrent());
        }
        if (known.isPrepared()) {
            return Transition.pending(id, null);
        }
        if (repeated) {
            return Transition.to(emptied(known, request));
        }
        Transaction bumped =
                known.isOpen() ? known.prepared(false, true, spareId) : emptied(known.bumped(spareId), request);
        Transaction next = request.hasCurrent() ? bumped : bumped.fenced();
        return known.isOpen() ? Transition.pending(id, next) : Transition.to(next);
    }

    private static Transaction emptied(Transaction transaction, InitTransactionsRequest request) {
        return transaction.with(transaction.record().toBuilder()
                .setState(TRANSACTION_STATE_EMPTY)
                .setTimeoutMs(request.getTimeoutMs())
                .setStartedAtMs(-1)
                .clearOutcome());
    }
}
