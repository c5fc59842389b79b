package io.lograft.dataplane.transaction;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.proto.internal.v1.Marker;
import io.lograft.proto.v1.EndTransactionRequest;
import io.lograft.proto.v1.TransactionalProducer;

/** Decides a transaction's outcome, which never changes afterwards. Pure. */
final class EndTransaction {
    private EndTransaction() {}

    static Transition decide(Transaction known, EndTransactionRequest request, long spareId) {
        TransactionalProducer sent = request.getProducer();
        if (known.isPrevious(sent) && known.record().hasOutcome()) {
            return repeated(known, request);
        }
        if (!known.isCurrent(sent)) {
            return Transition.outdated(known, sent);
        }
        if (known.isOpen()) {
            return Transition.to(known.prepared(request.getCommit(), !request.getKeepEpoch(), spareId));
        }
        Marker outcome = known.record().getOutcome();
        if (request.getKeepEpoch()
                && known.record().hasOutcome()
                && outcome.getCommit() == request.getCommit()
                && !(outcome.getCommit() && outcome.getBumpsEpoch())) {
            return Transition.unchanged(known.identity());
        }
        if (request.getCommit() || request.getKeepEpoch()) {
            return notOpen(known);
        }
        // The new epoch fences a first batch that is still on its way.
        return known.isPrepared()
                ? Transition.pending(known.id(), null)
                : Transition.to(known.prepared(false, true, spareId).completed());
    }

    private static Transition repeated(Transaction known, EndTransactionRequest request) {
        if (known.record().getOutcome().getCommit()) {
            return request.getCommit()
                    ? Transition.unchanged(known.identity())
                    : Transition.refused(
                            ErrorCode.INVALID_TRANSACTION_STATE,
                            "the transaction of '" + known.id()
                                    + "' is committed, and cannot be aborted; repeat the commit to get the next epoch");
        }
        return request.getCommit() || request.getKeepEpoch()
                ? Transition.outdated(known, request.getProducer())
                : Transition.unchanged(known.identity());
    }

    /** After a timeout, or for an operator. The producer can continue once it has aborted too. */
    static Transition abort(Transaction known, long spareId) {
        return known.isOpen()
                ? new Transition(known.prepared(false, true, spareId), TransactionResponses.DONE)
                : notOpen(known);
    }

    private static Transition notOpen(Transaction known) {
        return Transition.refused(
                ErrorCode.INVALID_TRANSACTION_STATE,
                "transactional id '" + known.id() + "' has no open transaction ("
                        + known.record().getState() + "); a transaction begins with its first record or offset");
    }
}
