package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.cli.load.LoadConsumer;
import io.lograft.cli.load.LoadFigures;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** A paced producer, while a paced consumer reads another topic that is evicted from the page cache before each pass. */
@NullMarked
final class ColdRead implements Workload {
    private static final double READ_MIB_PER_SECOND = 200;

    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final OneProducer producer;
    private final CatchUp reader;
    private double readMibPerSecond;

    ColdRead(OneProducer producer, CatchUp reader) {
        this.producer = producer;
        this.reader = reader;
    }

    @Override
    public LoadFigures run(long ms) throws IOException, InterruptedException {
        Topic backlog = reader.backlog();
        Clock clock = backlog.clock();
        backlog.evict();
        long endMs = clock.monotonicMs() + ms;
        var produced = thread.submit(() -> producer.run(ms));

        UnaryOperator<LoadConsumer> pacing = consumer -> new PacedConsumer(consumer, clock, READ_MIB_PER_SECOND);
        double gib = reader.pass(ms, pacing).gib();
        while (clock.monotonicMs() < endMs) {
            backlog.evict();
            gib += reader.pass(endMs - clock.monotonicMs(), pacing).gib();
        }
        readMibPerSecond = gib * 1_024 / (ms / 1e3);
        try {
            return produced.get();
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failure);
        }
    }

    @Override
    public Map<Figure, Double> extras() {
        return Map.of(Figure.COLD_READ, readMibPerSecond);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        producer.close();
    }
}
