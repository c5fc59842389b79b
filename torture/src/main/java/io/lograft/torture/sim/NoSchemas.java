package io.lograft.torture.sim;

import io.lograft.base.LoopFutures;
import io.lograft.features.links.copy.LinkedSubjects;
import io.lograft.features.links.copy.SchemaCopy;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** A simulated source has no registry. */
@NullMarked
final class NoSchemas implements SchemaCopy {
    @Override
    public CompletableFuture<?> check(Map<String, String> sourceProperties, LinkedSubjects local) {
        return LoopFutures.done();
    }

    @Override
    public CompletableFuture<?> complete(
            Map<String, String> sourceProperties, LinkedSubjects local, Set<String> topics) {
        return LoopFutures.done();
    }

    @Override
    public Rounds rounds() {
        return (sourceProperties, local) -> LoopFutures.done();
    }
}
