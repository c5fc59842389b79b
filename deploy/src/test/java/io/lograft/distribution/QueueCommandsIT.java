package io.lograft.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import io.lograft.client.QueueWorker;
import io.lograft.client.WorkerConfig;
import io.lograft.proto.batch.DeadLetterHeaders;
import io.lograft.proto.v1.QueuePartition;
import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** An operator inspects queues and returns their dead letters. Each queue has its topic's name. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
final class QueueCommandsIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private Shell shell;
    private Path cluster;
    private LograftClient client;

    @BeforeAll
    void up(@TempDir Path directory) throws IOException, InterruptedException {
        shell = new Shell(directory);
        cluster = directory.resolve("cluster");
        int port = FreePorts.base(1);
        shell.lograft("up", "--nodes", "1", "--data", cluster.toString(), "--base-port", Integer.toString(port))
                .expect(0);
        client = LograftClient.connect("localhost:" + port);
    }

    @AfterAll
    void down() throws IOException, InterruptedException {
        shell.endNodes(cluster);
        if (client != null) {
            client.close();
        }
    }

    @Test
    void aBlockedPipeCostsNoRecordAnAttempt() throws IOException, InterruptedException {
        List<String> lines =
                IntStream.range(0, 3).mapToObj(i -> i + "x".repeat(200_000)).toList();
        run("queue config slow share.delivery.count.limit=1", 0);
        client.admin().createTopic(new NewTopic("slow", 1, 1)).join();
        try (Producer producer = client.producer()) {
            lines.stream()
                    .map(line -> producer.send(new ProducerRecord("slow", bytes(line))))
                    .toList()
                    .forEach(CompletableFuture::join);
        }

        shell.bash("mkfifo ~/pipe").expect(0);
        // The first end is a crash, which makes the record a suspect. Only a suspect can lose an attempt.
        for (boolean crashes : List.of(true, false)) {
            Running blocked = shell.startBash("exec \"$LOGRAFT\" consume slow --queue slow 1<> ~/pipe");
            try {
                assertEquals("0", shell.bash("head -c 1 ~/pipe").expect(0).out());
            } finally {
                ProcessHandle.of(blocked.pid())
                        .ifPresent(crashes ? ProcessHandle::destroyForcibly : ProcessHandle::destroy);
                blocked.await(LIMIT);
            }
        }

        assertEquals(
                lines,
                run("consume slow --queue slow --exit-at-end", 0)
                        .out()
                        .lines()
                        .sorted()
                        .toList());
        assertEquals(0, firstPartition("slow").getDiscarded());
    }

    private QueuePartition firstPartition(String queue) {
        return client.admin().queues().describe(queue).join().partitions().get(0);
    }

    @Test
    void aRefusedLetterRepeatsNoOtherAndCanBePassedOver() throws IOException, InterruptedException {
        run("queue config picky --dead-letter-topic picky-dead", 0);
        reject(
                new ProducerRecord("picky", bytes("first")),
                new ProducerRecord("picky", noise(100_000)),
                new ProducerRecord("picky", bytes("last")));
        run("topic config set picky max.message.bytes=10000", 0);

        assertContains("max.message.bytes", run("queue redrive picky", 1).err());
        run("queue redrive picky", 1);
        assertEquals(
                "first\n", run("consume picky --queue picky --exit-at-end", 0).out());
        assertContains(
                "cannot return offset 1",
                run("queue redrive picky --skip-missing", 0).err());
        assertEquals(
                "last\n", run("consume picky --queue picky --exit-at-end", 0).out());
    }

    @Test
    void recordsAsLargeAsTheTopicAllowsReturnAlsoIfTheyOnlyFitCompressed() throws IOException, InterruptedException {
        run("queue config large --dead-letter-topic large-dead", 0);
        reject(new ProducerRecord("large", noise(1_500_000)), new ProducerRecord("large", new byte[2_500_000]));
        run("topic config set large max.message.bytes=2000000", 0);

        assertContains("returned 2 dead letters", run("queue redrive large", 0).err());
    }

    @Test
    void twoRedrivesAtOnceReturnEachLetterOnce() throws IOException, InterruptedException {
        int deadLetters = 600;
        run("queue config twice --dead-letter-topic twice-dead", 0);
        run("topic add-partitions twice-dead --partitions 4", 0);
        reject(IntStream.range(0, deadLetters)
                .mapToObj(i -> new ProducerRecord("twice", bytes("k" + i), bytes("v" + i)))
                .toArray(ProducerRecord[]::new));

        List<Running> both = List.of(
                shell.startLograft("queue", "redrive", "twice"), shell.startLograft("queue", "redrive", "twice"));
        for (Running running : both) {
            Result result = running.await(LIMIT);
            assertContains(result.exitCode() == 0 ? "returned" : "another redrive", result.err());
        }
        run("queue redrive twice", 0);

        assertEquals(
                2L * deadLetters,
                run("consume twice --from-beginning --exit-at-end", 0)
                        .out()
                        .lines()
                        .count());
    }

    @Test
    void aRedriveIsRefusedWhileAnotherHasTheOnlyPartition() throws IOException, InterruptedException {
        run("queue config held --dead-letter-topic held-dead", 0);
        reject(new ProducerRecord("held", bytes("v")));
        try (Consumer other = client.consumer(ConsumerConfig.defaults()
                .with(ConsumerConfig.GROUP_ID, DeadLetterHeaders.REDRIVE_GROUP_PREFIX + "held")
                .with(ConsumerConfig.ENABLE_AUTO_COMMIT, false))) {
            other.subscribe(List.of("held-dead"));
            await().pollInSameThread().atMost(LIMIT).until(() -> {
                other.poll(Duration.ofMillis(100));
                return !other.assignment().isEmpty();
            });
            assertContains("another redrive", run("queue redrive held", 1).err());
        }
        assertContains("returned 1 dead letter", run("queue redrive held", 0).err());
    }

    @Test
    void aCopyReturnsWithItsKeyAndHeadersAlsoWhenTheRecordIsGone() throws IOException, InterruptedException {
        run("queue config mail --dead-letter-topic mail-dead", 0);
        reject(new ProducerRecord("mail", bytes("k"), bytes("v")).withHeader("h", bytes("1")));
        client.admin().deleteRecords(new TopicPartition("mail", 0), 1).join();
        assertEquals(
                1L,
                JsonDocument.object(run("queue describe mail --output json", 0).out())
                        .get("dead"));

        run("queue redrive mail", 0);
        Map<String, Object> returned =
                JsonDocument.object(run("consume mail --queue mail --exit-at-end --format json-each-row", 0)
                        .out());
        assertEquals(
                List.of("k", "v", List.of(Map.of("key", "h", "value", "1"))),
                List.of(returned.get("key"), returned.get("value"), returned.get("headers")));

        assertContains("mail", run("queue list", 0).out());
        run("queue delete mail", 0);
        run("queue describe mail", 5);
    }

    @Test
    void withoutCopiesOnlyADeletedRecordIsMissing() throws IOException, InterruptedException {
        run("queue config jobs errors.deadletterqueue.copy.record.enable=false", 0);
        run("queue config jobs --dead-letter-topic jobs-dead", 0);
        long tomorrowMs = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
        reject(
                new ProducerRecord("jobs", bytes("deleted")),
                new ProducerRecord("jobs", bytes("future")).withTimestampMs(tomorrowMs));
        client.admin().deleteRecords(new TopicPartition("jobs", 0), 1).join();

        assertContains("--skip-missing", run("queue redrive jobs", 1).err());
        run("queue redrive jobs --skip-missing", 0);
        assertEquals(
                "future\n", run("consume jobs --queue jobs --exit-at-end", 0).out());
    }

    @Test
    void anotherRecordAtTheLettersOffsetDoesNotReturn() throws IOException, InterruptedException {
        run("queue config reused --dead-letter-topic reused-dead errors.deadletterqueue.copy.record.enable=false", 0);
        long nowMs = System.currentTimeMillis();
        reject(new ProducerRecord("reused", bytes("dead")).withTimestampMs(nowMs));
        client.admin().deleteTopic("reused").join();
        client.admin().createTopic(new NewTopic("reused", 1, 1)).join();
        try (Producer producer = client.producer()) {
            producer.send(new ProducerRecord("reused", bytes("unrelated")).withTimestampMs(nowMs - 1))
                    .join();
        }
        assertEquals(
                "unrelated\n",
                run("consume reused --queue reused --exit-at-end", 0).out());

        assertContains("no longer in", run("queue redrive reused", 1).err());
    }

    @Test
    void redriveCorrectsAnOffsetBeyondTheLog() throws IOException, InterruptedException {
        run("queue config cut --dead-letter-topic cut-dead", 0);
        reject(new ProducerRecord("cut", bytes("v")));
        String group = DeadLetterHeaders.REDRIVE_GROUP_PREFIX + "cut";
        TopicPartition deadLetters = new TopicPartition("cut-dead", 0);
        try (Consumer consumer = client.consumer(ConsumerConfig.defaults()
                .with(ConsumerConfig.GROUP_ID, group)
                .with(ConsumerConfig.ENABLE_AUTO_COMMIT, false))) {
            consumer.assign(List.of(deadLetters));
            consumer.commitSync(Map.of(deadLetters, new OffsetAndMetadata(9)));
        }

        assertContains("returned 1 dead letter", run("queue redrive cut", 0).err());
        assertEquals(
                0,
                client.admin().listGroupOffsets(group).join().get(deadLetters).leaderEpoch());
    }

    @Test
    void onlyRecordsOfCommittedTransactionsReturn() throws IOException, InterruptedException {
        run("queue config paid --dead-letter-topic paid-dead share.isolation.level=read_uncommitted", 0);
        client.admin().createTopic(new NewTopic("paid", 1, 1)).join();
        try (Producer producer = client.producer(ProducerConfig.of(Map.of("transactional.id", "paying")));
                QueueWorker worker = client.worker(WorkerConfig.of("paid", "paid"))) {
            producer.initTransactions();
            for (String value : List.of("aborted", "committed")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord("paid", bytes(value))).join();
                worker.poll(LIMIT).orElseThrow().reject().join();
                await().atMost(LIMIT).until(() -> firstPartition("paid").getDeadPending() == 0);
                assertContains(
                        "open transaction",
                        run("queue redrive paid --skip-missing", 1).err());
                if (value.equals("aborted")) {
                    producer.abortTransaction();
                    await().atMost(LIMIT)
                            .until(() -> !client.admin()
                                    .describeTransaction("paying")
                                    .join()
                                    .state()
                                    .isOpen());
                    assertContains(
                            "was aborted",
                            run("queue redrive paid --allow-unverified", 1).err());
                } else {
                    producer.commitTransaction();
                }
            }
            await().atMost(LIMIT)
                    .until(() -> !client.admin()
                            .describeTransaction("paying")
                            .join()
                            .state()
                            .isOpen());
        }

        run("queue redrive paid", 0);
        assertEquals(
                "committed\n", run("consume paid --queue paid --exit-at-end", 0).out());
    }

    @Test
    void theCopyOfADeletedTransactionalRecordReturnsOnlyOnRequest() throws IOException, InterruptedException {
        run("queue config aged --dead-letter-topic aged-dead", 0);
        client.admin().createTopic(new NewTopic("aged", 1, 1)).join();
        try (Producer producer = client.producer(ProducerConfig.of(Map.of("transactional.id", "aging")));
                QueueWorker worker = client.worker(WorkerConfig.of("aged", "aged"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord("aged", bytes("v"))).join();
            producer.commitTransaction();
            worker.poll(LIMIT).orElseThrow().reject().join();
            await().atMost(LIMIT).until(() -> firstPartition("aged").getDeadLettered() == 1);
        }
        client.admin().deleteRecords(new TopicPartition("aged", 0), 1).join();

        assertContains("--allow-unverified", run("queue redrive aged", 1).err());
        run("queue redrive aged --allow-unverified", 0);
        assertEquals("v\n", run("consume aged --queue aged --exit-at-end", 0).out());
    }

    @Test
    void anInvalidSettingIsRefusedBeforeTheDeadLetterTopicIsCreated() throws IOException, InterruptedException {
        String command = "queue config typo --dead-letter-topic typo-dead share.retry.backoff.ms=abc";
        assertContains("abc", run(command + " --dry-run", 1).err());
        assertContains("abc", run(command, 1).err());
        run("topic describe typo-dead", 5);
    }

    @Test
    void anExportNamesTheQueuesWhoseSettingsItOmits() throws IOException, InterruptedException {
        run("queue config audit --dead-letter-topic audit-dead", 0);
        reject(new ProducerRecord("audit", bytes("v")));

        assertContains(
                "omitted the settings of queues and groups: audit",
                run("export", 0).err());
    }

    @Test
    void anExistingTopicThatTakesNoLettersIsRefused() throws IOException, InterruptedException {
        client.admin()
                .createTopic(new NewTopic(
                        "table",
                        1,
                        1,
                        Map.of("cleanup.policy", "compact", "errors.deadletterqueue.group.enable", "true")))
                .join();
        client.admin().createTopic(new NewTopic("plain", 1, 1)).join();
        assertContains(
                "topic 'table' is compacted",
                run("queue config other --dead-letter-topic table", 1).err());
        assertContains(
                "errors.deadletterqueue.group.enable=false",
                run("queue config other --dead-letter-topic plain", 1).err());
    }

    /** Creates the records' topic, and makes them dead letters. */
    private void reject(ProducerRecord... records) {
        String name = records[0].topic();
        client.admin()
                .createTopic(new NewTopic(name, 1, 1, Map.of("max.message.bytes", "3000000")))
                .join();
        try (Producer producer =
                        client.producer(ProducerConfig.defaults().with(ProducerConfig.MAX_REQUEST_SIZE, 3_000_000));
                QueueWorker worker = client.worker(WorkerConfig.of(name, name))) {
            for (ProducerRecord record : records) {
                producer.send(record).join();
                worker.poll(LIMIT).orElseThrow().reject().join();
            }
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertEquals(
                            records.length,
                            client.admin()
                                    .queues()
                                    .describe(name)
                                    .join()
                                    .partitions()
                                    .get(0)
                                    .getDeadLettered()));
        }
    }

    private Result run(String command, int exitCode) throws IOException, InterruptedException {
        return shell.lograft(command.split(" ")).expect(exitCode);
    }

    private static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), text);
    }
}
