package io.lograft.features.registry.calls;

import io.lograft.base.Clock;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Shares threads between topics or subjects, which take turns. A slow task keeps the last thread only until another owner
 * needs it; then it is stopped, and starts again later. Slow tasks of different owners stop each other too, each time after twice
 * as long. Thread-safe.
 */
final class FairThreads {
    /** A task that runs longer is slow. */
    static final long QUICK_MS = 100;

    private final Executor executor;
    private final int threads;

    // Guarded by this.
    private final Turns fresh = new Turns();
    private final Turns slow = new Turns();
    private int running;
    private int runningSlow;

    /** Each owner's waiting tasks; the first owner is next. */
    private static final class Turns {
        final Map<Object, Deque<Task<?>>> waiting = new LinkedHashMap<>();

        Deque<Task<?>> of(Object owner) {
            return waiting.computeIfAbsent(owner, first -> new ArrayDeque<>());
        }

        Task<?> next() {
            Object owner = waiting.keySet().iterator().next();
            Deque<Task<?>> tasks = of(owner);
            Task<?> task = tasks.remove();
            waiting.remove(owner);
            if (!tasks.isEmpty()) {
                waiting.put(owner, tasks);
            }
            return task;
        }

        /** Lets the other owners go first. */
        void putBack(Task<?> task) {
            Deque<Task<?>> tasks = of(task.owner);
            tasks.addFirst(task);
            waiting.remove(task.owner);
            waiting.put(task.owner, tasks);
        }

        boolean hasOtherThan(Object owner) {
            return waiting.size() > (waiting.containsKey(owner) ? 1 : 0);
        }
    }

    /** @param executor has this many threads */
    FairThreads(Executor executor, int threads) {
        this.executor = executor;
        this.threads = threads;
    }

    Worker of(Object owner, Clock clock) {
        return new Worker() {
            @Override
            public <T> CompletableFuture<T> run(Function<Runnable, T> work) {
                Task<T> task = new Task<>(owner, clock, work);
                synchronized (FairThreads.this) {
                    fresh.of(owner).add(task);
                }
                dispatch();
                return task.result;
            }
        };
    }

    private void dispatch() {
        for (Task<?> task = next(); task != null; task = next()) {
            executor.execute(task);
        }
    }

    private synchronized @Nullable Task<?> next() {
        boolean takesSlow = !slow.waiting.isEmpty() && hasSpaceForSlow();
        if (running == threads || (!takesSlow && fresh.waiting.isEmpty())) {
            return null;
        }
        Task<?> task = takesSlow ? slow.next() : fresh.next();
        task.isSlow = takesSlow;
        running++;
        runningSlow += takesSlow ? 1 : 0;
        return task;
    }

    private boolean hasSpaceForSlow() {
        return runningSlow < Math.max(1, threads - 1);
    }

    /** For a task that has used its time. */
    private synchronized boolean mayContinue(Task<?> task) {
        if (!task.isSlow && hasSpaceForSlow()) {
            task.isSlow = true;
            runningSlow++;
        }
        return !slow.hasOtherThan(task.owner) && (task.isSlow || !fresh.hasOtherThan(task.owner));
    }

    private synchronized void release(Task<?> task) {
        running--;
        runningSlow -= task.isSlow ? 1 : 0;
        if (task.stopped) {
            slow.putBack(task);
        }
    }

    private final class Task<T> implements Runnable {
        final Object owner;
        final Clock clock;
        final Function<Runnable, T> work;
        final CompletableFuture<T> result = new CompletableFuture<>();
        long allowedMs = QUICK_MS;
        boolean isSlow;
        boolean stopped;

        Task(Object owner, Clock clock, Function<Runnable, T> work) {
            this.owner = owner;
            this.clock = clock;
            this.work = work;
        }

        @Override
        public void run() {
            long startMs = clock.monotonicMs();
            stopped = false;
            CompletableFuture<T> attempt = CompletableFuture.<Runnable>completedFuture(() -> checkpoint(startMs))
                    .thenApply(work);
            boolean finished = !stopped;
            release(this);
            dispatch();
            if (finished) {
                var unused = attempt.handle((value, failure) ->
                        failure == null ? result.complete(value) : result.completeExceptionally(failure));
            }
        }

        private void checkpoint(long startMs) {
            long usedMs = clock.monotonicMs() - startMs;
            if (usedMs > allowedMs && !mayContinue(this)) {
                stopped = true;
                allowedMs = 2 * usedMs;
                throw new LograftException(ErrorCode.THROTTLED, "the work was stopped for that of others; retry");
            }
        }
    }
}
