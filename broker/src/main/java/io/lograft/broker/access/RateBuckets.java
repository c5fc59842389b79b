package io.lograft.broker.access;

import java.util.HashMap;
import java.util.Map;

/**
 * A bounded set of token buckets that may go into debt. Each is stored as the time at which it is full again, so a full one needs no
 * entry. Thread-safe.
 */
public final class RateBuckets<K> {
    private static final long SWEEP_INTERVAL_NS = 1_000_000_000;
    private static final double DEBT_MAX_NS = 3.6e12;

    private final int keysMax;
    private final Map<K, Long> fullAtNs = new HashMap<>();
    private long sweptNs;

    public RateBuckets(int keysMax) {
        this.keysMax = keysMax;
    }

    /** Whether the key has a bucket, or can get one. */
    public synchronized boolean hasSpaceFor(K key, long nowNs) {
        if (fullAtNs.size() >= keysMax && Math.abs(nowNs - sweptNs) >= SWEEP_INTERVAL_NS) {
            sweptNs = nowNs;
            fullAtNs.values().removeIf(fullAt -> fullAt - nowNs <= 0);
        }
        return fullAtNs.size() < keysMax || fullAtNs.containsKey(key);
    }

    /** How long until the bucket is full. */
    public synchronized long usedNs(K key, long nowNs) {
        return Math.max(0, fullAtNs.getOrDefault(key, nowNs) - nowNs);
    }

    /** Takes what the bucket refills in this time, and returns {@link #usedNs}. It adds the key even if there is no room. */
    public synchronized long take(K key, double costNs, long nowNs) {
        long usedNs = (long) Math.min(DEBT_MAX_NS, (double) usedNs(key, nowNs) + costNs);
        fullAtNs.put(key, nowNs + usedNs);
        return usedNs;
    }
}
