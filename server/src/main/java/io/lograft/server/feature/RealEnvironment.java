package io.lograft.server.feature;

import io.lograft.base.FatalHandler;
import io.lograft.base.Rng;
import io.lograft.features.api.NodeEnvironment;
import io.lograft.features.api.option.Options;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Gives features real threads. A task that throws on one of them stops the node. */
public record RealEnvironment(Options options, long heapBytes, int dataLoops, Rng rng, FatalHandler fatal)
        implements NodeEnvironment {
    @Override
    public Executor workers(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public Executor threadPerTask(String name) {
        ThreadFactory threads = threads(name);
        return task -> threads.newThread(task).start();
    }

    private ThreadFactory threads(String name) {
        ThreadFactory named = new DefaultThreadFactory(name, true);
        return task -> {
            Thread thread = named.newThread(task);
            thread.setUncaughtExceptionHandler(
                    (failed, defect) -> fatal.fatal("a task of the thread " + failed.getName() + " failed", defect));
            return thread;
        };
    }
}
