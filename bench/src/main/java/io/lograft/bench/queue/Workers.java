package io.lograft.bench.queue;

import io.lograft.client.LograftClient;
import io.lograft.client.QueueWorker;
import io.lograft.client.WorkerConfig;
import io.lograft.testkit.tls.ClientAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Workers that have their own connections, take one record at a time and accept it. The queue has its topic's name. Thread-safe. */
final class Workers {
    private static final Duration POLL = Duration.ofSeconds(1);

    enum Protocol {
        GRPC,
        KAFKA
    }

    /** What was delivered in a period. {@code gapMs} is the longest time for which a partition delivered nothing. */
    record Period(double perSecond, long repeats, int busyWorkers, long gapMs) {}

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> running = new ArrayList<>();
    private final ClientAccess access;
    private final String topic;
    private final long handleMs;
    private final Map<Integer, BitSet> seen = new HashMap<>();
    private final long[] lastNs;
    private final BitSet busy = new BitSet();
    private long deliveries;
    private long repeats;
    private long gapNs;
    private long beganNs = System.nanoTime();
    private volatile boolean stopped;

    Workers(ClientAccess access, String topic, int partitions, long handleMs) {
        this.access = access;
        this.topic = topic;
        this.handleMs = handleMs;
        this.lastNs = new long[partitions];
    }

    void start(Protocol protocol, int count) {
        for (int i = 0; i < count; i++) {
            int index = i;
            Callable<?> work;
            if (protocol == Protocol.GRPC) {
                LograftClient client = access.connect();
                work = () -> work(client, index);
            } else {
                work = () -> workWithKafka(index);
            }
            running.add(threads.submit(work));
        }
    }

    private boolean work(LograftClient client, int index) throws InterruptedException {
        try (client;
                QueueWorker worker = client.worker(WorkerConfig.of(topic, topic))) {
            while (!stopped) {
                var delivery = worker.poll(POLL).orElse(null);
                if (delivery != null) {
                    handle(
                            index,
                            delivery.record().partition().partition(),
                            delivery.record().offset());
                    var unused = delivery.accept();
                }
            }
        }
        return true;
    }

    private boolean workWithKafka(int index) throws InterruptedException {
        try (var consumer = new KafkaShareConsumer<>(
                access.kafka(Map.of("group.id", topic, "max.poll.records", 1, "share.acquire.mode", "record_limit")),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (!stopped) {
                for (var record : consumer.poll(POLL)) {
                    handle(index, record.partition(), record.offset());
                }
            }
        }
        return true;
    }

    private void handle(int worker, int partition, long offset) throws InterruptedException {
        synchronized (this) {
            BitSet offsets = seen.computeIfAbsent(partition, first -> new BitSet());
            repeats += offsets.get(Math.toIntExact(offset)) ? 1 : 0;
            offsets.set(Math.toIntExact(offset));
            deliveries++;
            busy.set(worker);
            noteGap(partition, System.nanoTime());
        }
        TimeUnit.MILLISECONDS.sleep(handleMs);
    }

    private void noteGap(int partition, long nowNs) {
        gapNs = Math.max(gapNs, nowNs - Math.max(beganNs, lastNs[partition]));
        lastNs[partition] = nowNs;
    }

    /** Ends the period that began with the last call. */
    synchronized Period endPeriod() {
        long nowNs = System.nanoTime();
        for (int partition = 0; partition < lastNs.length; partition++) {
            noteGap(partition, nowNs);
        }
        Period period = new Period(
                deliveries * 1e9 / (nowNs - beganNs),
                repeats,
                busy.cardinality(),
                TimeUnit.NANOSECONDS.toMillis(gapNs));
        deliveries = 0;
        repeats = 0;
        gapNs = 0;
        busy.clear();
        beganNs = nowNs;
        return period;
    }

    /** Throws if a worker has failed. */
    void stop() throws InterruptedException, ExecutionException {
        stopped = true;
        threads.shutdown();
        for (Future<?> worker : running) {
            worker.get();
        }
    }
}
