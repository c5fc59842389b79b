package io.lograft.base;

/** Where the answer to a call goes. Thread-safe; the first use wins. */
public interface CallReply<P> {
    void reply(P reply);

    /** Ends the call without a reply. */
    void fail(ErrorCode code, String message);

    /** Whether the caller is known to have stopped waiting. On the call's loop. */
    default boolean isCancelled() {
        return false;
    }
}
