package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.cli.load.Latencies;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.LoadProducer;
import io.lograft.cli.load.Payload;
import io.lograft.cli.load.SendLoop;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Producers that each have a sending thread and connections of their own, like separate applications. */
@NullMarked
final class ManyProducers implements Workload {
    /** Unacknowledged records per producer. Without a bound, a saturated cluster would get only full batches. */
    static final int WINDOW = 2_000;

    private static final int DIGITS = 3;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final List<LoadProducer> producers;
    private final byte[] value;
    private final double perSecond;
    private final Clock clock;

    /** The rate is that of all producers together, or {@link SendLoop#UNLIMITED}. */
    ManyProducers(Topic topic, Cell cell, Payload payload, double perSecond) {
        this.producers = Stream.generate(() -> topic.contestant().producer(topic.name(), cell.settings()))
                .limit(cell.producers())
                .toList();
        this.value = payload.next(0);
        this.perSecond = perSecond;
        this.clock = topic.clock();
    }

    @Override
    public LoadFigures run(long ms) {
        long startNs = clock.monotonicNs();
        long endNs = startNs + TimeUnit.MILLISECONDS.toNanos(ms);
        List<CompletableFuture<Histogram>> running = IntStream.range(0, producers.size())
                .mapToObj(index -> CompletableFuture.supplyAsync(() -> send(index, startNs, endNs), threads))
                .toList();
        Histogram latencies = new Histogram(DIGITS);
        running.forEach(producer -> latencies.add(producer.join()));
        long tookNs = clock.monotonicNs() - startNs;
        if (failure.get() != null) {
            throw new UnacknowledgedException("records were not acknowledged; the first: " + failure.get());
        }
        long records = latencies.getTotalCount();
        return new LoadFigures(records, records * value.length, tookNs, Latencies.of(latencies), new TreeMap<>());
    }

    private Histogram send(int index, long startNs, long endNs) {
        LoadProducer producer = producers.get(index);
        Histogram latencies = new Histogram(DIGITS);
        Semaphore window = new Semaphore(WINDOW);
        for (long record = index; ; record += producers.size()) {
            window.acquireUninterruptibly();
            long dueNs =
                    perSecond == SendLoop.UNLIMITED ? clock.monotonicNs() : startNs + (long) (record / perSecond * 1e9);
            if (dueNs >= endNs) {
                producer.flush();
                return latencies;
            }
            while (clock.monotonicNs() < dueNs) {
                LockSupport.parkNanos(dueNs - clock.monotonicNs());
            }
            producer.send(value, new LoadProducer.Callback() {
                @Override
                public void acknowledged(int partition) {
                    latencies.recordValue(clock.monotonicNs() - dueNs);
                    window.release();
                }

                @Override
                public void failed(Throwable why) {
                    failure.compareAndSet(null, why);
                    window.release();
                }
            });
        }
    }

    @Override
    public void close() {
        CompletableFuture.allOf(producers.stream()
                        .map(producer -> CompletableFuture.runAsync(producer::close, threads))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
        threads.shutdownNow();
    }
}
