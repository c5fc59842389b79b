package io.lograft.dataplane.coordinator;

import io.lograft.base.EventLoop;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Shares a loop between its other work and the replicas that replay a backlog. Replay runs in turns, each about as long as it had
 * to wait: one slice on an idle loop, and half the time of a busy one. Owned by the loop.
 */
@NullMarked
public final class ReplayScheduler {
    private static final long TURN_NS_MAX = TimeUnit.MILLISECONDS.toNanos(20);
    private static final Comparator<Slice> BY_RANK =
            Comparator.comparingLong(slice -> slice.rank().getAsLong());

    private record Slice(LongSupplier rank, Runnable work) {}

    private final EventLoop loop;
    private final List<Slice> waiting = new ArrayList<>();
    private boolean scheduled;

    public ReplayScheduler(EventLoop loop) {
        this.loop = loop;
    }

    /** The lowest rank runs first, and the oldest among equals. A rank may change while its slice waits. */
    void enqueue(LongSupplier rank, Runnable work) {
        waiting.add(new Slice(rank, work));
        schedule();
    }

    private void schedule() {
        if (!scheduled && !waiting.isEmpty()) {
            scheduled = true;
            long sinceNs = loop.clock().monotonicNs();
            // Netty polls its sockets before it runs timers, but may run 64 ordinary tasks without a poll.
            loop.schedule(0, () -> runTurn(sinceNs));
        }
    }

    private void runTurn(long waitingSinceNs) {
        long startNs = loop.clock().monotonicNs();
        long turnNs = Math.min(startNs - waitingSinceNs, TURN_NS_MAX);
        do {
            Slice next = Collections.min(waiting, BY_RANK);
            waiting.remove(next);
            next.work().run();
        } while (!waiting.isEmpty() && loop.clock().monotonicNs() - startNs < turnNs);
        scheduled = false;
        schedule();
    }
}
