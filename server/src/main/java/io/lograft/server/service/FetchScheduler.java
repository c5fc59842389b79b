package io.lograft.server.service;

import io.lograft.base.EventLoop;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the fetch streams of one loop read and send in turn. Only one turn is in the loop's task queue at a time, so produce
 * requests and replication wait behind a few consumers, not behind all of them. Owned by the loop.
 */
@NullMarked
final class FetchScheduler {
    /** More than a turn's one read, so that streams mostly wait before reading, when they hold no memory. */
    private static final int SENDS_PER_TURN = 2;

    private final EventLoop loop;
    private final AtomicInteger streams;
    private final Set<FetchStream> readers = new LinkedHashSet<>();
    private final Set<FetchStream> senders = new LinkedHashSet<>();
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
        readers.remove(stream);
        senders.remove(stream);
    }

    int openStreams() {
        return streams.get();
    }

    void enqueueRead(FetchStream stream) {
        readers.add(stream);
        schedule();
    }

    void enqueueSend(FetchStream stream) {
        senders.add(stream);
        schedule();
    }

    private void schedule() {
        if (!scheduled && !(readers.isEmpty() && senders.isEmpty())) {
            scheduled = true;
            loop.execute(this::runNext);
        }
    }

    private void runNext() {
        if (!readers.isEmpty()) {
            removeFirst(readers).startReads();
        }
        for (int i = 0; i < SENDS_PER_TURN && !senders.isEmpty(); i++) {
            removeFirst(senders).send();
        }
        scheduled = false;
        schedule();
    }

    private static FetchStream removeFirst(Set<FetchStream> queue) {
        FetchStream first = queue.iterator().next();
        queue.remove(first);
        return first;
    }
}
