package io.lograft.dataplane.replication;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps what is read for followers at a rate: each read is paid for by a pause after it, and a pause that nobody needed is
 * not made up for. Thread-safe.
 */
public final class Pace {
    /** In place of a rate. */
    public static final long UNLIMITED = -1;

    private static final long US_PER_MS = 1_000;
    private static final long US_PER_SECOND = 1_000_000;

    private final AtomicLong freeAtUs = new AtomicLong(Long.MIN_VALUE);
    private volatile long bytesPerSecond;

    /** @param bytesPerSecond 1 or more, or {@link #UNLIMITED} */
    public Pace(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Another rate from now on; pauses that were due at the former one are forgotten. */
    public synchronized void limit(long newBytesPerSecond) {
        if (newBytesPerSecond != bytesPerSecond) {
            bytesPerSecond = newBytesPerSecond;
            freeAtUs.set(Long.MIN_VALUE);
        }
    }

    /** How long to wait before the next read; 0 or less for not at all. */
    long waitMs(long nowMs) {
        long freeAt = freeAtUs.get();
        return freeAt == Long.MIN_VALUE ? 0 : (freeAt - nowMs * US_PER_MS + US_PER_MS - 1) / US_PER_MS;
    }

    /** So much was read. */
    synchronized void charge(long bytes, long nowMs) {
        long rate = bytesPerSecond;
        if (rate != UNLIMITED) {
            long costUs = bytes * US_PER_SECOND / rate;
            freeAtUs.updateAndGet(freeAt -> Math.max(freeAt, nowMs * US_PER_MS) + costUs);
        }
    }
}
