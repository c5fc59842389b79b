package io.lograft.dataplane.log.disk;

import io.lograft.base.EventLoop;
import io.lograft.base.WorkerPool;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs blocking jobs on a pool, a few at a time, so that the pool's other work does not wait for all of them. Owned by the
 * loop that starts it.
 */
@NullMarked
public final class ParallelJobs<T> {
    private final EventLoop loop;
    private final WorkerPool pool;
    private final ArrayDeque<T> waiting;
    private final Job<T> job;
    private final Consumer<Map<T, IOException>> done;
    private final Map<T, IOException> failures = new LinkedHashMap<>();
    private int running;

    /** What is done with each item. */
    public interface Job<T> {
        void run(T item) throws IOException;
    }

    /** When all jobs have ended, {@code done} gets the failed items, on the loop. */
    public ParallelJobs(
            EventLoop loop, WorkerPool pool, Collection<T> items, Job<T> job, Consumer<Map<T, IOException>> done) {
        this.loop = loop;
        this.pool = pool;
        this.waiting = new ArrayDeque<>(items);
        this.job = job;
        this.done = done;
    }

    /** Starts jobs until this many run at once.  There must be an item. */
    public void run(int parallelism) {
        while (running < parallelism && !waiting.isEmpty()) {
            start(waiting.remove());
        }
    }

    private void start(T item) {
        running++;
        pool.execute(() -> {
            IOException failure = attempt(item);
            loop.execute(() -> finish(item, failure));
        });
    }

    private @Nullable IOException attempt(T item) {
        try {
            job.run(item);
            return null;
        } catch (IOException failure) {
            return failure;
        }
    }

    private void finish(T item, @Nullable IOException failure) {
        running--;
        if (failure != null) {
            failures.put(item, failure);
        }
        if (!waiting.isEmpty()) {
            start(waiting.remove());
        } else if (running == 0) {
            done.accept(failures);
        }
    }
}
