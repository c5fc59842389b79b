package io.lograft.server.console;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.QuotaEntity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Makes real consumers lag for each reason, all at once. Each group reads the topic of its own name. */
@Tag("integration")
class LagCausesTest {
    private static final int TICK_MS = 100;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<ScheduledExecutorService> threads = new ArrayList<>();
    private ConsoleNode node;
    private LograftClient client;
    private Producer producer;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        node = own(new ConsoleNode(directory, Map.of()));
        client = own(node.client("test"));
        producer = own(client.producer(ProducerConfig.defaults().with(ProducerConfig.BATCH_SIZE, 8_192)));
    }

    @AfterEach
    void stop() throws Exception {
        threads.forEach(ExecutorService::shutdown);
        for (ExecutorService thread : threads) {
            assertTrue(thread.awaitTermination(1, TimeUnit.MINUTES));
        }
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    @Test
    void eachCauseIsNamedAndNoOther() {
        backlog("no-members", 1, 100);

        backlog("stuck-member", 1, 100);
        Consumer stuck = own(member("stuck-member", client, 1));
        await().pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .until(() -> !stuck.poll(Duration.ofMillis(TICK_MS)).isEmpty());

        client.admin().createTopic(new NewTopic("no-commits", 1, 1)).join();
        send("no-commits", 100, i -> 0);
        Consumer hung = own(member("no-commits", client, 1));
        await().pollInSameThread().atMost(Duration.ofMinutes(1)).until(() -> {
            hung.poll(Duration.ofMillis(TICK_MS));
            return !hung.assignment().isEmpty();
        });

        backlog("hot-partition", 3, 0);
        send("hot-partition", 2_000, i -> 0);
        everyTick(() -> send("hot-partition", 20, i -> 0));
        consume("hot-partition", client, 2);

        backlog("slow-consumers", 2, 2_000);
        everyTick(() -> send("slow-consumers", 20, i -> i % 2));
        consume("slow-consumers", client, 2);

        backlog("repeated-rebalances", 1, 100);
        Consumer witness = own(member("repeated-rebalances", client, 1));
        everyTick(() -> {
            witness.poll(Duration.ZERO);
            try (Consumer restarting = member("repeated-rebalances", client, 1)) {
                restarting.poll(Duration.ofMillis(TICK_MS));
            }
        });

        backlog("open-transaction", 1, 0);
        Producer transactional = own(client.producer(ProducerConfig.defaults()
                .with(ProducerConfig.TRANSACTIONAL_ID, "never-commits")
                .with(ProducerConfig.TRANSACTION_TIMEOUT_MS, 600_000)));
        transactional.initTransactions();
        transactional.beginTransaction();
        transactional.send(new ProducerRecord("open-transaction", new byte[1])).join();
        send("open-transaction", 100, i -> 0);
        consume("open-transaction", client, 500);

        backlog("quota", 1, 6_000);
        client.admin()
                .security()
                .alterQuota(AlterQuotaRequest.newBuilder()
                        .setEntity(QuotaEntity.newBuilder().setClientId("limited"))
                        .putSet("consumer_byte_rate", 50_000)
                        .build())
                .join();
        consume("quota", own(node.client("limited")), 500);

        backlog("offset-beyond-end", 1, 10);
        client.admin()
                .alterGroupOffsets(
                        "offset-beyond-end",
                        Map.of(new TopicPartition("offset-beyond-end", 0), new OffsetAndMetadata(5_000)))
                .join();

        backlog("records-deleted", 1, 10);
        client.admin()
                .deleteRecords(new TopicPartition("records-deleted", 0), 10)
                .join();

        client.admin().createTopic(new NewTopic("partly", 2, 1)).join();
        send("partly", 10, i -> 1);
        client.admin()
                .alterGroupOffsets("partly", Map.of(new TopicPartition("partly", 0), new OffsetAndMetadata(0)))
                .join();

        backlog("healthy", 2, 0);
        everyTick(() -> send("healthy", 10, i -> i % 2));
        consume("healthy", client, 500);

        backlog("catching-up", 1, 5_000);
        consume("catching-up", client, 2);

        Map<String, List<String>> expected = new TreeMap<>(Map.of("healthy", List.of(), "catching-up", List.of()));
        List.of(
                        "no-members",
                        "no-commits",
                        "offset-beyond-end",
                        "records-deleted",
                        "stuck-member",
                        "hot-partition",
                        "slow-consumers",
                        "repeated-rebalances",
                        "open-transaction",
                        "quota")
                .forEach(cause -> expected.put(cause, List.of(cause)));
        expected.put("partly", List.of("no-commits"));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> client.admin().listGroups().join().stream()
                                .filter(group -> group.members() > 0)
                                .count()
                        == expected.size() - 4);

        Map<String, CompletableFuture<JsonObject>> diagnoses = new TreeMap<>();
        expected.keySet()
                .forEach(group -> diagnoses.put(
                        group,
                        CompletableFuture.supplyAsync(
                                () -> await().atMost(Duration.ofMinutes(1))
                                        .pollInSameThread()
                                        .until(
                                                () -> node.get("/api/v1/group/diagnosis?seconds=5&name=" + group)
                                                        .json(),
                                                found -> found.getAsJsonArray("unchecked")
                                                        .isEmpty()),
                                thread())));
        diagnoses.forEach((group, diagnosis) -> assertEquals(
                expected.get(group),
                diagnosis.join().getAsJsonArray("causes").asList().stream()
                        .map(cause -> cause.getAsJsonObject().get("cause").getAsString())
                        .toList(),
                diagnosis.join().toString()));
    }

    private void backlog(String name, int partitions, int records) {
        client.admin().createTopic(new NewTopic(name, partitions, 1)).join();
        send(name, records, i -> i % partitions);
        client.admin()
                .alterGroupOffsets(
                        name,
                        IntStream.range(0, partitions)
                                .boxed()
                                .collect(Collectors.toMap(
                                        partition -> new TopicPartition(name, partition),
                                        partition -> new OffsetAndMetadata(0))))
                .join();
    }

    private void send(String topic, int records, IntUnaryOperator partition) {
        IntStream.range(0, records)
                .mapToObj(i -> producer.send(
                        new ProducerRecord(topic, new byte[1_000]).withPartition(partition.applyAsInt(i))))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static Consumer member(String group, LograftClient of, int recordsPerPoll) {
        Consumer consumer = of.consumer(ConsumerConfig.defaults()
                .with(ConsumerConfig.GROUP_ID, group)
                .with(ConsumerConfig.ENABLE_AUTO_COMMIT, false)
                .with(ConsumerConfig.ISOLATION_LEVEL, "read_committed")
                .with(ConsumerConfig.MAX_POLL_RECORDS, recordsPerPoll));
        consumer.subscribe(List.of(group));
        return consumer;
    }

    private void consume(String group, LograftClient of, int recordsPerTick) {
        Consumer consumer = own(member(group, of, recordsPerTick));
        everyTick(() -> {
            if (!consumer.poll(Duration.ofMillis(10)).isEmpty()) {
                consumer.commitSync();
            }
        });
    }

    private void everyTick(Runnable step) {
        var unused = thread().scheduleWithFixedDelay(step, 0, TICK_MS, TimeUnit.MILLISECONDS);
    }

    private ScheduledExecutorService thread() {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        threads.add(thread);
        return thread;
    }

    private <T extends AutoCloseable> T own(T resource) {
        open.push(resource);
        return resource;
    }
}
