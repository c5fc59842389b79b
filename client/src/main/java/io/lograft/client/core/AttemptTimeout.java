package io.lograft.client.core;

import io.lograft.base.ErrorCode;
import org.jspecify.annotations.NullMarked;

/**
 * The timeout of a request that is retried. It starts short, so that a frozen node is left soon. From its second expiry on, when a failover would be
 * over, it doubles, so that a slow node can respond. Not thread-safe.
 */
@NullMarked
public final class AttemptTimeout {
    private static final long MAX_MS = 16_000;

    private final long firstMs;
    private long ms;
    private boolean expired;
    private int expiries;

    public AttemptTimeout(long firstMs) {
        this.firstMs = firstMs;
        this.ms = firstMs;
    }

    /** The timeout for the next attempt, which may consist of several requests. */
    long nextMs() {
        if (expired) {
            expired = false;
            if (++expiries > 1 && ms < MAX_MS) {
                ms = Math.min(2 * ms, MAX_MS);
            }
        }
        return ms;
    }

    /** As {@link #nextMs()}, but it grows no further than the time that the caller has left. */
    public long nextMs(long leftMs) {
        return Math.min(nextMs(), Math.max(firstMs, leftMs));
    }

    public void onFailure(ErrorCode code) {
        expired |= code == ErrorCode.TIMED_OUT;
    }

    void reset() {
        ms = firstMs;
        expiries = 0;
        expired = false;
    }
}
