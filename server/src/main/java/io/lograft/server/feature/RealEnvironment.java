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

/** Gives features real threads. */
public record RealEnvironment(Options options, long heapBytes, int dataLoops, Rng rng, FatalHandler fatal)
        implements NodeEnvironment {
    @Override
    public Executor workers(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory(name, true));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public Executor threadPerTask(String name) {
        ThreadFactory threads = new DefaultThreadFactory(name, true);
        return task -> threads.newThread(task).start();
    }
}
