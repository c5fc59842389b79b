package io.lograft.dataplane.replication;

import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Followers of one outbox that are far behind, or shall not catch up too fast: served in turn, at a bounded rate,
 * within half of the window, so that those at the tail are not held up. Owned by the partitions' loop.
 */
final class ColdReads {
    /** Each read takes a turn of the loop, so thousands of partitions that lack a few records need many reads at once. */
    static final int READS_MAX = 128;

    /** A rate limit is charged after each read, so more would exceed it in bursts. */
    static final int THROTTLED_READS_MAX = 2;

    /** What a read counts as unless it is known to be smaller. */
    private static final int LARGE_BYTES = 1 << 20;

    private static final int LARGE_READS_MAX = 2;

    /** Meanwhile the limits may change, or a waiting replica may join the ISR and hold up producers. */
    private static final long PAUSE_MAX_MS = 100;

    private final Outbox outbox;
    private final EventLoop loop;
    private final List<Pace> paces;
    private final ArrayDeque<PushChannel> waiting = new ArrayDeque<>();
    private final int readsMax;
    private final boolean limitsOnlyGain;
    private int running;
    private int runningBytes;
    private boolean pumping;
    private Timer pause;
    private long nextReviewMs = Long.MIN_VALUE;

    /** @param limitsOnlyGain whether the rates leave out what the log has grown by, so that a follower always comes closer */
    ColdReads(Outbox outbox, EventLoop loop, List<Pace> paces, int readsMax, boolean limitsOnlyGain) {
        this.limitsOnlyGain = limitsOnlyGain;
        this.outbox = outbox;
        this.loop = loop;
        this.paces = paces;
        this.readsMax = readsMax;
    }

    void add(PushChannel channel) {
        waiting.addLast(channel);
        pump();
    }

    /** One running read. */
    final class Turn {
        private int countedBytes;

        private Turn() {
            running++;
            holdsAtMost(LARGE_BYTES);
        }

        void holdsAtMost(int bytes) {
            runningBytes -= countedBytes;
            countedBytes = Math.min(bytes, LARGE_BYTES);
            runningBytes += countedBytes;
        }

        /** The read has ended with so many bytes, of which {@code gainedBytes} bring the follower closer to the end of the log. */
        void done(long bytes, long gainedBytes) {
            running--;
            holdsAtMost(0);
            paces.forEach(pace -> pace.charge(
                    limitsOnlyGain ? gainedBytes : bytes, loop.clock().monotonicMs()));
            pump();
        }
    }

    /** Begins what may begin. */
    void pump() {
        // A read can end at once, and thousands of those must not nest.
        if (pumping) {
            return;
        }
        pumping = true;
        try {
            startReads();
        } finally {
            pumping = false;
        }
    }

    private boolean hasRoom() {
        return running < LARGE_READS_MAX
                ? outbox.hasRoomForColdReads(0)
                : running < readsMax
                        && runningBytes < LARGE_READS_MAX * LARGE_BYTES
                        && outbox.hasRoomForColdReads(runningBytes);
    }

    private void startReads() {
        while (!waiting.isEmpty() && hasRoom()) {
            long wait = 0;
            for (Pace pace : paces) {
                wait = Math.max(wait, pace.waitMs(loop.clock().monotonicMs()));
            }
            if (wait > 0) {
                pumpLater(Math.min(wait, PAUSE_MAX_MS));
                return;
            }
            PushChannel next = waiting.pollFirst();
            if (!next.isOver()) {
                next.read(new Turn());
            }
        }
    }

    void close() {
        waiting.clear();
        if (pause != null) {
            pause.cancel();
            pause = null;
        }
    }

    private void review() {
        long nowMs = loop.clock().monotonicMs();
        if (nowMs >= nextReviewMs) {
            nextReviewMs = nowMs + PAUSE_MAX_MS;
            waiting.removeIf(channel -> !channel.staysIn(this));
        }
    }

    private void pumpLater(long waitMs) {
        if (pause == null) {
            pause = loop.schedule(waitMs, () -> {
                pause = null;
                review();
                pump();
            });
        }
    }
}
