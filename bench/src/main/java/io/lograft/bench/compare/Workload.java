package io.lograft.bench.compare;

import io.lograft.cli.load.LoadFigures;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The clients of one contestant, connected to a topic. Driven by one thread. */
@NullMarked
interface Workload extends AutoCloseable {
    /**
     * Applies the load for about this long, and waits for its last record. May be called again.
     *
     * @throws UnacknowledgedException if the figures must not count
     */
    LoadFigures run(long ms) throws IOException, InterruptedException;

    /** Figures of the last run that only this workload has. */
    default Map<Figure, Double> extras() {
        return Map.of();
    }

    @Override
    void close();
}
