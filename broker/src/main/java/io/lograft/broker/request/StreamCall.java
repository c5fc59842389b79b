package io.lograft.broker.request;

import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.StreamType;

/** One row of the table of streams. The handler admits each of its requests to the chain. */
public record StreamCall<Q, P>(StreamType<Q, P> type, Throttling throttling, Opener<Q, P> opener) {
    /** What a caller's quota holds back. */
    public enum Throttling {
        /** Its requests. */
        REQUESTS,
        /** Its requests, and the records that it fetches. */
        REQUESTS_AND_RECORDS,
        /** Only the records, because the caller must still be able to acknowledge those that it has. */
        RECORDS
    }

    /** Starts one stream, on its loop. */
    public interface Opener<Q, P> {
        LinkHandler<Q> open(Link<P> link, Caller caller, EventLoop loop);
    }
}
