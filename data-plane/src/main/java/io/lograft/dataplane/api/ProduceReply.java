package io.lograft.dataplane.api;

import io.lograft.base.ErrorCode;
import java.util.Optional;

/** Takes the outcome of one produce. Called exactly once, on the partition's loop, with {@link Acks#NONE} too. */
public interface ProduceReply {
    /**
     * The batch is in the log, as its {@link Acks} demanded.
     *
     * @param baseOffset offset of its first record; a duplicate's original one
     */
    void onAppended(long baseOffset);

    /**
     * Not known to be in the log. With {@link ErrorCode#UNKNOWN_OUTCOME}, {@link ErrorCode#NOT_LEADER} and {@link
     * ErrorCode#SHUTTING_DOWN} it may be there, or come to be there, all the same; with any other code it is not.
     *
     * @param message for people: what failed, why, what next
     * @param leader who leads, as far as this node knows; never null
     */
    void onError(ErrorCode error, String message, LeaderHint leader);

    /**
     * The records that the caller's own checks refuse, if any. The leader asks, because a retry of a batch that it has written
     * succeeds regardless. May throw a {@code LograftException} to refuse the whole batch.
     */
    default Optional<InvalidRecords> refusedRecords() {
        return Optional.empty();
    }

    /** Empty for an ordinary batch. */
    default Optional<CheckedProduce> checked() {
        return Optional.empty();
    }

    /** Before the outcome: the batch has been checked and converted, and holds this many bytes from now on. */
    default void onValidated(int storedBytes) {}

    /** Precedes the outcome if the batch reaches the leader's log. */
    default void onLogStartOffset(long offset) {}

    /** The batch is refused because of some of its records. */
    default void onInvalidRecords(InvalidRecords invalid, LeaderHint leader) {
        onError(ErrorCode.INVALID_BATCH, invalid.message(), leader);
    }
}
