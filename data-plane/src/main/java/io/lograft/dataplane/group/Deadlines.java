package io.lograft.dataplane.group;

import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Ends sessions when they are due, with one timer for all of them: each stands in a queue at the time at which it would have
 * ended when it was last looked at. Who was late himself ends nobody: what the members said meanwhile may still be waiting to
 * be read. Owned by the partition's loop.
 */
final class Deadlines {
    private static final long LATE_MS = 500;
    private static final long RETRY_MS = 1_000;

    private final EventLoop loop;
    private final Consumer<List<MemberSession>> onEnd;
    private final TreeSet<MemberSession> queue =
            new TreeSet<>(Comparator.comparingLong(MemberSession::checkMs).thenComparingLong(MemberSession::number));
    private Timer timer = () -> {};
    private long timerMs = Long.MAX_VALUE;

    /**
     * No session yet.
     *
     * @param onEnd takes sessions that are over; they are in the queue no more
     */
    Deadlines(EventLoop loop, Consumer<List<MemberSession>> onEnd) {
        this.loop = loop;
        this.onEnd = onEnd;
    }

    /** Looks at the session no later than when it ends now. */
    void watch(MemberSession session) {
        if (session.endMs() < session.checkMs()) {
            queue.remove(session);
            session.checkAt(session.endMs());
            queue.add(session);
            arm();
        }
    }

    void forget(MemberSession session) {
        queue.remove(session);
        session.checkAt(Long.MAX_VALUE);
    }

    void close() {
        queue.clear();
        timer.cancel();
    }

    private void arm() {
        if (!queue.isEmpty() && queue.first().checkMs() < timerMs) {
            armAt(queue.first().checkMs());
        }
    }

    private void armAt(long dueMs) {
        timer.cancel();
        timerMs = dueMs;
        timer = loop.schedule(Math.max(0, dueMs - loop.clock().monotonicMs()), this::check);
    }

    private void check() {
        long nowMs = loop.clock().monotonicMs();
        if (nowMs - timerMs > LATE_MS) {
            armAt(nowMs + RETRY_MS);
            return;
        }
        timerMs = Long.MAX_VALUE;
        List<MemberSession> over = new ArrayList<>();
        while (!queue.isEmpty() && queue.first().checkMs() <= nowMs) {
            MemberSession session = queue.pollFirst();
            session.checkAt(Long.MAX_VALUE);
            if (session.endMs() <= nowMs) {
                over.add(session);
            } else if (session.endMs() != Long.MAX_VALUE) {
                session.checkAt(session.endMs());
                queue.add(session);
            }
        }
        arm();
        if (!over.isEmpty()) {
            onEnd.accept(over);
        }
    }
}
