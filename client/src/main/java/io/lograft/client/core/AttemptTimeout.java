package io.lograft.client.core;

import io.lograft.base.ErrorCode;
import org.jspecify.annotations.NullMarked;

/**
 * The timeout of a request that is retried. It starts short, so that a frozen node is left soon, and doubles when it expires, so that a slow one can respond.
 * Not thread-safe.
 */
@NullMarked
final class AttemptTimeout {
    private static final long MAX_MS = 16_000;

    private final long firstMs;
    private long ms;
    private boolean expired;

    AttemptTimeout(long firstMs) {
        this.firstMs = firstMs;
        this.ms = firstMs;
    }

    /** The timeout for the next attempt, which may consist of several requests. */
    long nextMs() {
        if (expired) {
            expired = false;
            ms = Math.max(ms, Math.min(2 * ms, MAX_MS));
        }
        return ms;
    }

    /** As {@link #nextMs()}, but it grows no further than the time that the caller has left. */
    long nextMs(long leftMs) {
        return Math.min(nextMs(), Math.max(firstMs, leftMs));
    }

    void onFailure(ErrorCode code) {
        expired |= code == ErrorCode.TIMED_OUT;
    }

    void reset() {
        ms = firstMs;
        expired = false;
    }
}
