package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.cli.load.Latencies;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.Payload;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.NullMarked;

/** Producers that each commit one transaction after the other, on a thread of their own. */
@NullMarked
final class TransactionLoad implements AutoCloseable {
    static final int RECORDS_PER_TRANSACTION = 10;
    private static final int DIGITS = 3;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<TransactionalProducer> producers = new ArrayList<>();
    private final Cell cell;
    private final String topic;
    private final List<byte[]> values;
    private final Clock clock;

    TransactionLoad(Cell cell, String topic, Payload payload, Clock clock) {
        this.cell = cell;
        this.topic = topic;
        this.values = Stream.generate(() -> payload.next(0))
                .limit(RECORDS_PER_TRANSACTION)
                .toList();
        this.clock = clock;
    }

    /** Creates the producers, and commits once with each so that it has its metadata and connections. */
    void connect(Contestant contestant) {
        List<CompletableFuture<TransactionalProducer>> connecting = new ArrayList<>();
        for (int i = 0; i < cell.producers(); i++) {
            String id = "producer-" + i;
            connecting.add(CompletableFuture.supplyAsync(
                    () -> contestant.transactionalProducer(id, cell.settings()), threads));
        }
        connecting.forEach(producer -> producers.add(producer.join()));
        run(0);
    }

    /** Latencies are those of whole transactions. */
    LoadFigures run(long ms) {
        long startNs = clock.monotonicNs();
        long endNs = startNs + TimeUnit.MILLISECONDS.toNanos(ms);
        List<CompletableFuture<Histogram>> running = producers.stream()
                .map(producer -> CompletableFuture.supplyAsync(() -> commitUntil(producer, endNs), threads))
                .toList();
        List<Histogram> results = running.stream().map(CompletableFuture::join).toList();
        long tookNs = clock.monotonicNs() - startNs;
        Histogram latencies = new Histogram(DIGITS);
        results.forEach(latencies::add);
        long records = latencies.getTotalCount() * RECORDS_PER_TRANSACTION;
        return new LoadFigures(records, records * cell.recordBytes(), tookNs, Latencies.of(latencies), new TreeMap<>());
    }

    private Histogram commitUntil(TransactionalProducer producer, long endNs) {
        Histogram latencies = new Histogram(DIGITS);
        do {
            long beginNs = clock.monotonicNs();
            producer.commit(topic, cell.partitions(), values);
            latencies.recordValue(clock.monotonicNs() - beginNs);
        } while (clock.monotonicNs() < endNs);
        return latencies;
    }

    @Override
    public void close() {
        producers.forEach(TransactionalProducer::close);
        threads.shutdownNow();
    }
}
