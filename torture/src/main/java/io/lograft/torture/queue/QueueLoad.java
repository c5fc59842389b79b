package io.lograft.torture.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.base.Clock;
import io.lograft.client.LograftClient;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.client.QueueWorker;
import io.lograft.client.WorkerConfig;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.torture.queue.QueueHistory.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A producer, and workers of both clients that accept, release and reject at random. Each runs on a thread of its own. */
public final class QueueLoad implements AutoCloseable {
    public static final String TOPIC = "jobs";
    public static final String QUEUE = "job-workers";
    private static final int WORKERS_EACH = 3;
    private static final int KEYS = 500;
    private static final Duration POLL = Duration.ofMillis(100);

    private final ClientAccess access;
    private final Clock clock;
    private final QueueHistory history = new QueueHistory();
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2 * WORKERS_EACH + 1);
    private final List<Future<?>> workers = new ArrayList<>();
    private final LograftClient client;
    private final Producer producer;
    private final Future<?> writing;
    private final AtomicLong grpcConfirmations = new AtomicLong();
    private final AtomicLong kafkaConfirmations = new AtomicLong();
    /** By partition, when the first record that was written after {@link #sinceMs} reached a worker. */
    private final Map<Integer, Long> resumedMs = new ConcurrentHashMap<>();

    private final Map<Integer, Long> writtenMs = new ConcurrentHashMap<>();

    private volatile long sinceMs = Long.MAX_VALUE;
    private volatile boolean stopped;

    public QueueLoad(ClientAccess access, Clock clock) {
        this.access = access;
        this.clock = clock;
        this.client = access.connect();
        this.producer = client.producer();
        Random keys = new Random(0);
        this.writing = threads.scheduleWithFixedDelay(
                () -> {
                    long sentMs = clock.wallMs();
                    var unused = producer.send(new ProducerRecord(
                                    TOPIC, Integer.toString(keys.nextInt(KEYS)).getBytes(UTF_8), new byte[100]))
                            .thenAccept(
                                    stored -> note(writtenMs, stored.partition().partition(), sentMs));
                },
                0,
                5,
                TimeUnit.MILLISECONDS);
        for (int i = 0; i < WORKERS_EACH; i++) {
            Random own = new Random(i);
            Random kafka = new Random(-1L - i);
            workers.add(threads.submit(() -> work(own)));
            workers.add(threads.submit(() -> workWithKafka(kafka)));
        }
    }

    public QueueHistory history() {
        return history;
    }

    public long grpcConfirmations() {
        return grpcConfirmations.get();
    }

    public long kafkaConfirmations() {
        return kafkaConfirmations.get();
    }

    /** Begins to wait for a record that is written from now on, in every partition. */
    public void watch() {
        sinceMs = clock.wallMs();
        resumedMs.clear();
        writtenMs.clear();
    }

    /** By partition, the time from {@link #watch} until the producer had a later record acknowledged. */
    public Map<Integer, Long> writtenMs() {
        return Map.copyOf(writtenMs);
    }

    /** By partition, the time from {@link #watch} to that record's delivery. */
    public Map<Integer, Long> resumedMs() {
        return Map.copyOf(resumedMs);
    }

    public void stopWriting() {
        writing.cancel(false);
        producer.close();
    }

    /** Throws what has ended a worker so far. */
    public void checkWorkers() throws InterruptedException, ExecutionException {
        for (Future<?> worker : workers) {
            if (worker.isDone()) {
                worker.get();
            }
        }
    }

    /** Throws what has ended a worker. */
    public void stopWorking() throws InterruptedException, ExecutionException, TimeoutException {
        stopped = true;
        for (Future<?> worker : workers) {
            worker.get(1, TimeUnit.MINUTES);
        }
    }

    private void note(Map<Integer, Long> firstMs, int partition, long sentMs) {
        long since = sinceMs;
        if (sentMs > since) {
            firstMs.putIfAbsent(partition, clock.wallMs() - since);
        }
    }

    private Place delivered(int partition, long offset, long timestampMs) {
        note(resumedMs, partition, timestampMs);
        Place place = new Place(partition, offset);
        history.onDelivery(place);
        return place;
    }

    private static AcknowledgeType choose(Random random, Place place) {
        int chance = random.nextInt(100);
        if (chance < 5 || place.offset() % 97 == 0) {
            return AcknowledgeType.RELEASE;
        }
        return chance < 8 ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT;
    }

    private void work(Random random) {
        try (LograftClient own = access.connect();
                QueueWorker worker = own.worker(WorkerConfig.of(QUEUE, TOPIC).withRecordsMax(20))) {
            while (!stopped) {
                worker.poll(POLL).ifPresent(delivery -> {
                    Place place = delivered(
                            delivery.record().partition().partition(),
                            delivery.record().offset(),
                            delivery.record().timestampMs());
                    AcknowledgeType choice = choose(random, place);
                    Runnable onConfirmed = choice == AcknowledgeType.RELEASE
                            ? () -> {}
                            : history.onDecision(place, choice == AcknowledgeType.ACCEPT);
                    var unused = (choice == AcknowledgeType.RELEASE
                                    ? delivery.release()
                                    : choice == AcknowledgeType.ACCEPT ? delivery.accept() : delivery.reject())
                            .thenRun(onConfirmed)
                            .thenRun(grpcConfirmations::incrementAndGet);
                });
            }
        }
    }

    private void workWithKafka(Random random) {
        try (KafkaShareConsumer<byte[], byte[]> consumer = new KafkaShareConsumer<>(
                access.kafka(Map.of("group.id", QUEUE, "share.acknowledgement.mode", "explicit")),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            while (!stopped) {
                Map<Integer, List<Runnable>> decisions = new HashMap<>();
                for (var record : consumer.poll(POLL)) {
                    Place place = delivered(record.partition(), record.offset(), record.timestamp());
                    AcknowledgeType choice = choose(random, place);
                    if (choice != AcknowledgeType.RELEASE) {
                        decisions
                                .computeIfAbsent(record.partition(), first -> new ArrayList<>())
                                .add(history.onDecision(place, choice == AcknowledgeType.ACCEPT));
                    }
                    consumer.acknowledge(record, choice);
                }
                consumer.commitSync(Duration.ofSeconds(10)).forEach((partition, failure) -> {
                    if (failure.isEmpty()) {
                        decisions.getOrDefault(partition.partition(), List.of()).forEach(Runnable::run);
                        kafkaConfirmations.incrementAndGet();
                    }
                });
            }
        }
    }

    @Override
    public void close() {
        stopped = true;
        threads.shutdown();
        client.close();
    }
}
