package io.lograft.server.service;

import io.lograft.base.EventLoop;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the fetch streams of one loop start their reads in turn. Only one turn is in the loop's task queue at a time, so produce
 * requests and replication wait behind a few consumers, not behind all of them. Owned by the loop.
 */
@NullMarked
final class FetchScheduler {
    private final EventLoop loop;
    private final AtomicInteger streams;
    private final Set<FetchStream> waiting = new LinkedHashSet<>();
    private boolean scheduled;

    /** {@code streams} counts the open streams of all loops. */
    FetchScheduler(EventLoop loop, AtomicInteger streams) {
        this.loop = loop;
        this.streams = streams;
    }

    void onOpened() {
        streams.incrementAndGet();
    }

    void onClosed(FetchStream stream) {
        streams.decrementAndGet();
        waiting.remove(stream);
    }

    int openStreams() {
        return streams.get();
    }

    void enqueue(FetchStream stream) {
        waiting.add(stream);
        schedule();
    }

    private void schedule() {
        if (!scheduled && !waiting.isEmpty()) {
            scheduled = true;
            loop.execute(this::runNext);
        }
    }

    private void runNext() {
        if (!waiting.isEmpty()) {
            FetchStream next = waiting.iterator().next();
            waiting.remove(next);
            next.startReads();
        }
        scheduled = false;
        schedule();
    }
}
