package io.lograft.bench.compare;

import io.lograft.cli.load.Amount;
import io.lograft.cli.load.LoadConsumer;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.ReceiveLoop;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** A consumer reads a filled topic from its beginning, again and again. Latencies are those of the last pass's polls. */
@NullMarked
record CatchUp(Topic backlog, long backlogRecords) implements Workload {

    private static final long IDLE_MS = 30_000;

    @Override
    public LoadFigures run(long ms) {
        long records = 0;
        long bytes = 0;
        long nanos = 0;
        while (true) {
            LoadFigures pass = pass(Long.MAX_VALUE, UnaryOperator.identity());
            if (pass.records() < backlogRecords) {
                throw new IllegalStateException(backlog.contestant().name() + " gave " + pass.records() + " of the "
                        + backlogRecords + " records that " + backlog.name() + " has");
            }
            records += pass.records();
            bytes += pass.bytes();
            nanos += pass.nanos();
            if (TimeUnit.NANOSECONDS.toMillis(nanos) >= ms) {
                return new LoadFigures(records, bytes, nanos, pass.latencyMs(), new TreeMap<>());
            }
        }
    }

    /** Reads the topic once, for at most this long. */
    LoadFigures pass(long ms, UnaryOperator<LoadConsumer> pacing) {
        try (LoadConsumer consumer = pacing.apply(backlog.contestant().consumerFromBeginning(backlog.name()))) {
            return new ReceiveLoop(consumer, backlog.clock(), IDLE_MS).receive(new Amount(backlogRecords, ms));
        }
    }

    @Override
    public void close() {}
}
