package io.lograft.kafka.produce;

import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Starts one connection's produce requests in order, in groups that share a sync and a push to each follower. A Kafka request has at
 * most one batch per partition, so a producer with a backlog sends a window of requests in quick succession. Only such a producer's
 * requests wait for each other, and for at most half of the time that the previous one took. Owned by the connection's loop.
 */
@NullMarked
final class RequestGroups {
    /** The most requests that an idempotent producer has in flight. */
    static final int WINDOW = 5;

    /** Half of Kafka's default {@code batch.size}. A producer with a backlog sends full batches. */
    static final int BACKLOG_BYTES_MIN = 8 << 10;

    /** A group of this size gains little from growing. */
    static final int GROUP_BYTES_MAX = 1 << 20;

    /** Only bounds the wait after a stall, which inflates both the latency and the age of records. */
    static final long WAIT_MS_MAX = 20;

    /** A producer that keeps up sends young records, and waiting would be a large part of their latency. */
    static final int AGE_PER_WAIT = 20;

    private record Waiting(Runnable start, CompletableFuture<?> answer) {}

    private final EventLoop loop;
    private final List<Waiting> group = new ArrayList<>();
    private long groupBytes;
    private @Nullable Timer timer;
    private int unanswered;
    private long answeredNs;
    private long latencyNs;

    /** For how many more requests the producer is taken to have a backlog, unless it fills its window again. */
    private int backlogRequests;

    RequestGroups(EventLoop loop) {
        this.loop = loop;
    }

    /**
     * Runs {@code start} in a later task.
     *
     * @param bytes of the request's batches
     * @param ageMs of the request's newest record; a wrong timestamp can only remove the wait, or leave it to the other limits
     * @param answer completes on the loop
     */
    void add(long bytes, long ageMs, Runnable start, CompletableFuture<?> answer) {
        boolean paused = unanswered == 0 && nowNs() - answeredNs > latencyNs;
        unanswered++;
        if (paused || bytes < BACKLOG_BYTES_MIN) {
            backlogRequests = 0;
        } else {
            backlogRequests = unanswered >= WINDOW ? 2 * WINDOW : Math.max(0, backlogRequests - 1);
        }
        group.add(new Waiting(start, answer));
        groupBytes += bytes;
        long waitMs =
                Math.min(Math.min(WAIT_MS_MAX, ageMs / AGE_PER_WAIT), TimeUnit.NANOSECONDS.toMillis(latencyNs / 2));
        if (backlogRequests == 0 || waitMs <= 0 || group.size() == WINDOW || groupBytes >= GROUP_BYTES_MAX) {
            startGroup();
        } else if (timer == null) {
            timer = loop.schedule(waitMs, this::startGroup);
        }
    }

    private void startGroup() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        long startedNs = nowNs();
        for (Waiting request : group) {
            loop.execute(request.start());
            var unused = request.answer().thenRun(() -> onAnswered(startedNs));
        }
        group.clear();
        groupBytes = 0;
    }

    private void onAnswered(long startedNs) {
        unanswered--;
        answeredNs = nowNs();
        latencyNs = answeredNs - startedNs;
    }

    private long nowNs() {
        return loop.clock().monotonicNs();
    }
}
