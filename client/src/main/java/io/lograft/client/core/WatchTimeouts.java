package io.lograft.client.core;

import org.jspecify.annotations.NullMarked;

/**
 * The timeouts of a metadata watch, which grow while responses are slow. With fixed ones, clients would answer an overload with more requests, and keep it
 * going. Owned by the client's loop.
 */
@NullMarked
final class WatchTimeouts {
    private static final long HEDGE_MS_MAX = 5_000;
    private static final long PING_MS_MAX = 5_000;
    private static final long ATTEMPT_MS_MAX = 15_000;

    private final MetadataSettings settings;
    private long lastMs;
    private long observedMs = Long.MIN_VALUE;

    /** The faster of the last two response times, so that one pause changes nothing. */
    private long usualMs;

    /** Twice the last timeout that expired, until responses show that less will do. */
    private long patienceMs;

    WatchTimeouts(MetadataSettings settings) {
        this.settings = settings;
    }

    /** A stream's first response includes the connection and the login, and overlapping requests share a pause. Both only show that the cluster is at least this fast. */
    void onResponse(long askedMs, long nowMs, boolean first) {
        long ms = nowMs - askedMs;
        patienceMs = Math.min(patienceMs, 4 * ms);
        if (first || askedMs < observedMs) {
            usualMs = Math.min(usualMs, ms);
            lastMs = Math.min(lastMs, ms);
        } else {
            usualMs = Math.min(ms, lastMs);
            lastMs = ms;
            observedMs = nowMs;
        }
    }

    void onTimeout(long limitMs) {
        patienceMs = Math.max(patienceMs, Math.min(2 * limitMs, ATTEMPT_MS_MAX));
    }

    boolean isSlow() {
        return hedgeMs() > settings.hedgeMs();
    }

    long hedgeMs() {
        return scaled(settings.hedgeMs(), 3, HEDGE_MS_MAX);
    }

    /** After this time an attempt no longer keeps another node from being asked, though its response is still welcome. */
    long overdueMs() {
        return hedgeMs() - settings.hedgeMs() + settings.attemptMs();
    }

    long attemptMs() {
        return Math.max(patienceMs, scaled(settings.attemptMs(), 4, ATTEMPT_MS_MAX));
    }

    long pingMs() {
        return isSlow() ? scaled(2 * settings.pingMs(), 10, PING_MS_MAX) : settings.pingMs();
    }

    private long scaled(long minMs, int factor, long maxMs) {
        return Math.max(minMs, Math.min(maxMs, factor * usualMs));
    }
}
