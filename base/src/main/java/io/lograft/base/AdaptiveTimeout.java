package io.lograft.base;

import org.jspecify.annotations.NullMarked;

/**
 * A failure detector's timeout that backs off: it rises to twice the silence of a peer that proved to be alive, and then halves
 * every 10 s until it is back at its configured value. Each time a silence exceeds it again, it halves more slowly, up to every 320 s.
 * Time is an argument. Thread-safe.
 */
@NullMarked
public final class AdaptiveTimeout {
    private static final long HALF_LIFE_MIN_MS = 10_000;
    private static final long HALF_LIFE_MAX_MS = 320_000;

    /** After this long without a rise, the half-life starts from its minimum again. */
    private static final long MEMORY_MS = 3 * HALF_LIFE_MAX_MS;

    private final long baseMs;
    private final long maxMs;
    private long raisedMs;
    private long raisedAtMs;
    private long halfLifeMs = HALF_LIFE_MIN_MS;

    public AdaptiveTimeout(long baseMs, long maxMs) {
        this.baseMs = baseMs;
        this.maxMs = maxMs;
    }

    public synchronized long ms(long nowMs) {
        long halvings = Math.max(0, nowMs - raisedAtMs) / halfLifeMs;
        return halvings >= Long.SIZE ? baseMs : Math.max(baseMs, raisedMs >> halvings);
    }

    /**
     * A peer was silent for this long, and is alive. A silence that even the longest timeout would not have covered was a real
     * outage, and changes nothing.
     *
     * @return whether the timeout rose
     */
    public synchronized boolean survived(long silentMs, long nowMs) {
        long currentMs = ms(nowMs);
        long wantedMs = Math.min(2 * silentMs, maxMs);
        if (silentMs >= maxMs || wantedMs <= baseMs || wantedMs < currentMs) {
            return false;
        }
        if (silentMs > currentMs && raisedMs > 0 && nowMs - raisedAtMs >= halfLifeMs) {
            halfLifeMs = nowMs - raisedAtMs > MEMORY_MS ? HALF_LIFE_MIN_MS : Math.min(2 * halfLifeMs, HALF_LIFE_MAX_MS);
        }
        raisedMs = wantedMs;
        raisedAtMs = nowMs;
        return wantedMs > currentMs;
    }
}
