package io.lograft.server.security;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Threads for work that unauthenticated callers can cause. Rejects tasks when its queue is full. Thread-safe. */
final class BoundedWorkers extends ThreadPoolExecutor {
    /** A task that goes before the waiting ones, because it continues work that would otherwise be wasted. */
    record Continuation(Runnable task) implements Runnable {
        @Override
        public void run() {
            task.run();
        }
    }

    private static final class Waiting extends LinkedBlockingDeque<Runnable> {
        private static final long serialVersionUID = 1L;

        Waiting(int max) {
            super(max);
        }

        @Override
        public boolean offer(Runnable task) {
            return task instanceof Continuation ? offerFirst(task) : offerLast(task);
        }
    }

    BoundedWorkers(String name, int threads, int waitingMax) {
        super(threads, threads, 1, TimeUnit.MINUTES, new Waiting(waitingMax), new DefaultThreadFactory(name, true));
        allowCoreThreadTimeOut(true);
    }
}
