package io.lograft.broker.memory;

import org.jspecify.annotations.NullMarked;

/**
 * Decides when a stream that holds memory without making progress must give it up. That happens only while others need the
 * memory: soon if stalled streams hold a significant part of the pool, otherwise after a long time. Owned by the connection's loop.
 */
@NullMarked
public final class StallTimer {
    /** Time is counted in checks, so that a pause of this node is not held against its peers. */
    public static final long CHECK_INTERVAL_MS = 250;

    private static final int STALLED_CHECKS = 8;
    private static final int ABANDONED_CHECKS = 120;

    private final MemoryPool.Reservation held;
    private long lastProgress;
    private int checks;

    public StallTimer(MemoryPool.Reservation held) {

        this.held = held;
    }

    /** Takes one sample of a number that changes whenever the stream makes progress. */
    public void check(long progress) {
        checks = progress == lastProgress ? Math.min(checks + 1, ABANDONED_CHECKS) : 0;
        lastProgress = progress;
        held.setStalled(isStalled());
    }

    public void reset() {
        if (isStalled()) {
            held.setStalled(false);
        }
        checks = 0;
    }

    public boolean isStalled() {
        return checks >= STALLED_CHECKS;
    }

    /** Whether the stream must be ended. */
    public boolean mustYield() {
        return isStalled() && held.isNeeded() && (checks >= ABANDONED_CHECKS || held.isLaneClogged());
    }
}
