package io.lograft.compat.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.ConfigTarget;
import io.lograft.client.NewTopic;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import io.lograft.client.QueueDelivery;
import io.lograft.client.QueueDescription;
import io.lograft.client.QueueWorker;
import io.lograft.client.WorkerConfig;
import io.lograft.diagnostics.lag.QueueCauses;
import io.lograft.junit.LograftCluster;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.LeaseRequest;
import io.lograft.proto.v1.QueueServiceGrpc;
import io.lograft.proto.v1.QueueStart;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queues on a node with little memory for connections, and on topics whose records are tiered, compacted or deleted. */
class QueueLimitsTest extends TransactionFixture {
    private static final int POOL_BYTES = 1 << 20;
    private static final String POOL = "lograft_memory_pool_used_bytes{pool=\"%s\"";
    private static final int TIERED_RECORDS = 300;

    @TempDir
    private static Path directory;

    @Override
    LograftCluster newCluster() throws IOException {
        return LograftCluster.start(
                1,
                Map.of(
                        "connection.state.bytes.max",
                        Integer.toString(POOL_BYTES),
                        "remote.storage.url",
                        "file://" + Files.createDirectory(directory.resolve("store")),
                        "remote.upload.interval.ms",
                        "1000"));
    }

    private ProducerRecord record(String value) {
        return new ProducerRecord(topic, value.substring(0, 1).getBytes(UTF_8), value.getBytes(UTF_8)).withPartition(0);
    }

    /** As one batch. */
    private void send(Stream<ProducerRecord> records) {
        try (Producer producer =
                cluster.client().producer(ProducerConfig.of(Map.of("linger.ms", "30000", "batch.size", "900000")))) {
            var sent = records.map(producer::send).toList();
            producer.flush();
            sent.forEach(CompletableFuture::join);
        }
    }

    private void configure(ConfigTarget target, Map<String, String> settings) {
        cluster.admin().alterConfig(target, settings, List.of()).join();
    }

    private QueueWorker worker(String queue) {
        return cluster.client().worker(WorkerConfig.of(queue, topic));
    }

    private static String accept(QueueWorker worker) {
        QueueDelivery delivery = worker.poll(LIMIT).orElseThrow();
        delivery.accept().join();
        return new String(delivery.record().value(), UTF_8);
    }

    private QueueDescription describe(String queue) {
        return cluster.admin().queues().describe(queue).join();
    }

    private void awaitCause(String queue, String name) {
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> assertEquals(
                        List.of(name),
                        QueueCauses.of(describe(queue)).stream()
                                .map(cause -> cause.cause())
                                .toList()));
    }

    private double metric(String prefix) throws IOException {
        try (InputStream page = URI.create("http://" + cluster.httpAddress(1) + "/metrics")
                .toURL()
                .openStream()) {
            return new String(page.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(prefix))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void aRecordThatTheNodeCannotDecodeIsKeptAndReported() {
        List<RecordHeader> headers = Collections.nCopies(100_001, new RecordHeader("h", null));
        send(Stream.of(new ProducerRecord(topic, 0, ProducerRecord.NOW, null, new byte[1], headers), record("b")));
        try (QueueWorker worker = worker(topic)) {
            assertEquals("b", accept(worker));
            awaitCause(topic, "unreadable-records");
            assertEquals(0, describe(topic).partitions().get(0).getDiscarded());
        }
    }

    @Test
    void anAddedPartitionIsReadWhileNewConnectionsAreRefused() throws Exception {
        send(Stream.of(record("a")));
        ManagedChannel channel = ManagedChannelBuilder.forTarget(cluster.bootstrapServers())
                .usePlaintext()
                .build();
        try (QueueWorker worker = worker(topic);
                Producer producer = cluster.client().producer()) {
            assertEquals("a", accept(worker));
            while (metric(POOL.formatted("connections")) < 0.8 * POOL_BYTES) {
                for (int i = 0; i < 10; i++) {
                    var stream = QueueServiceGrpc.newBlockingV2Stub(channel).lease();
                    stream.write(LeaseRequest.newBuilder()
                            .setStart(QueueStart.newBuilder().setQueue(topic))
                            .build());
                    stream.write(LeaseRequest.getDefaultInstance());
                    stream.read(LIMIT.toSeconds(), TimeUnit.SECONDS);
                }
            }
            cluster.admin().addPartitions(topic, 3).join();
            producer.send(record("b").withPartition(2)).join();

            assertEquals("b", accept(worker));
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void delayedRecordsFillTheWindowOnlyWhenThePoolHasNoRoomToParkThem() throws IOException {
        send(IntStream.range(0, 100_000)
                .mapToObj(i -> record("a").withHeader("lograft-delay-ms", "3600000".getBytes(UTF_8))));
        try (QueueWorker worker = worker(topic)) {
            assertEquals(Optional.empty(), worker.poll(Duration.ZERO));
            await().atMost(LIMIT).ignoreExceptions().until(() -> describe(topic).delayed() > 10_000);
            awaitCause(topic, "full-window");
            assertTrue(metric(POOL.formatted("connections")) < 0.75 * POOL_BYTES);
        }
    }

    @Test
    void windowsThatFillOneAfterAnotherKeepToAThirdOfThePool() {
        send(IntStream.range(0, 2_500).mapToObj(i -> record("a")));
        List<QueueWorker> workers = new ArrayList<>();
        long held = 0;
        try {
            for (int i = 0; i < 6; i++) {
                workers.add(cluster.client()
                        .worker(WorkerConfig.of(topic + i, topic).withRecordsMax(2_500)));
                awaitCause(topic + i, "full-window");
                held += describe(topic + i).inFlight();
            }
        } finally {
            workers.forEach(QueueWorker::close);
        }

        assertTrue(held <= POOL_BYTES / 3 / 128 + 32 * workers.size(), held + " records");
    }

    private void sendAndEvict() {
        configure(ConfigTarget.topic(topic), Map.of("remote.storage.enable", "true", "local.retention.ms", "1"));
        send(IntStream.range(0, TIERED_RECORDS).mapToObj(i -> record("a".repeat(1_000))));
        TopicPartition partition = new TopicPartition(topic, 0);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            await().atMost(LIMIT)
                    .until(() -> admin.listOffsets(Map.of(partition, OffsetSpec.earliestLocal()))
                                    .partitionResult(partition)
                                    .get()
                                    .offset()
                            == TIERED_RECORDS);
        }
    }

    @Test
    @Tag("long")
    void aTieredBatchIsNotDownloadedForEachRecord() throws IOException {
        sendAndEvict();
        String downloads = "lograft_remote_requests_total{operation=\"get\"";
        double before = metric(downloads);
        try (QueueWorker worker = worker(topic)) {
            IntStream.range(0, TIERED_RECORDS).forEach(i -> accept(worker));
        }

        assertTrue(metric(downloads) - before < TIERED_RECORDS / 2.0, metric(downloads) - before + " downloads");
    }

    @Test
    @Tag("long")
    void anOutageOfTheStoreHoldsNoMemoryAndItsDeadLettersAreReported() throws IOException {
        String dead = topic + "-dead";
        cluster.admin()
                .createTopic(new NewTopic(dead, 1, 1, Map.of("errors.deadletterqueue.group.enable", "true")))
                .join();
        configure(ConfigTarget.group(topic), Map.of("errors.deadletterqueue.topic.name", dead));
        sendAndEvict();
        List<QueueWorker> workers = new ArrayList<>(List.of(worker(topic)));
        try {
            QueueDelivery held = workers.get(0).poll(LIMIT).orElseThrow();
            // This removes the block from the cache.
            assertEquals(TIERED_RECORDS, read(topic, readCommitted()).size());
            Path away = Files.move(directory.resolve("store"), directory.resolve("away"));
            try {
                IntStream.range(0, 8).forEach(i -> workers.add(worker(topic)));
                held.reject().join();
                awaitCause(topic, "dead-letters-blocked");
                // A read holds its memory for a moment before it waits, so single samples prove nothing.
                await().atMost(LIMIT)
                        .during(Duration.ofSeconds(1))
                        .until(() -> metric(POOL.formatted("responses")) == 0);
            } finally {
                Files.move(away, directory.resolve("store"));
            }
            accept(workers.get(0));
            await().atMost(LIMIT)
                    .until(() -> describe(topic).partitions().get(0).getDeadLettered() == 1);
        } finally {
            workers.forEach(QueueWorker::close);
        }
    }

    @Test
    void compactedRecordsAreSkipped() {
        configure(ConfigTarget.topic(topic), Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "1000"));
        send(Stream.of("a1", "b1", "a2").map(this::record));
        await().atMost(LIMIT).until(() -> read(topic, readCommitted()).equals(List.of("a2", "b1")));
        try (QueueWorker worker = worker(topic)) {
            assertEquals(List.of("b1", "a2"), List.of(accept(worker), accept(worker)));
        }
    }

    @Test
    void aQueueBeginsAtAnAgeAndItsWorkerFailsWhenTheTopicIsDeleted() {
        configure(ConfigTarget.group(topic), Map.of("share.auto.offset.reset", "by_duration:PT1H"));
        long oldMs = System.currentTimeMillis() - TimeUnit.HOURS.toMillis(2);
        send(Stream.of(new ProducerRecord(topic, 0, oldMs, null, new byte[1], List.of()), record("new")));
        try (QueueWorker worker = worker(topic)) {
            assertEquals("new", accept(worker));
            cluster.admin().deleteTopic(topic).join();

            assertEquals(
                    ErrorCode.UNKNOWN_TOPIC,
                    assertThrows(LograftException.class, () -> worker.poll(LIMIT))
                            .code());
        }
    }
}
