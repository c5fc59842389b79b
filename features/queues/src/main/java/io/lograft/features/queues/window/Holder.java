package io.lograft.features.queues.window;

import org.jspecify.annotations.Nullable;

/**
 * What one worker holds in all windows of this node. It decides whether the worker may take a {@linkplain Suspects suspect}, and whether the
 * worker's silence is that suspect's fault. Thread-safe, because the windows are on different loops.
 */
public final class Holder {
    /** Stands for more than one record in {@link #unanswered}. */
    private static final Object SEVERAL = new Object();

    /** After its silence about a suspect, a worker has this long to take other records, and to show by an answer that it is not stuck. */
    private static final long REST_MS = 1_000;

    private final long workerId;
    private final Runnable onFreed;
    private int records;
    private long lockedMs;
    private long restEndMs;
    private @Nullable Slot suspect;

    /** It gets nothing else while it holds its suspect. */
    private boolean exclusive;

    /** Another leader has given it a suspect. */
    private boolean barred;

    /** It gets nothing else until it holds no record, and has taken one of these suspects. */
    private @Nullable Suspects awaited;

    /** The record that the worker may still be working on, although its lock has expired. */
    private @Nullable Object unanswered;

    /**
     * @param workerId the same at every leader; 0 if the worker has none
     * @param onFreed runs on any thread when the worker may take records that it could not take before
     */
    public Holder(long workerId, Runnable onFreed) {
        this.workerId = workerId;
        this.onFreed = onFreed;
    }

    public long workerId() {
        return workerId;
    }

    /** Whether the worker gets nothing from the window of these suspects for now. */
    synchronized boolean isPaused(Suspects asking) {
        return exclusive || (awaited != null && (records > 0 || barred || !awaited.equals(asking)));
    }

    synchronized boolean mayTakeSuspect() {
        return suspect == null && !barred;
    }

    /** Suspects that cannot be charged would otherwise follow each other for ever, and keep all other records from the worker. */
    synchronized boolean restsFrom(Slot slot, long nowMs) {
        return nowMs < restEndMs && !isCertain(slot);
    }

    /** Whether it holds no record, and has taken none after this time. */
    synchronized boolean isIdleSince(long sinceMs) {
        return records == 0 && lockedMs <= sinceMs;
    }

    synchronized boolean holdsRecords() {
        return records > 0;
    }

    synchronized void await(Suspects from) {
        awaited = from;
    }

    synchronized void onSuspect(Slot slot, boolean alone) {
        awaited = null;
        suspect = slot;
        exclusive = alone;
    }

    /** These suspects have nothing left for the worker. */
    synchronized void stopAwaiting(Suspects from) {
        if (from.equals(awaited)) {
            stopAwaiting();
        }
    }

    /** The worker no longer waits for a suspect. */
    public synchronized void stopAwaiting() {
        if (awaited != null) {
            awaited = null;
            onFreed.run();
        }
    }

    public synchronized void setBarred(boolean holdsSuspectElsewhere) {
        barred = holdsSuspectElsewhere;
        onFreed.run();
    }

    synchronized void onLocked(int count, long nowMs) {
        records += count;
        lockedMs = count > 0 ? nowMs : lockedMs;
    }

    synchronized void onUnlocked(Slot slot) {
        records--;
        if (slot.equals(suspect)) {
            suspect = null;
            exclusive = false;
            onFreed.run();
        } else if (records == 0 && awaited != null) {
            onFreed.run();
        }
    }

    synchronized void onExpired(Slot slot, long nowMs) {
        if (exclusive) {
            restEndMs = nowMs + REST_MS;
        }
        unanswered = isCertain(slot) ? slot : SEVERAL;
    }

    /** A late answer about another record shows that the worker's suspect waits behind records whose locks have expired. */
    synchronized void onAnswer(long offset, boolean late) {
        unanswered = late && suspect != null && suspect.offset != offset ? SEVERAL : null;
    }

    /** Whether no record with an expired lock can have kept the worker from beginning this one. */
    synchronized boolean isCertain(Slot slot) {
        return unanswered == null || unanswered.equals(slot);
    }
}
