package io.lograft.server.security;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Threads for work that unauthenticated callers can cause. Rejects tasks when its queue is full. Thread-safe. */
final class BoundedWorkers extends ThreadPoolExecutor {
    BoundedWorkers(String name, int threads, int waitingMax) {
        super(
                threads,
                threads,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(waitingMax),
                new DefaultThreadFactory(name, true));
        allowCoreThreadTimeOut(true);
    }
}
