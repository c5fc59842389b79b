package io.lograft.torture.scenario.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.base.TopicPartition;
import io.lograft.client.ConfigTarget;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.LograftClient;
import io.lograft.client.QueueDescription;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.testkit.NotInTimeException;
import io.lograft.torture.queue.QueueHistory;
import io.lograft.torture.queue.QueueLoad;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A queue with key order and a dead-letter topic, its load, and the check of both. Used by one thread. */
public final class CheckedQueue implements AutoCloseable {
    private static final String DEAD = "dead-jobs";
    private static final int PARTITIONS = 6;
    private static final long SETTLE_LIMIT_MS = 120_000;
    private static final long READ_LIMIT_MS = 300_000;

    private final Bench bench;
    private final LograftClient control;
    private final QueueLoad load;

    /** Creates the topics, and starts the load. The caller closes {@code control}. */
    public CheckedQueue(Bench bench, LograftClient control) throws IOException {
        this.bench = bench;
        this.control = control;
        bench.view()
                .createTopic(
                        bench.cluster().node(1),
                        QueueLoad.TOPIC,
                        PARTITIONS,
                        Bench.NODES,
                        Map.of("segment.bytes", "1048576"));
        bench.view()
                .createTopic(
                        bench.cluster().node(1),
                        DEAD,
                        1,
                        Bench.NODES,
                        Map.of("segment.bytes", "1048576", QueueSettings.DEAD_LETTER_CONSENT, "true"));
        control.admin()
                .alterConfig(
                        ConfigTarget.group(QueueLoad.QUEUE),
                        Map.of(
                                QueueSettings.KEY_ORDER,
                                "true",
                                QueueSettings.DEAD_LETTER_TOPIC,
                                DEAD,
                                QueueSettings.DELIVERY_LIMIT,
                                "5",
                                QueueSettings.BACKOFF,
                                "0"),
                        List.of())
                .join();
        this.load = new QueueLoad(bench.cluster().admin(), bench.clock());
    }

    QueueLoad load() {
        return load;
    }

    /** Stops writing, lets the workers empty the queue, and checks what they did. */
    public void finish(Report report) throws Exception {
        load.stopWriting();
        bench.await().until("the queue is empty", SETTLE_LIMIT_MS, () -> {
            QueueDescription queue =
                    control.admin().queues().describe(QueueLoad.QUEUE).join();
            return queue.partitions().stream()
                            .allMatch(each -> each.getWaiting() == 0
                                    && each.getInFlight() + each.getDelayed() + each.getDeadPending() == 0)
                    ? null
                    : queue.partitions().toString();
        });
        load.stopWorking();
        check(report);
    }

    /** Waits until each partition has delivered a record that is written from now on; returns how many ms that took. */
    public long awaitDeliveries() throws NotInTimeException {
        load.watch();
        bench.await()
                .until(
                        "every partition delivers new records",
                        SETTLE_LIMIT_MS,
                        () -> load.resumedMs().size() == PARTITIONS
                                ? null
                                : "only " + load.resumedMs().keySet());
        return Collections.max(load.resumedMs().values());
    }

    /** Waits until workers of both clients have had another decision confirmed. Throws what has ended a worker. */
    public void awaitConfirmations() throws Exception {
        load.checkWorkers();
        long grpc = load.grpcConfirmations();
        long kafka = load.kafkaConfirmations();
        bench.await().until("workers of both clients have a decision confirmed", SETTLE_LIMIT_MS, () -> {
            if (load.grpcConfirmations() == grpc) {
                return "none over gRPC";
            }
            return load.kafkaConfirmations() == kafka ? "none with Kafka's client" : null;
        });
    }

    private void check(Report report) {
        List<QueueHistory.Job> jobs = read(QueueLoad.TOPIC).stream()
                .map(record -> new QueueHistory.Job(
                        new QueueHistory.Place(record.partition().partition(), record.offset()),
                        new String(record.key(), UTF_8)))
                .toList();
        List<QueueHistory.Place> dead = read(DEAD).stream()
                .map(deadLetter -> QueueHistory.named(deadLetter.headers()))
                .toList();
        report.figure("records in the queue", jobs.size());
        report.figure("deliveries", load.history().deliveries());
        report.figure("confirmed accepts and rejects", load.history().confirmations());
        report.figure("confirmed commits of Kafka's share consumers", load.kafkaConfirmations());
        report.figure("dead letters", dead.size());
        if (load.kafkaConfirmations() == 0) {
            report.violated("no share consumer of Kafka's had a commit confirmed");
        }
        load.history()
                .check(jobs, Set.copyOf(dead), true)
                .ifPresent(broken -> report.violated(broken.invariant() + ": " + broken.example()));
    }

    private List<ConsumerRecord> read(String topic) {
        List<ConsumerRecord> records = new ArrayList<>();
        try (Consumer consumer =
                control.consumer(ConsumerConfig.defaults().with(ConsumerConfig.AUTO_OFFSET_RESET, "earliest"))) {
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.partitionsOf(topic));
            consumer.assign(ends.keySet());
            long deadlineMs = bench.nowMs() + READ_LIMIT_MS;
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                if (bench.nowMs() > deadlineMs) {
                    throw new IllegalStateException("topic " + topic + " was not read within " + READ_LIMIT_MS + " ms");
                }
                records.addAll(consumer.poll(Duration.ofMillis(100)));
            }
            long written = ends.values().stream().mapToLong(Long::longValue).sum();
            if (records.size() != written) {
                throw new IllegalStateException(
                        "topic " + topic + " has " + records.size() + " records at " + written + " offsets");
            }
        }
        return records;
    }

    @Override
    public void close() {
        load.close();
    }
}
