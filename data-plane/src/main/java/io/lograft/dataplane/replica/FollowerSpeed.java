package io.lograft.dataplane.replica;

import org.jspecify.annotations.NullMarked;

/**
 * Whether one follower keeps up with the replicas that could commit without it, and how long it stays out of the ISR after it did not.
 * Pure; owned by the partition's loop; time is an argument.
 */
@NullMarked
final class FollowerSpeed {
    private static final long NONE = -1;

    /** The first probation and the longest, as multiples of the limit. */
    private static final int PROBATION_MIN = 5;

    private static final int PROBATION_MAX = 320;

    /** A follower that stays in the ISR for this long has a short probation again. */
    private static final long FORGIVEN_AFTER_MS = 300_000;

    /** The first write to a new log also creates its files, and a node may do that for thousands of logs. */
    private static final int FIRST_WRITE_FACTOR = 10;

    /** A follower that was slow this recently does not replace another, unless that one has stalled. As a multiple of the limit. */
    private static final int UNRELIABLE_FACTOR = 30;

    private static final int STALL_FACTOR = 10;

    private final long limitMs;

    /** An offset that the others have confirmed, and this follower has not. */
    private long owedOffset = NONE;

    private long owedSinceMs;
    private long dueMs = Long.MAX_VALUE;
    private boolean extended;
    private boolean slow;
    private boolean stalled;
    private long reliableFromMs = Long.MIN_VALUE;

    private boolean onProbation;
    private long probationMs;
    private long lastSlowMs;
    private long readmittedMs;

    FollowerSpeed(long limitMs) {
        this.limitMs = limitMs;
    }

    /** @param confirmedOffset what could be committed without the slowest followers */
    void onPositions(long positionOffset, long confirmedOffset, long nowMs) {
        if (owedOffset != NONE && positionOffset >= owedOffset) {
            forgetDebt(nowMs);
        }
        if (owedOffset == NONE && positionOffset < confirmedOffset) {
            owedOffset = confirmedOffset;
            owedSinceMs = nowMs;
            dueMs = nowMs + (positionOffset > 0 ? limitMs : FIRST_WRITE_FACTOR * limitMs);
        }
    }

    /** The follower starts another attempt. A restarted broker is not blamed for the silence of its predecessor. */
    void onOffer(boolean restarted, long nowMs) {
        forgetDebt(nowMs);
        if (restarted) {
            onProbation = false;
            probationMs = 0;
        }
    }

    private void forgetDebt(long nowMs) {
        if (slow) {
            lastSlowMs = nowMs;
            reliableFromMs = nowMs + UNRELIABLE_FACTOR * limitMs;
        }
        owedOffset = NONE;
        dueMs = Long.MAX_VALUE;
        extended = false;
        slow = false;
        stalled = false;
    }

    /**
     * Decides whether an overdue follower is slow.
     *
     * @param busy whether it is working through a large backlog, so that only the queue makes it late
     * @param leaderPaused whether the leader's loop did not run, so that an acknowledgement may be waiting unread
     * @return whether it has become slow, or has stalled
     */
    boolean judge(boolean busy, boolean leaderPaused, long nowMs) {
        if (nowMs < dueMs) {
            return false;
        }
        if (slow) {
            stalled = true;
            dueMs = Long.MAX_VALUE;
        } else if (busy && nowMs - owedSinceMs < STALL_FACTOR * limitMs) {
            // Not for ever: the progress may be that of the follower's other disks.
            dueMs = nowMs + limitMs;
        } else if (leaderPaused && !extended) {
            // Only once: a loop that is always late must still remove a slow follower.
            extended = true;
            dueMs = nowMs + limitMs / 2;
        } else {
            slow = true;
            dueMs = nowMs + (STALL_FACTOR - 1) * limitMs;
        }
        return slow;
    }

    /** Whether it still owes an offset that is overdue. */
    boolean isSlow() {
        return slow;
    }

    /** Whether it has owed that offset for many times the limit. */
    boolean isStalled() {
        return stalled;
    }

    /** Whether it is not slow, and has not been slow lately. */
    boolean isReliable(long nowMs) {
        return !slow && nowMs >= reliableFromMs;
    }

    /** It leaves the ISR for being slow. Its probation doubles, unless it had been a member for a long time. */
    void onRemoved(long nowMs) {
        if (onProbation) {
            return;
        }
        onProbation = true;
        boolean repeated = probationMs > 0 && nowMs - readmittedMs < FORGIVEN_AFTER_MS;
        probationMs = repeated ? Math.min(2 * probationMs, PROBATION_MAX * limitMs) : PROBATION_MIN * limitMs;
    }

    /** It is a member, and no removal is pending. */
    void onMember(long nowMs) {
        if (onProbation) {
            onProbation = false;
            readmittedMs = nowMs;
        }
    }

    /** Whether it was removed for being slow, and has not rejoined. */
    boolean wasRemoved() {
        return onProbation;
    }

    /** Whether it was removed for being slow, and has not kept up for a whole probation since. */
    boolean isOnProbation(long nowMs) {
        return onProbation && (slow || nowMs < lastSlowMs + probationMs);
    }

    /** Whether it may join the ISR again, and has not yet done so. */
    boolean hasServedProbation(long nowMs) {
        return onProbation && !isOnProbation(nowMs);
    }

    /** When time alone changes a verdict; {@link Long#MAX_VALUE} if it does not. */
    long nextVerdictMs(long nowMs) {
        return !slow && isOnProbation(nowMs) ? Math.min(dueMs, lastSlowMs + probationMs) : dueMs;
    }
}
