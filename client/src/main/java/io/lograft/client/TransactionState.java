package io.lograft.client;

import org.jspecify.annotations.NullMarked;

/** The state of a transactional ID's latest transaction. */
@NullMarked
public enum TransactionState {
    /** A state of a newer version. */
    UNKNOWN,
    /** None has begun since the ID was initialized. */
    EMPTY,
    /** Open. */
    ONGOING,
    /** Committed; markers are being written. */
    PREPARE_COMMIT,
    /** Aborted; markers are being written. */
    PREPARE_ABORT,
    /** Committed in all partitions and groups. */
    COMPLETE_COMMIT,
    /** Aborted in all partitions and groups. */
    COMPLETE_ABORT;

    /** Whether read_committed consumers may be waiting for the transaction. */
    public boolean isOpen() {
        return this == ONGOING || this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    static TransactionState of(io.lograft.proto.v1.TransactionState message) {
        return switch (message) {
            case TRANSACTION_STATE_EMPTY -> EMPTY;
            case TRANSACTION_STATE_ONGOING -> ONGOING;
            case TRANSACTION_STATE_PREPARE_COMMIT -> PREPARE_COMMIT;
            case TRANSACTION_STATE_PREPARE_ABORT -> PREPARE_ABORT;
            case TRANSACTION_STATE_COMPLETE_COMMIT -> COMPLETE_COMMIT;
            case TRANSACTION_STATE_COMPLETE_ABORT -> COMPLETE_ABORT;
            case TRANSACTION_STATE_UNSPECIFIED, UNRECOGNIZED -> UNKNOWN;
        };
    }
}
