package io.lograft.dataplane.link;

import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Followers of one outbox that are far behind, or shall not catch up too fast: served a few at a time, at a bounded rate,
 * within half of the window, so that those at the tail are not held up. Owned by the partitions' loop.
 */
final class ColdReads {
    private static final int AT_ONCE = 2;
    /** Meanwhile the limits may change, or a waiting replica may join the ISR and hold up producers. */
    private static final long PAUSE_MAX_MS = 100;

    private final Outbox outbox;
    private final EventLoop loop;
    private final List<Pace> paces;
    private final ArrayDeque<PushChannel> waiting = new ArrayDeque<>();
    private int running;
    private Timer pause;
    private long nextReviewMs = Long.MIN_VALUE;

    ColdReads(Outbox outbox, EventLoop loop, List<Pace> paces) {
        this.outbox = outbox;
        this.loop = loop;
        this.paces = paces;
    }

    void add(PushChannel channel) {
        waiting.addLast(channel);
        pump();
    }

    /** A read has ended with so many bytes. */
    void done(long bytes) {
        running--;
        paces.forEach(pace -> pace.charge(bytes, loop.clock().monotonicMs()));
        pump();
    }

    /** Begins what may begin. */
    void pump() {
        while (running < AT_ONCE && !waiting.isEmpty() && outbox.hasRoomForColdReads()) {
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
                running++;
                next.read(this);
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
