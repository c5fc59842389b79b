package io.lograft.features.registry.calls;

import io.lograft.schema.model.Steps;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Where work runs. The work calls its checkpoint often. If that throws, the work may start again, so it must change nothing. */
interface Worker {
    <T> CompletableFuture<T> run(Function<Runnable, T> work);

    /** For work that is always short. */
    static Worker on(Executor executor) {
        return new Worker() {
            @Override
            public <T> CompletableFuture<T> run(Function<Runnable, T> work) {
                return CompletableFuture.completedFuture(Steps.UNINTERRUPTED).thenApplyAsync(work, executor);
            }
        };
    }
}
