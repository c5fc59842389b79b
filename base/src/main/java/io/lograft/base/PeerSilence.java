package io.lograft.base;

import org.jspecify.annotations.NullMarked;

/**
 * Measures how long a peer has been silent, without the time in which the observer itself did not run. After a pause, timers can
 * fire before the messages that arrived meanwhile are read. Checked periodically by one thread; time is an argument.
 */
@NullMarked
public final class PeerSilence {
    private final long stepMaxMs;
    private long checkedMs;
    private long silentMs;

    /** {@code intervalMs} is the longest planned time between two checks; a check may be a quarter of it late. */
    public PeerSilence(long intervalMs, long heardMs, long nowMs) {
        this.stepMaxMs = intervalMs + intervalMs / 4;
        this.checkedMs = nowMs;
        this.silentMs = Math.max(0, nowMs - heardMs);
    }

    /** Returns the silence in ms, given when the peer was last heard. */
    public long check(long heardMs, long nowMs) {
        long beforeMs = heardMs >= checkedMs ? 0 : silentMs;
        silentMs = Math.max(0, Math.min(nowMs - heardMs, beforeMs + Math.min(nowMs - checkedMs, stepMaxMs)));
        checkedMs = nowMs;
        return silentMs;
    }
}
