package io.lograft.dataplane.transaction;

import io.lograft.base.Timer;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.proto.transaction.v1.TransactionRecord;
import org.jspecify.annotations.Nullable;

/** Drives one transaction to its end, by its committed state: a timeout while it is open, then markers. Owned by the coordinator's loop. */
final class ActiveTransaction {
    /** The completion waits this long to share a write with the producer's next transaction. */
    private static final long COMPLETION_DELAY_MS = 20;

    private static final long RETRY_MS = 200;

    private final TransactionShard shard;
    private final String id;
    private final int number;
    private @Nullable MarkerRound markers;
    private Timer timer;
    private boolean closed;

    ActiveTransaction(TransactionShard shard, Transaction committed) {
        this.shard = shard;
        this.id = committed.id();
        TransactionRecord record = committed.record();
        this.number = record.getTransactionNumber();
        long ageMs = Math.max(0, shard.loop().clock().wallMs() - record.getStartedAtMs());
        this.timer = shard.loop().schedule(Math.max(0, record.getTimeoutMs() - ageMs), this::onTimeout);
    }

    /** Whether this state is still that of this transaction, before its completion. */
    boolean continuesIn(Transaction state) {
        return state.record().getTransactionNumber() == number && (state.isOpen() || state.isPrepared());
    }

    void onCommitted(Transaction committed) {
        if (committed.isPrepared() && markers == null) {
            timer.cancel();
            markers = new MarkerRound(
                    shard.peers(),
                    shard.loop(),
                    () -> onMarkersWritten(committed.record().getOutcome().getCommit()));
            markers.start(committed.record());
        }
    }

    private void onTimeout() {
        timer = shard.loop().schedule(RETRY_MS, this::onTimeout);
        shard.change(
                id,
                (known, spareId) -> known != null && continuesIn(known)
                        ? EndTransaction.abort(known, spareId)
                        : Transition.unchanged(TransactionResponses.DONE),
                response -> {});
    }

    private void onMarkersWritten(boolean commit) {
        if (!closed) {
            timer = shard.loop().schedule(COMPLETION_DELAY_MS, this::onCompletionDue);
            shard.onMarkersWritten(id, commit);
        }
    }

    private void onCompletionDue() {
        timer = shard.loop().schedule(RETRY_MS, this::onCompletionDue);
        shard.change(id, (known, spareId) -> Transition.unchanged(TransactionResponses.DONE), response -> {});
    }

    /** Whether the state is this transaction's, and only its completion is left to be written. */
    boolean completes(Transaction state) {
        return markers != null && markers.isDone() && continuesIn(state);
    }

    void close() {
        closed = true;
        timer.cancel();
        if (markers != null) {
            markers.cancel();
        }
    }
}
