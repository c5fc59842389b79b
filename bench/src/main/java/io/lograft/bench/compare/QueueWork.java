package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.Payload;
import io.lograft.cli.load.SendLoop;
import java.time.Duration;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** One producer, kept a little ahead of a queue's workers. It counts the records whose acceptance was confirmed. */
@NullMarked
final class QueueWork implements Workload {
    /** What Kafka's consumer takes at a time: the default of max.poll.records from each of three brokers. */
    static final int RECORDS_HELD = 1_500;

    static final Duration POLL = Duration.ofMillis(200);
    private static final int WAITING_MAX = 100_000;
    private static final long JOIN_MS = 12_000;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final LongAdder accepted = new LongAdder();
    private final OneProducer producer;
    private final Clock clock;
    private final int recordBytes;
    private volatile boolean closed;
    private long sent;
    private long acceptedBefore;

    /** One worker. It returns once it is told to stop. */
    interface Worker {
        void work(BooleanSupplier stops, LongAdder accepted);
    }

    QueueWork(Topic topic, Cell cell, Payload payload, int workers) throws InterruptedException {
        this.clock = topic.clock();
        this.recordBytes = cell.recordBytes();
        Worker worker = topic.contestant().queueWorker(topic.name());
        for (int i = 0; i < workers; i++) {
            threads.execute(() -> worker.work(() -> closed, accepted));
        }
        Payload throttled = dueNs -> {
            awaitAccepted(++sent - WAITING_MAX);
            return payload.next(dueNs);
        };
        this.producer = new OneProducer(topic, cell, throttled, SendLoop.UNLIMITED, 0);
        // Kafka assigns partitions with its heartbeats, every 5 s.
        producer.run(JOIN_MS);
        awaitAccepted(sent);
    }

    @Override
    public LoadFigures run(long ms) throws InterruptedException {
        long startNs = clock.monotonicNs();
        long before = accepted.sum();
        LoadFigures produced = producer.run(ms);
        double nsPerRecord = (double) (clock.monotonicNs() - startNs) / Math.max(1, accepted.sum() - before);
        // The workers must be idle during the other side's slice. The remaining records count for the cost.
        // They do not lower the rate, because the last confirmations can wait for an empty fetch.
        awaitAccepted(sent);
        long records = accepted.sum() - before;
        long tookNs = Math.min(clock.monotonicNs() - startNs, Math.round(records * nsPerRecord));
        return new LoadFigures(records, records * recordBytes, tookNs, produced.latencyMs(), new TreeMap<>());
    }

    private void awaitAccepted(long records) {
        long deadlineMs = acceptedBefore < records ? clock.monotonicMs() + Contestant.DELIVERY_TIMEOUT_MS : 0;
        while (acceptedBefore < records) {
            if (clock.monotonicMs() > deadlineMs) {
                throw new UnacknowledgedException(
                        "the workers stopped at " + acceptedBefore + " of " + records + " records");
            }
            LockSupport.parkNanos(PAUSE_NS);
            acceptedBefore = accepted.sum();
        }
    }

    @Override
    public void close() {
        closed = true;
        producer.close();
        threads.shutdown();
        try {
            var unused = threads.awaitTermination(1, TimeUnit.MINUTES);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }
}
