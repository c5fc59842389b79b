package io.lograft.client.core;

import org.jspecify.annotations.NullMarked;

/**
 * The timeouts of a metadata watch, which grow while responses are slow. With fixed ones, clients would answer an overload with more requests, and keep it
 * going. Owned by the client's loop.
 */
@NullMarked
final class WatchPace {
    private static final long HEDGE_MS_MAX = 5_000;
    private static final long PING_MS_MAX = 5_000;
    private static final long ATTEMPT_MS_MAX = 15_000;

    private final MetadataSettings settings;
    private long lastMs;

    /** The faster of the last two responses, so that one pause changes nothing. */
    private long usualMs;

    WatchPace(MetadataSettings settings) {
        this.settings = settings;
    }

    /** A request got its response, or timed out, after this time. */
    void observe(long ms) {
        usualMs = Math.min(ms, lastMs);
        lastMs = ms;
    }

    /** A stream's first response includes the connection and the login, so it only shows that the cluster is at least this fast. */
    void observeFirst(long ms) {
        usualMs = Math.min(usualMs, ms);
        lastMs = Math.min(lastMs, ms);
    }

    long hedgeMs() {
        return scaled(settings.hedgeMs(), 3, HEDGE_MS_MAX);
    }

    long attemptMs() {
        return scaled(settings.attemptMs(), 4, ATTEMPT_MS_MAX);
    }

    long pingMs() {
        return scaled(settings.pingMs(), 10, PING_MS_MAX);
    }

    private long scaled(long minMs, int factor, long maxMs) {
        return Math.max(minMs, Math.min(maxMs, factor * usualMs));
    }
}
