package io.lograft.torture.sim;

import io.lograft.broker.background.Steps;
import io.lograft.broker.link.SchemaCopy;
import io.lograft.metadata.image.SchemaImage;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** A simulated source has no registry. */
@NullMarked
final class NoSchemas implements SchemaCopy {
    @Override
    public CompletableFuture<?> check(Map<String, String> sourceProperties, SchemaImage local) {
        return Steps.done();
    }

    @Override
    public CompletableFuture<?> copy(
            Map<String, String> sourceProperties, SchemaImage local, Set<String> mirrored, boolean anyPromoted) {
        return Steps.done();
    }
}
