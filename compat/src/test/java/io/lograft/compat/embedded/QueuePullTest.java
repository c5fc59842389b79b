package io.lograft.compat.embedded;

import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_ACCEPT;
import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_REJECT;
import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_RELEASE;
import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_RENEW;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.NewTopic;
import io.lograft.client.QueueDelivery;
import io.lograft.client.QueueWorker;
import io.lograft.client.WorkerConfig;
import io.lograft.proto.v1.AcknowledgeRequest;
import io.lograft.proto.v1.AcknowledgementResult;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.PullRequest;
import io.lograft.proto.v1.QueueAcknowledgement;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.proto.v1.QueueServiceGrpc;
import io.lograft.proto.v1.QuotaEntity;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Unary calls, and releases with a delay or a reason. */
final class QueuePullTest extends QueueFixture {
    private final List<ManagedChannel> channels = new ArrayList<>();

    @AfterEach
    void closeChannels() {
        channels.forEach(ManagedChannel::shutdownNow);
        channels.clear();
    }

    private QueueServiceGrpc.QueueServiceBlockingStub stub(int broker) {
        ManagedChannel channel = channelTo(broker);
        channels.add(channel);
        return QueueServiceGrpc.newBlockingStub(channel).withDeadlineAfter(LIMIT);
    }

    private PullRequest.Builder pull() {
        return PullRequest.newBuilder().setQueue(topic).setTopic(topic).setWaitMs(20_000);
    }

    private AcknowledgeRequest decisions(QueueAcknowledgement.Builder... decisions) {
        AcknowledgeRequest.Builder request =
                AcknowledgeRequest.newBuilder().setQueue(topic).setTopic(topic);
        Stream.of(decisions).forEach(request::addAcknowledgements);
        return request.build();
    }

    private static QueueAcknowledgement.Builder decision(long offset, QueueOutcome outcome) {
        return QueueAcknowledgement.newBuilder().setOffset(offset).setOutcome(outcome);
    }

    private void useDeadLetters(String limit) {
        cluster.admin()
                .createTopic(new NewTopic(topic + "-dead", 1, 1, Map.of("errors.deadletterqueue.group.enable", "true")))
                .join();
        configure("errors.deadletterqueue.topic.name=" + topic + "-dead", "share.delivery.count.limit=" + limit);
    }

    private List<String> reasons(int count) {
        try (QueueWorker letters = cluster.client()
                .worker(WorkerConfig.of(topic + "-dead", topic + "-dead").withRecordsMax(count))) {
            return Stream.generate(() -> letters.poll(LIMIT).orElseThrow())
                    .limit(count)
                    .flatMap(letter -> letter.record().headers().stream())
                    .filter(header -> header.key().equals("__dlq.errors.reason"))
                    .map(header -> new String(header.value(), UTF_8))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void curlsRequestsWorkThroughDifferentNodes() throws Exception {
        send("a");
        String names = "\"queue\": \"" + topic + "\", \"topic\": \"" + topic + "\"";
        String pulled = post(1, "Pull", "{" + names + ", \"wait_ms\": 20000}", 200);
        Matcher lock = Pattern.compile("\"lockId\": ?(\"\\d+\")").matcher(pulled);
        assertTrue(lock.find() && pulled.contains("YQ=="), pulled);
        awaitCounts(0, 1, 0, 0);
        String accept = "{" + names + ", \"acknowledgements\": [{\"lockId\": " + lock.group(1)
                + ", \"outcome\": \"QUEUE_OUTCOME_ACCEPT\"}]}";
        assertFalse(post(2, "Acknowledge", accept, 200).contains("error"));
        assertTrue(post(3, "Acknowledge", accept, 200).contains("RECORD_FINISHED"));
        awaitCounts(0, 0, 0, 0);
        post(1, "Pull", "{\"queue\": \"q\", \"topic\": \"absent\"}", 404);
    }

    private String post(int broker, String method, String json, int status) throws Exception {
        HttpResponse<String> response = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(
                                        "http://" + cluster.httpAddress(broker) + "/api/v1/QueueService/" + method))
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(json))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        assertEquals(status, response.statusCode(), response.body());
        return response.body();
    }

    @Test
    void eachDecisionOfACallHasItsOwnResult() {
        useDeadLetters("1");
        send("a", "b", "c", "d");
        for (int held = 0; held < 4; ) {
            held += stub(1).pull(pull().setMaxRecords(10).build()).getRecordsCount();
        }
        List<AcknowledgementResult> results = stub(2).acknowledge(decisions(
                        decision(0, QUEUE_OUTCOME_RELEASE).setDelayMs(1).setReason("timeout"),
                        decision(1, QUEUE_OUTCOME_RELEASE)
                                .setDelayMs(Duration.ofDays(8).toMillis()),
                        decision(4, QUEUE_OUTCOME_ACCEPT),
                        decision(2, QUEUE_OUTCOME_REJECT).setReason("x".repeat(600)),
                        decision(3, QUEUE_OUTCOME_ACCEPT).setLockId(2),
                        decision(0, QUEUE_OUTCOME_ACCEPT).setPartition(2)))
                .getResultsList();
        assertEquals(
                List.of(
                        ErrorCode.NONE,
                        ErrorCode.INVALID_REQUEST,
                        ErrorCode.INVALID_REQUEST,
                        ErrorCode.NONE,
                        ErrorCode.RECORD_LOCKED,
                        ErrorCode.UNKNOWN_PARTITION),
                results.stream()
                        .map(result -> ErrorCode.of(result.getError().getCodeValue()))
                        .toList());
        assertTrue(results.get(1).getError().getMessage().contains("retention.ms=604800000"));
        assertFalse(results.get(2).getError().getMessage().contains("retention.ms"));
        assertEquals(List.of("timeout", "x".repeat(500)), reasons(2));
    }

    @Test
    void badRequestsEndWithAStatus() {
        List<Executable> calls = List.of(
                () -> stub(1).pull(pull().setMaxRecords(1_001).build()),
                () -> stub(1).pull(pull().setWaitMs(-1).build()),
                () -> stub(1).pull(pull().clearQueue().build()),
                () -> stub(1).pull(pull().setQueue("a\nb").build()),
                () -> stub(1).acknowledge(decisions()),
                () -> stub(1).acknowledge(decisions(QueueAcknowledgement.newBuilder())),
                () -> stub(1).acknowledge(
                                decisions(decision(0, QUEUE_OUTCOME_ACCEPT).setDelayMs(1))),
                () -> stub(1).acknowledge(
                                decisions(decision(0, QUEUE_OUTCOME_RENEW).setReason("slow"))),
                () -> stub(1).acknowledge(
                                decisions(decision(0, QUEUE_OUTCOME_RELEASE).setDelayMs(-1))));
        for (Executable call : calls) {
            StatusRuntimeException refused = assertThrows(StatusRuntimeException.class, call);
            assertEquals(Status.Code.INVALID_ARGUMENT, refused.getStatus().getCode(), refused.getMessage());
        }
    }

    @Test
    void aPullThatItsCallerHasLeftLocksNothing() {
        var stub = stub(1);
        assertEquals(0, stub.pull(pull().setWaitMs(0).build()).getRecordsCount());
        assertThrows(
                StatusRuntimeException.class,
                () -> stub.withDeadlineAfter(Duration.ofMillis(300)).pull(pull().build()));
        // This call follows the cancellation on the connection.
        assertEquals(0, stub.pull(pull().setWaitMs(0).build()).getRecordsCount());
        send("a");
        assertEquals(1, stub(2).pull(pull().build()).getRecordsCount());
    }

    @Test
    void aCallerFarOverItsQuotaCannotPullButCanAcknowledge() {
        send("a".repeat(100_000));
        AlterQuotaRequest.Builder quota = AlterQuotaRequest.newBuilder()
                .setEntity(QuotaEntity.newBuilder().setUser("ANONYMOUS"));
        cluster.admin()
                .security()
                .alterQuota(quota.clone().putSet("consumer_byte_rate", 1_000).build())
                .join();
        try {
            // A node that knows this topic knows the quota.
            String later = cluster.createTopic(topic + "-later", 1).name();
            stub(1).pull(pull().setTopic(later).setWaitMs(0).build());
            assertEquals(1, stub(1).pull(pull().build()).getRecordsCount());
            StatusRuntimeException refused =
                    assertThrows(StatusRuntimeException.class, () -> stub(1).pull(pull().build()));
            assertEquals(Status.Code.RESOURCE_EXHAUSTED, refused.getStatus().getCode());
            assertFalse(stub(1).acknowledge(decisions(decision(0, QUEUE_OUTCOME_ACCEPT)))
                    .getResults(0)
                    .hasError());
        } finally {
            cluster.admin()
                    .security()
                    .alterQuota(quota.addRemove("consumer_byte_rate").build())
                    .join();
        }
    }

    @Test
    void deletingAQueueFreesItsParkedRecords() {
        send(IntStream.range(0, 30_000)
                .mapToObj(i -> record("a").withHeader("lograft-delay-ms", "3600000".getBytes(UTF_8))));
        send("b");
        try (QueueWorker worker = worker(1)) {
            next(worker, "b", 1).accept().join();
            awaitCounts(0, 0, 30_000, 0);
        }
        await().atMost(LIMIT).until(() -> groupStateBytes() > 100_000);
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> cluster.admin().deleteGroup(topic).join());
        await().atMost(LIMIT).until(() -> groupStateBytes() < 100_000);
    }

    private double groupStateBytes() throws IOException {
        try (InputStream page = URI.create("http://" + cluster.httpAddress(1) + "/metrics")
                .toURL()
                .openStream()) {
            return new String(page.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("lograft_memory_pool_used_bytes{pool=\"group_state\""))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        }
    }

    @Test
    void aJavaWorkerGivesADelayAndReasons() {
        useDeadLetters("2");
        configure("share.retry.backoff.ms=3600000");
        send("a", "b", "c");
        try (QueueWorker worker = worker(1)) {
            QueueDelivery first = next(worker, "a", 1);
            assertThrows(LograftException.class, () -> first.release(Duration.ofDays(400), ""));
            first.release(Duration.ofHours(1), "later").join();
            next(worker, "b", 1).reject("malformed").join();
            next(worker, "c", 1).release(Duration.ZERO, "again").join();
            worker.run(delivery -> {
                Thread.currentThread().interrupt();
                throw new IOException("refused");
            });
            assertTrue(Thread.interrupted());
        }
        assertEquals(List.of("java.io.IOException: refused", "malformed"), reasons(2));
        awaitCounts(0, 0, 1, 2);
    }
}
