package io.lograft.base;

import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Tells how old things are. A wall clock that jumps by a mistake, a person's or a time server's, would have everything deleted
 * or forgotten that it makes look old, and no correction brings that back. So a jump ahead counts once it has lasted for an hour;
 * until then this one's wall-clock time passes as the monotonic clock says. A jump back makes nothing look old, and may be the
 * correction of a clock that was ahead from the start: it counts at once, and what comes after it is a jump like any other. Thread-safe.
 */
public final class SteadyClock implements Clock {
    /** What time servers put right in the ordinary course; it is followed at once. */
    private static final long FOLLOWED_MS = 60_000;

    private static final long BELIEVED_AFTER_MS = 3_600_000;
    private static final Logger LOG = LogManager.getLogger(SteadyClock.class);

    private final Clock clock;

    /** By how much the believed wall-clock time exceeds the monotonic one. */
    private long leadMs;

    /** The jump ahead that is not believed yet; 0 for none. */
    private long doubtedMs;

    private long doubtedSinceMs;
    private long silentUntilMs;

    public SteadyClock(Clock clock) {
        this.clock = clock;
        this.leadMs = clock.wallMs() - clock.monotonicMs();
        this.silentUntilMs = clock.monotonicMs();
    }

    @Override
    public long monotonicMs() {
        return clock.monotonicMs();
    }

    @Override
    public long monotonicNs() {
        return clock.monotonicNs();
    }

    @Override
    public synchronized long wallMs() {
        long nowMs = clock.monotonicMs();
        long jumpMs = clock.wallMs() - nowMs - leadMs;
        if (jumpMs > FOLLOWED_MS && !isBelieved(jumpMs, nowMs)) {
            return nowMs + leadMs;
        }
        doubtedMs = 0;
        leadMs += jumpMs;
        return nowMs + leadMs;
    }

    private boolean isBelieved(long jumpMs, long nowMs) {
        if (Math.abs(jumpMs - doubtedMs) > FOLLOWED_MS) {
            doubtedMs = jumpMs;
            doubtedSinceMs = nowMs;
            warn(jumpMs, nowMs);
        }
        return nowMs - doubtedSinceMs >= BELIEVED_AFTER_MS;
    }

    private void warn(long jumpMs, long nowMs) {
        if (nowMs >= silentUntilMs) {
            silentUntilMs = nowMs + BELIEVED_AFTER_MS;
            LOG.warn(
                    "The system's clock jumped ahead by {} s. Unless it is corrected, retention uses it in {} min; until then"
                            + " nothing is deleted because of the jump.",
                    jumpMs / 1_000,
                    BELIEVED_AFTER_MS / 60_000);
        }
    }
}
