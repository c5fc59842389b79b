package io.lograft.compat.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.client.ConfigTarget;
import io.lograft.client.LograftClient;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import io.lograft.client.QueueDelivery;
import io.lograft.client.QueueWorker;
import io.lograft.client.WorkerConfig;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.AcknowledgementResult;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.Header;
import io.lograft.proto.v1.LeaseDecisions;
import io.lograft.proto.v1.LeaseFetch;
import io.lograft.proto.v1.LeasePartitions;
import io.lograft.proto.v1.LeaseRange;
import io.lograft.proto.v1.LeaseRequest;
import io.lograft.proto.v1.LeaseResult;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.QueueAcknowledgement;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.proto.v1.QueueRecord;
import io.lograft.proto.v1.QueueServiceGrpc;
import io.lograft.proto.v1.QueueStart;
import io.lograft.proto.v1.QuotaEntity;
import io.lograft.proto.v1.ReceiveRequest;
import io.lograft.proto.v1.ReceiveResponse;
import io.lograft.proto.v1.SubscribeGroup;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeStart;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Queues as applications use them, with Lograft's worker and Kafka's share consumer. */
@NullMarked
class QueuesTest extends QueueFixture {
    private static ErrorCode refusal(CompletableFuture<?> result) {
        return ((LograftException)
                        assertThrows(CompletionException.class, result::join).getCause())
                .code();
    }

    private KafkaShareConsumer<String, String> shareConsumer(String mode) {
        return shareConsumer(Map.of("share.acknowledgement.mode", mode));
    }

    @Test
    void moreWorkersThanPartitionsOfBothKindsGetEachRecordOnce() throws Exception {
        Queue<String> handled = new ConcurrentLinkedQueue<>();
        Set<String> busy = ConcurrentHashMap.newKeySet();
        AtomicBoolean over = new AtomicBoolean();
        ExecutorService threads = Executors.newCachedThreadPool();
        List<QueueWorker> workers = List.of(worker(1), worker(5), worker(50));
        List<Future<?>> running = new ArrayList<>();
        for (int i = 0; i < workers.size(); i++) {
            int index = i;
            running.add(threads.submit(() -> workers.get(index).run(delivery -> {
                handled.add(new String(delivery.record().value(), UTF_8));
                busy.add("worker " + index);
            })));
            running.add(threads.submit(() -> {
                try (var consumer = shareConsumer("implicit")) {
                    while (!over.get()) {
                        consumer.poll(Duration.ofMillis(100)).forEach(record -> {
                            handled.add(record.value());
                            busy.add("consumer " + index);
                        });
                    }
                }
            }));
        }
        List<String> sent = new ArrayList<>();
        try {
            await().atMost(LIMIT).pollInSameThread().until(() -> {
                List<String> more = IntStream.range(sent.size(), sent.size() + 20)
                        .mapToObj(Integer::toString)
                        .toList();
                send(more.stream().map(value -> record(value).withPartition(value.hashCode() & 1)));
                sent.addAll(more);
                return busy.size() == 6;
            });
            awaitCounts(0, 0, 0, 0);
        } finally {
            over.set(true);
            workers.forEach(QueueWorker::close);
            threads.shutdown();
        }
        for (Future<?> each : running) {
            each.get();
        }
        assertEquals(sent.stream().sorted().toList(), handled.stream().sorted().toList());
    }

    @Test
    void theClustersDeliveryLimitAppliesUnlessTheQueueHasItsOwn() {
        String key = "group.share.delivery.count.limit";
        cluster.admin()
                .alterConfig(ConfigTarget.cluster(), Map.of(key, "1"), List.of())
                .join();
        configure("share.delivery.count.limit=3", "share.retry.backoff.ms=0");
        // Its leader has seen both settings, since it is created after them.
        String jobs = cluster.createTopic(topic + "-jobs", 1).name();
        send(Stream.of("a", "b").map(value -> new ProducerRecord(jobs, value.getBytes(UTF_8))));
        try (QueueWorker inheriting = cluster.client().worker(WorkerConfig.of(jobs, jobs));
                QueueWorker own = cluster.client().worker(WorkerConfig.of(topic, jobs))) {
            next(inheriting, "a", 1).release().join();
            next(inheriting, "b", 1).accept().join();
            next(own, "a", 1).release().join();
            next(own, "a", 2).accept().join();
        } finally {
            cluster.admin()
                    .alterConfig(ConfigTarget.cluster(), Map.of(), List.of(key))
                    .join();
        }
    }

    @Test
    void aFetchWaitsForItsMinimumAndLocksNothingMeanwhile() {
        send("a", "b");
        try (var patient = shareConsumer(Map.of("fetch.min.bytes", "10000", "fetch.max.wait.ms", "25000"))) {
            await().atMost(LIMIT)
                    .pollInSameThread()
                    .ignoreException(CompletionException.class)
                    .until(() -> {
                        assertEquals(0, patient.poll(Duration.ofMillis(100)).count());
                        return !cluster.admin()
                                .queues()
                                .describe(topic)
                                .join()
                                .partitions()
                                .isEmpty();
                    });
            try (QueueWorker worker = worker(1)) {
                next(worker, "a", 1).accept().join();
            }
            send("c".repeat(10_000));
            assertEquals(2, patient.poll(Duration.ofSeconds(15)).count());
            // Closing waits for the fetch at each leader.
            send(Stream.of(0, 1).map(record("d".repeat(10_000))::withPartition));
        }
    }

    @Test
    void quotasPauseWorkersOfBothKinds() throws IOException {
        for (String id : List.of("grpc", "kafka")) {
            cluster.admin()
                    .security()
                    .alterQuota(AlterQuotaRequest.newBuilder()
                            .setEntity(QuotaEntity.newBuilder().setClientId(topic + id))
                            .putSet("consumer_byte_rate", 10_000)
                            .build())
                    .join();
        }
        try (LograftClient limited = LograftClient.builder()
                        .bootstrapServers(cluster.bootstrapServers())
                        .clientId(topic + "grpc")
                        .connect(LIMIT);
                QueueWorker worker = limited.worker(WorkerConfig.of(topic, topic))) {
            awaitPause(() -> worker.poll(Duration.ofMillis(100))
                    .ifPresent(delivery -> delivery.accept().join()));
        }
        try (var consumer = shareConsumer(Map.of("client.id", topic + "kafka"))) {
            awaitPause(() -> consumer.poll(Duration.ofMillis(100)));
        }
    }

    /** A client under a quota, and a topic with the values, whose leader has seen the quota because it is created later. */
    private void underQuota(
            String quota, double limit, Stream<String> values, int recordsMax, Consumer<QueueWorker> work) {
        cluster.admin()
                .security()
                .alterQuota(AlterQuotaRequest.newBuilder()
                        .setEntity(QuotaEntity.newBuilder().setClientId(topic))
                        .putSet(quota, limit)
                        .build())
                .join();
        String jobs = cluster.createTopic(topic + "-jobs", 1).name();
        try (Producer producer =
                cluster.client().producer(ProducerConfig.of(Map.of("linger.ms", "1000", "batch.size", "400000")))) {
            for (String value : values.toList()) {
                var unused = producer.send(new ProducerRecord(jobs, value.getBytes(UTF_8)));
            }
        }
        try (LograftClient limited = LograftClient.builder()
                        .bootstrapServers(cluster.bootstrapServers())
                        .clientId(topic)
                        .connect(LIMIT);
                QueueWorker worker = limited.worker(WorkerConfig.of(topic, jobs).withRecordsMax(recordsMax))) {
            work.accept(worker);
        }
    }

    @Test
    void aWorkerOverItsQuotaGetsNothingButKeepsItsLocks() {
        configure("share.record.lock.duration.ms=6000");
        String large = "a".repeat(500_000);
        underQuota("consumer_byte_rate", 1_000, Stream.of(large, "b"), 2, worker -> {
            QueueDelivery held = next(worker, large, 1);
            assertEquals(Optional.empty(), worker.poll(Duration.ofSeconds(7)));
            held.accept().join();
        });
    }

    /** The whole batch would use up five minutes of the quota. */
    @Test
    void theQuotaCountsTheDeliveredRecordsAndNotTheirBatch() {
        underQuota("consumer_byte_rate", 1_000, Stream.of("a", "b", "c".repeat(300_000)), 1, worker -> {
            next(worker, "a", 1).accept().join();
            next(worker, "b", 1).accept().join();
        });
    }

    @Test
    void aRequestQuotaRefusesNoAcknowledgement() {
        underQuota("request_rate", 3, Stream.generate(() -> "a").limit(200), 1_000, worker -> {
            for (int i = 0; i < 200; i++) {
                next(worker, "a", 1).accept().join();
            }
        });
    }

    private void awaitPause(Runnable work) throws IOException {
        double before = quotaDelaySeconds();
        await().atMost(LIMIT).pollInSameThread().until(() -> {
            send("a".repeat(5_000));
            work.run();
            return quotaDelaySeconds() > before;
        });
    }

    private double quotaDelaySeconds() throws IOException {
        double seconds = 0;
        for (int id = 1; id <= cluster.brokers(); id++) {
            try (InputStream page = URI.create("http://" + cluster.httpAddress(id) + "/metrics")
                    .toURL()
                    .openStream()) {
                seconds += new String(page.readAllBytes(), UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("lograft_quota_delay_seconds_total "))
                        .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
                        .sum();
            }
        }
        return seconds;
    }

    @Test
    void aKeyWaitsForItsPredecessorThroughABackoff() {
        configure("share.key.order.enable=true", "share.retry.backoff.ms=3600000");
        send("a1", "a2", "b1", "b2");
        try (QueueWorker worker = worker(10)) {
            next(worker, "a1", 1).release().join();
            next(worker, "b1", 1).accept().join();
            next(worker, "b2", 1).accept().join();
            awaitCounts(1, 0, 1, 0);
        }
    }

    @Test
    void withKeyOrderKafkasConsumerIsNotSentTheWholeBatchForEachRecord() {
        configure("share.key.order.enable=true");
        List<String> sent = IntStream.range(0, 20)
                .mapToObj(i -> "a" + i + "x".repeat(2_000))
                .toList();
        try (Producer producer = cluster.client().producer(ProducerConfig.of(Map.of("linger.ms", "1000")))) {
            var results =
                    sent.stream().map(value -> producer.send(record(value))).toList();
            producer.flush();
            results.forEach(CompletableFuture::join);
        }
        try (var consumer = shareConsumer(Map.of())) {
            List<String> received = new ArrayList<>();
            await().atMost(LIMIT)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(record -> received.add(record.value()));
                        return received.size() >= sent.size();
                    });
            assertEquals(sent, received);
            double bytes = consumer.metrics().entrySet().stream()
                    .filter(metric -> metric.getKey().name().equals("incoming-byte-total")
                            && metric.getKey().tags().size() == 1)
                    .mapToDouble(metric -> (Double) metric.getValue().metricValue())
                    .sum();
            assertTrue(bytes > 40_000 && bytes < 120_000, bytes + " bytes were received for 40,000");
        }
    }

    @Test
    void aBatchThatGetsNoRoomIsSplit() {
        configure("share.partition.max.record.locks=100");
        for (int first = 0; first < 120; first += 40) {
            try (Producer producer = cluster.client().producer(ProducerConfig.of(Map.of("linger.ms", "1000")))) {
                var sent = IntStream.range(first, first + 40)
                        .mapToObj(i -> producer.send(record("a" + i)))
                        .toList();
                producer.flush();
                sent.forEach(CompletableFuture::join);
            }
        }
        try (QueueWorker worker = worker(200)) {
            List<QueueDelivery> held = IntStream.range(0, 100)
                    .mapToObj(i -> next(worker, "a" + i, 1))
                    .toList();
            awaitCounts(20, 100, 0, 0);
            held.stream().map(QueueDelivery::accept).toList().forEach(CompletableFuture::join);
            IntStream.range(100, 120).forEach(i -> next(worker, "a" + i, 1));
        }
    }

    @Test
    void aStubThatStopsGetsItsResultsAndLeavesTheRest() throws Exception {
        send("a", "b");
        ManagedChannel channel = channelTo(1);
        try {
            var stream = QueueServiceGrpc.newBlockingV2Stub(channel).receive();
            stream.write(ReceiveRequest.newBuilder()
                    .setStart(QueueStart.newBuilder().setQueue(topic).setTopic(topic))
                    .setCredit(1)
                    .build());
            assertEquals(
                    0,
                    stream.read(LIMIT.toSeconds(), TimeUnit.SECONDS)
                            .getRecords(0)
                            .getOffset());
            stream.write(ReceiveRequest.newBuilder().setStop(true).setCredit(5).build());
            assertEquals(
                    ReceiveResponse.newBuilder().setStopped(true).build(),
                    stream.read(LIMIT.toSeconds(), TimeUnit.SECONDS));
            QueueAcknowledgement accept = QueueAcknowledgement.newBuilder()
                    .setOutcome(QueueOutcome.QUEUE_OUTCOME_ACCEPT)
                    .build();
            stream.write(ReceiveRequest.newBuilder().addAcknowledgements(accept).build());
            stream.halfClose();
            assertEquals(
                    List.of(AcknowledgementResult.newBuilder()
                            .setAcknowledgement(accept)
                            .build()),
                    stream.read(LIMIT.toSeconds(), TimeUnit.SECONDS).getResultsList());
            assertNull(stream.read(LIMIT.toSeconds(), TimeUnit.SECONDS));
        } finally {
            channel.shutdownNow();
        }
        awaitCounts(1, 0, 0, 0);
    }

    @Test
    void oversizedNamesAreRefusedBeforeAStreamHoldsThem() throws Exception {
        String name = "c".repeat(100_000);
        ManagedChannel channel = channelTo(1);
        try {
            var worker = QueueServiceGrpc.newBlockingV2Stub(channel).receive();
            worker.write(ReceiveRequest.newBuilder()
                    .setStart(QueueStart.newBuilder()
                            .setQueue(topic)
                            .setTopic(topic)
                            .setClientId(name))
                    .build());
            var member = MessagingServiceGrpc.newBlockingV2Stub(channel).subscribe();
            member.write(SubscribeRequest.newBuilder()
                    .setStart(SubscribeStart.newBuilder()
                            .setTopic(topic)
                            .setGroup(SubscribeGroup.newBuilder().setName(topic).setClientId(name)))
                    .build());
            for (var stream : List.of(worker, member)) {
                String refusal = assertThrows(
                                StatusException.class, () -> stream.read(LIMIT.toSeconds(), TimeUnit.SECONDS))
                        .getMessage();
                assertTrue(refusal.contains("bytes; allowed: 4096"), refusal);
            }
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void delayedRecordsAreOvertakenAndBadDelaysRefused() {
        send(Stream.of(
                record("late").withHeader("lograft-delay-ms", "3600000".getBytes(UTF_8)),
                record("soon").withHeader("lograft-delay-ms", "300".getBytes(UTF_8))));
        try (QueueWorker worker = worker(1);
                Producer producer = cluster.client().producer()) {
            next(worker, "soon", 1).accept().join();
            awaitCounts(0, 0, 1, 0);
            for (String bad : List.of("1s", "-1", "604800000")) {
                assertEquals(
                        ErrorCode.INVALID_BATCH,
                        refusal(producer.send(record("x").withHeader("lograft-delay-ms", bad.getBytes(UTF_8)))));
            }
        }
    }

    @Test
    void locksAreRenewedUntilHoldMax() {
        configure("share.record.lock.duration.ms=1000");
        send("a");
        try (QueueWorker stuck =
                cluster.client().worker(WorkerConfig.of(topic, topic).withHoldMax(Duration.ZERO))) {
            QueueDelivery stale = next(stuck, "a", 1);
            try (QueueWorker slow = worker(1)) {
                QueueDelivery held = next(slow, "a", 1);
                assertEquals(ErrorCode.RECORD_LOCKED, refusal(stale.reject()));
                assertEquals(Optional.empty(), stuck.poll(Duration.ofSeconds(3)));
                held.accept().join();
                assertEquals(ErrorCode.INVALID_REQUEST, refusal(held.release()));
            }
        }
        awaitCounts(0, 0, 0, 0);
    }

    @Test
    void withoutRenewalsARecordThatWaitsInAWorkerLosesNoAttempt() {
        configure(
                "share.record.lock.duration.ms=9000",
                "share.renew.acknowledge.enable=false",
                "share.delivery.count.limit=1");
        send("a", "b");
        try (QueueWorker worker = worker(4)) {
            next(worker, "a", 1).accept().join();
            // The record also waits for a moment if the worker takes it again at once.
            await().during(Duration.ofSeconds(5))
                    .atMost(LIMIT)
                    .until(() -> cluster.admin().queues().describe(topic).join().waiting() == 1);
            next(worker, "b", 1);
        }
    }

    @Test
    void neitherAClosingWorkerNorAStoppingNodeCostsAnAttempt() {
        configure("share.delivery.count.limit=1");
        send("a", "b", "c");
        QueueWorker closing = worker(2);
        next(closing, "a", 1).accept().thenRun(closing::close).join();
        awaitCounts(2, 0, 0, 0);
        try (QueueWorker worker = worker(1)) {
            next(worker, "b", 1);
            for (int id = 1; id <= cluster.brokers(); id++) {
                cluster.stopBroker(id);
                cluster.startBroker(id);
            }
            // A delivery from between two restarts has lost its lock.
            await().atMost(LIMIT)
                    .pollInSameThread()
                    .until(() -> next(worker, "b", 1)
                            .accept()
                            .handle((confirmed, failed) ->
                                    failed == null || ((LograftException) failed).code() != ErrorCode.LOCK_LOST)
                            .join());
        }
        awaitCounts(1, 0, 0, 0);
    }

    @Test
    void theShutdownOfAStubsNodeCostsNoAttempt() throws Exception {
        configure("share.delivery.count.limit=1");
        send("a", "b");
        int other = leaderOfFirst() % cluster.brokers() + 1;
        // The first end is a crash, which makes the record a suspect. Only a suspect can lose an attempt.
        for (boolean crashes : List.of(true, false)) {
            ManagedChannel channel = channelTo(other);
            try {
                assertEquals(
                        0,
                        receive(channel, 1)
                                .read(LIMIT.toSeconds(), TimeUnit.SECONDS)
                                .getRecords(0)
                                .getOffset());
                if (crashes) {
                    awaitCounts(1, 1, 0, 0);
                } else {
                    cluster.stopBroker(other);
                    cluster.startBroker(other);
                }
            } finally {
                channel.shutdownNow();
            }
            awaitCounts(2, 0, 0, 0);
        }
    }

    @Test
    void aSilentStubGetsNoMoreRecordsUntilItsNextRequest() throws Exception {
        configure("share.delivery.count.limit=1", "share.record.lock.duration.ms=1000");
        send("a");
        ManagedChannel channel = channelTo(leaderOfFirst());
        try {
            var stream = receive(channel, 10);
            assertEquals(1, stream.read(LIMIT.toSeconds(), TimeUnit.SECONDS).getRecordsCount());
            assertThrows(TimeoutException.class, () -> stream.read(3, TimeUnit.SECONDS));
            awaitCounts(1, 0, 0, 0);

            stream.write(ReceiveRequest.newBuilder().setCredit(1).build());
            assertEquals(1, stream.read(LIMIT.toSeconds(), TimeUnit.SECONDS).getRecordsCount());
            StatusException ended =
                    assertThrows(StatusException.class, () -> stream.read(LIMIT.toSeconds(), TimeUnit.SECONDS));
            assertTrue(ended.getMessage().contains("has sent nothing"), ended.getMessage());
        } finally {
            channel.shutdownNow();
        }
    }

    private BlockingClientCall<ReceiveRequest, ReceiveResponse> receive(ManagedChannel channel, int credit)
            throws Exception {
        var stream = QueueServiceGrpc.newBlockingV2Stub(channel).receive();
        stream.write(ReceiveRequest.newBuilder()
                .setStart(QueueStart.newBuilder().setQueue(topic).setTopic(topic))
                .setCredit(credit)
                .build());
        return stream;
    }

    @Test
    void aLeaderAnswersEachDecisionAndRefusesAnEmptyRange() throws Exception {
        send("a", "b");
        ManagedChannel channel = channelTo(leaderOfFirst());
        try {
            var stream = QueueServiceGrpc.newBlockingV2Stub(channel).lease();
            try (QueueWorker worker = worker(1)) {
                next(worker, "a", 1).giveBack().join();
            }
            awaitCounts(2, 0, 0, 0);
            stream.write(LeaseRequest.newBuilder()
                    .setStart(QueueStart.newBuilder().setQueue(topic))
                    .setPartitions(LeasePartitions.newBuilder()
                            .setTopicId(ByteString.copyFrom(cluster.admin()
                                    .describeTopic(topic)
                                    .join()
                                    .id()
                                    .toBytes()))
                            .addPartitions(0))
                    .setFetch(LeaseFetch.newBuilder().setRecordsMax(1).setWait(true))
                    .build());
            assertEquals(1, stream.read(LIMIT.toSeconds(), TimeUnit.SECONDS).getBatchesCount());
            LeaseDecisions.Builder decisions = LeaseDecisions.newBuilder()
                    .setId(7)
                    .addRanges(accepted(0, 2))
                    .addRanges(accepted(0, 1))
                    .addRanges(accepted(99, 9_000));
            stream.write(LeaseRequest.newBuilder().addDecisions(decisions).build());
            LeaseResult result =
                    stream.read(LIMIT.toSeconds(), TimeUnit.SECONDS).getResults(0);
            assertEquals(7, result.getId());
            assertEquals(
                    List.of("1+1 LOCK_LOST", "2+1 RECORD_FINISHED", "3+9000 INVALID_REQUEST"),
                    result.getFailuresList().stream()
                            .map(failure -> failure.getIndex() + "+" + failure.getLength() + " "
                                    + ErrorCode.of(failure.getError().getCodeValue()))
                            .toList());

            stream.write(LeaseRequest.newBuilder()
                    .addDecisions(decisions.addRanges(accepted(1, 0)))
                    .build());
            String refusal = assertThrows(StatusException.class, () -> stream.read(LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .getMessage();
            assertTrue(refusal.contains("0 records from offset 1"), refusal);
        } finally {
            channel.shutdownNow();
        }
        awaitCounts(1, 0, 0, 0);
    }

    private static LeaseRange.Builder accepted(long offset, int length) {
        return LeaseRange.newBuilder()
                .setOffset(offset)
                .setLength(length)
                .setDeliveryCount(1)
                .setOutcome(QueueOutcome.QUEUE_OUTCOME_ACCEPT);
    }

    @Test
    void aStubGetsEachRecordsContentAndDeliveryCountFromOneBatch() throws Exception {
        configure("share.retry.backoff.ms=0");
        byte[] empty = new byte[0];
        try (Producer producer = cluster.client().producer(ProducerConfig.of(Map.of("linger.ms", "1000")))) {
            Stream.of(
                            new ProducerRecord(topic, 0, 11, empty, null, List.of(new RecordHeader("h", null))),
                            new ProducerRecord(topic, 0, 12, null, empty, List.of(new RecordHeader("i", empty))))
                    .map(producer::send)
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        try (QueueWorker worker = worker(2)) {
            QueueDelivery first = worker.poll(LIMIT).orElseThrow();
            QueueDelivery second = worker.poll(LIMIT).orElseThrow();
            assertEquals(
                    List.of(11L, 12L),
                    List.of(first.record().timestampMs(), second.record().timestampMs()));
            CompletableFuture.allOf(first.release(), second.giveBack()).join();
        }
        awaitCounts(2, 0, 0, 0);
        ManagedChannel channel = channelTo(1);
        try {
            var stream = QueueServiceGrpc.newBlockingV2Stub(channel).receive();
            stream.write(ReceiveRequest.newBuilder()
                    .setStart(QueueStart.newBuilder().setQueue(topic).setTopic(topic))
                    .setCredit(100)
                    .build());
            QueueRecord.Builder common = QueueRecord.newBuilder().setLockMs(30_000);
            assertEquals(
                    List.of(
                            common.clone()
                                    .setDeliveryCount(2)
                                    .setTimestampMs(11)
                                    .setKey(ByteString.EMPTY)
                                    .addHeaders(Header.newBuilder().setName("h"))
                                    .build(),
                            common.setOffset(1)
                                    .setDeliveryCount(1)
                                    .setTimestampMs(12)
                                    .setValue(ByteString.EMPTY)
                                    .addHeaders(Header.newBuilder().setName("i").setValue(ByteString.EMPTY))
                                    .build()),
                    stream.read(LIMIT.toSeconds(), TimeUnit.SECONDS).getRecordsList());
        } finally {
            channel.shutdownNow();
        }
    }

    private int leaderOfFirst() {
        return cluster.admin().describeTopic(topic).join().partitions().get(0).leader();
    }

    @Test
    void kafkasConsumerReleasesAndRejects() {
        send("a");
        try (var consumer = shareConsumer("explicit")) {
            for (AcknowledgeType decision : List.of(AcknowledgeType.RELEASE, AcknowledgeType.REJECT)) {
                var received = consumer.poll(LIMIT).iterator().next();
                assertEquals(
                        Optional.of((short) (decision == AcknowledgeType.RELEASE ? 1 : 2)), received.deliveryCount());
                consumer.acknowledge(received, decision);
                assertEquals(
                        List.of(Optional.empty()),
                        List.copyOf(consumer.commitSync().values()));
            }
            send("b");
            assertEquals("b", consumer.poll(LIMIT).iterator().next().value());
        }
    }

    @Test
    void kafkasAdminClientGetsTheLeaderEpochOfTheStoredState() throws Exception {
        int leader = leaderOfFirst();
        cluster.stopBroker(leader);
        cluster.startBroker(leader);
        send("a");
        try (QueueWorker worker = worker(1);
                var admin = org.apache.kafka.clients.admin.Admin.create(
                        Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            next(worker, "a", 1);
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertEquals(
                            Optional.of(cluster.admin()
                                    .describeTopic(topic)
                                    .join()
                                    .partitions()
                                    .get(0)
                                    .leaderEpoch()),
                            admin.listShareGroupOffsets(Map.of(topic, new ListShareGroupOffsetsSpec()))
                                    .partitionsToOffsetInfo(topic)
                                    .get()
                                    .get(new org.apache.kafka.common.TopicPartition(topic, 0))
                                    .leaderEpoch()));
        }
    }

    @Test
    void aFetchWithAcknowledgementsIsServedAfterWaitingWorkers() {
        configure("share.retry.backoff.ms=0");
        send("a", "b");
        try (var consumer = shareConsumer("explicit")) {
            var received = consumer.poll(LIMIT);
            assertEquals(2, received.count());
            try (QueueWorker waiting = worker(1)) {
                send("c");
                next(waiting, "c", 1).accept().join();
                awaitCounts(0, 2, 0, 0);
                received.forEach(record -> consumer.acknowledge(record, AcknowledgeType.RELEASE));
                assertEquals("b", consumer.poll(LIMIT).iterator().next().value());
                next(waiting, "a", 2);
            }
        }
    }

    @Test
    void readCommittedSkipsAbortedRecords() {
        try (Producer producer = cluster.client().producer(ProducerConfig.of(Map.of("transactional.id", topic)));
                var consumer = shareConsumer("explicit")) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(record("aborted")).join();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(record("committed")).join();
            producer.commitTransaction();
            var received = consumer.poll(LIMIT).iterator().next();
            assertEquals("committed", received.value());
            consumer.acknowledge(received, AcknowledgeType.RENEW);
            assertEquals(
                    List.of(Optional.empty()), List.copyOf(consumer.commitSync().values()));
            consumer.acknowledge(consumer.poll(LIMIT).iterator().next());
            assertEquals(
                    List.of(Optional.empty()), List.copyOf(consumer.commitSync().values()));
            awaitCounts(0, 0, 0, 0);
        }
    }

    @Test
    void aQueueIsResetAndDeletedOnlyWithoutWorkers() {
        send("a", "b", "c");
        Map<TopicPartition, OffsetAndMetadata> start = Map.of(first, new OffsetAndMetadata(0));
        try (QueueWorker worker = worker(3)) {
            next(worker, "a", 1).accept().join();
            assertEquals(
                    ErrorCode.GROUP_NOT_EMPTY, refusal(cluster.admin().queues().reset(topic, start)));
            assertEquals(ErrorCode.GROUP_NOT_EMPTY, refusal(cluster.admin().deleteGroup(topic)));
        }
        try (QueueWorker worker = worker(1)) {
            next(worker, "b", 1).accept().join();
        }
        await().atMost(LIMIT)
                .until(() ->
                        cluster.admin().describeGroup(topic).join().members().isEmpty());
        cluster.admin().queues().reset(topic, start).join();
        try (QueueWorker worker = worker(1)) {
            next(worker, "a", 1).accept().join();
        }
        await().atMost(LIMIT)
                .until(() ->
                        cluster.admin().describeGroup(topic).join().members().isEmpty());
        cluster.admin().deleteGroup(topic).join();
        assertEquals(ErrorCode.UNKNOWN_GROUP, refusal(cluster.admin().queues().describe(topic)));
    }

    @Test
    void aWorkerFailsOnAnUnknownTopicAndOnAConsumerGroup() {
        cluster.admin()
                .alterGroupOffsets(topic, Map.of(first, new OffsetAndMetadata(0)))
                .join();
        try (QueueWorker lost = cluster.client().worker(WorkerConfig.of("q", "absent"));
                QueueWorker misplaced = worker(1)) {
            assertEquals(
                    ErrorCode.UNKNOWN_TOPIC,
                    assertThrows(LograftException.class, () -> lost.poll(LIMIT)).code());
            assertEquals(
                    ErrorCode.INVALID_REQUEST,
                    assertThrows(LograftException.class, () -> misplaced.poll(LIMIT))
                            .code());
        }
    }
}
