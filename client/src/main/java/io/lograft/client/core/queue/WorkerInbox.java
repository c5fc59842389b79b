package io.lograft.client.core.queue;

import io.lograft.base.EventLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Passes a worker's records from the loop to the application's threads, and their decisions back. While the application has records left and the
 * loop awaits a result, decisions and credit collect, up to half of the worker's records. Thread-safe.
 */
final class WorkerInbox<T> {
    private final EventLoop loop;
    private final int batchRecords;
    private final Runnable onCalled;
    private final ArrayDeque<T> records = new ArrayDeque<>();
    private List<Runnable> decisions = new ArrayList<>();
    private int withheldCredit;
    private int waiters;
    private boolean awaitsResult;
    private boolean owesCall;
    private boolean called;
    private boolean abandoned;
    private boolean closed;

    /** {@code onCalled} runs on the loop, and must call {@link #runDecisions} and then {@link #grant}. */
    WorkerInbox(EventLoop loop, int recordsMax, Runnable onCalled) {
        this.loop = loop;
        this.batchRecords = (recordsMax + 1) / 2;
        this.onCalled = onCalled;
    }

    /** The next record; null after the timeout, an interrupt or {@link #close}. */
    synchronized @Nullable T take(long timeoutNs) {
        if (abandoned) {
            abandoned = false;
            loop.execute(onCalled);
        }
        if (records.isEmpty()) {
            callIfDue();
            long beganNs = loop.clock().monotonicNs();
            waiters++;
            try {
                for (long leftNs = timeoutNs;
                        records.isEmpty() && !closed && leftNs > 0;
                        leftNs = timeoutNs - (loop.clock().monotonicNs() - beganNs)) {
                    callIfDue();
                    TimeUnit.NANOSECONDS.timedWait(this, leftNs);
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            } finally {
                waiters--;
            }
        }
        return closed ? null : records.poll();
    }

    /** Returns false after {@link #close}, and then the decision does not run. */
    synchronized boolean decide(Runnable decision) {
        if (!closed) {
            decisions.add(decision);
            callIfDue();
        }
        return !closed;
    }

    private void callIfDue() {
        int free = decisions.size() + withheldCredit;
        boolean due =
                isShort() ? free > 0 || owesCall : free >= batchRecords || (!awaitsResult && !decisions.isEmpty());
        if (due && !called && !closed) {
            called = true;
            loop.execute(onCalled);
        }
    }

    private boolean isShort() {
        return records.size() < Math.max(1, waiters);
    }

    // -- for the loop

    synchronized void offer(List<T> arrived) {
        if (records.addAll(arrived)) {
            notifyAll();
        }
    }

    /** Takes back records that the application has not taken. */
    synchronized List<T> withdraw(Predicate<T> which) {
        List<T> withdrawn = new ArrayList<>();
        records.removeIf(record -> which.test(record) && withdrawn.add(record));
        return withdrawn;
    }

    /** The application has stopped taking records, unless it has just begun to wait. It needs no credit until its next {@link #take}. */
    synchronized void abandon() {
        abandoned = waiters == 0;
    }

    synchronized boolean isAbandoned() {
        return abandoned;
    }

    void runDecisions() {
        List<Runnable> due;
        synchronized (this) {
            due = decisions;
            decisions = new ArrayList<>();
            called = false;
        }
        due.forEach(Runnable::run);
    }

    /** Returns the credit to send now: all that is free, or none. */
    synchronized int grant(int free, boolean resultAwaited) {
        withheldCredit = isShort() || free >= batchRecords ? 0 : free;
        awaitsResult = resultAwaited;
        owesCall = false;
        callIfDue();
        return free - withheldCredit;
    }

    /** Instead of {@link #grant}: the loop is called with the next decisions, or when the records run out. */
    synchronized void callLater(boolean resultAwaited) {
        awaitsResult = resultAwaited;
        owesCall = true;
        callIfDue();
    }

    /** Runs the last decisions, and ends every wait. */
    void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        runDecisions();
    }
}
