package io.lograft.features.api;

import io.lograft.base.FatalHandler;
import io.lograft.base.Rng;
import io.lograft.features.api.option.Options;
import java.util.concurrent.Executor;

/** What a real node gives to a feature that it creates. */
public interface NodeEnvironment {
    Options options();

    long heapBytes();

    int dataLoops();

    Rng rng();

    /** Stops the node. */
    FatalHandler fatal();

    /** A pool of this many threads, which end when they are idle. Its queue has no bound. */
    Executor workers(String name, int threads);

    /** Starts a thread for each task, which may block for long. */
    Executor threadPerTask(String name);
}
