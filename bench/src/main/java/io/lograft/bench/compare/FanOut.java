package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.Payload;
import io.lograft.cli.load.SendLoop;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Consumers that each tail the whole topic, and a producer that goes as fast as the slowest. Counts the records delivered. */
@NullMarked
final class FanOut implements Workload {
    private static final int CONSUMERS = 100;

    /** How many records the slowest consumer may be behind the producer. */
    private static final int LAG_MAX = 1_000;

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final List<OtherReader> readers;
    private final OneProducer producer;
    private final Clock clock;
    private final int recordBytes;
    private long sent;
    private long receivedByAll;

    FanOut(Topic topic, Cell cell, Payload payload) {
        this.clock = topic.clock();
        this.recordBytes = cell.recordBytes();
        this.readers =
                Stream.generate(() -> OtherReader.tail(topic)).limit(CONSUMERS).toList();
        Payload throttled = dueNs -> {
            awaitReceived(++sent - LAG_MAX);
            return payload.next(dueNs);
        };
        this.producer = new OneProducer(topic, cell, throttled, SendLoop.UNLIMITED, 0);
    }

    @Override
    public LoadFigures run(long ms) throws InterruptedException {
        long startNs = clock.monotonicNs();
        LoadFigures produced = producer.run(ms);
        awaitReceived(sent);
        long records = produced.records() * CONSUMERS;
        return new LoadFigures(
                records, records * recordBytes, clock.monotonicNs() - startNs, produced.latencyMs(), new TreeMap<>());
    }

    private void awaitReceived(long records) {
        long deadlineMs = clock.monotonicMs() + Contestant.DELIVERY_TIMEOUT_MS;
        while (receivedByAll < records) {
            if (clock.monotonicMs() > deadlineMs) {
                throw new UnacknowledgedException(
                        "a consumer stopped at " + receivedByAll + " of " + records + " records");
            }
            LockSupport.parkNanos(PAUSE_NS);
            receivedByAll =
                    readers.stream().mapToLong(OtherReader::received).min().orElseThrow();
        }
    }

    @Override
    public void close() {
        OtherReader.closeAll(readers);
        producer.close();
    }
}
