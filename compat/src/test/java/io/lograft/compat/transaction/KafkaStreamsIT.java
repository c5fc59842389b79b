package io.lograft.compat.transaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.real.SystemClock;
import io.lograft.client.Admin;
import io.lograft.client.ConfigTarget;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.client.TransactionDescription;
import io.lograft.client.TransactionState;
import io.lograft.compat.Programs;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.testkit.Await;
import io.lograft.testkit.ChildProcess;
import io.lograft.testkit.FreePorts;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.torture.cluster.ApplicationProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link DelaysByOrigin} on three node processes. The application and then its coordinator get kill -9 during a transaction. */
class KafkaStreamsIT {
    private static final Pattern FLIGHT = Pattern.compile("\"delay\":(-?\\d+),.*\"origin\":\"(\\w+)\"");
    private static final List<String> QUICK_JVM =
            List.of("env", "JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");

    @TempDir
    private Path directory;

    private final Map<String, List<String>> updates = new TreeMap<>();
    private List<String> flights;
    private int sent;
    private LocalCluster cluster;
    private LograftClient client;
    private Producer input;
    private Consumer output;

    @BeforeEach
    void startCluster() throws Exception {
        flights = Files.readAllLines(Programs.ROOT.resolve("testdata/flights.jsonl"));
        NodeCommand node = NodeCommand.ofDistribution(Path.of(System.getProperty("lograft.distribution")));
        cluster = new LocalCluster(
                directory,
                3,
                FreePorts.base(3),
                node.through(QUICK_JVM),
                Map.of("group.initial.rebalance.delay.ms", "0"),
                new Await(new SystemClock()));
        cluster.start();
        cluster.awaitReady();
        client = LograftClient.connect(cluster.bootstrapServers());
        client.admin()
                .alterConfig(ConfigTarget.cluster(), Map.of("offsets.topic.num.partitions", "3"), List.of())
                .join();
        client.admin().createTopic(new NewTopic(DelaysByOrigin.INPUT, 3, 3)).join();
        client.admin().createTopic(new NewTopic(DelaysByOrigin.OUTPUT, 3, 3)).join();
        input = client.producer();
        output = client.consumer(
                ConsumerConfig.of(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest")));
        output.assign(output.partitionsOf(DelaysByOrigin.OUTPUT));
    }

    @AfterEach
    void stopCluster() throws IOException {
        if (client != null) {
            client.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void anAggregationCountsEveryFlightOnce() throws Exception {
        try (ChildProcess application = startApplication("first.log")) {
            process(application, 5_000);
            suspendInTransaction(application);
            application.kill();
        }
        try (ChildProcess application = startApplication("second.log")) {
            process(application, 12_000);
            suspendInTransaction(application);
            killCoordinator();
            application.resume();
            process(application, 20_000);
            application.endInput(Duration.ofSeconds(60));
        }
        eventually().until(() -> !transaction().state().isOpen());
        output.endOffsets(output.assignment())
                .forEach((partition, end) -> eventually().until(() -> {
                    read();
                    return output.position(partition) >= end;
                }));

        Map<String, LongSummaryStatistics> expected = expectedDelays();
        assertEquals(expected.keySet(), updates.keySet());
        expected.forEach((origin, delays) -> {
            List<String> seen = updates.get(origin);
            assertEquals(delays.getCount() + "," + delays.getSum(), seen.get(seen.size() - 1), origin);
            assertEquals(
                    LongStream.rangeClosed(1, delays.getCount()).boxed().toList(),
                    seen.stream()
                            .map(totals -> Long.valueOf(totals.substring(0, totals.indexOf(','))))
                            .toList(),
                    origin);
        });
    }

    private Map<String, LongSummaryStatistics> expectedDelays() {
        return flights.stream()
                .map(line -> FLIGHT.matcher(line).results().findFirst().orElseThrow())
                .collect(Collectors.groupingBy(
                        flight -> flight.group(2),
                        Collectors.summarizingLong(flight -> Long.parseLong(flight.group(1)))));
    }

    private ChildProcess startApplication(String log) throws IOException {
        return ApplicationProcess.start(
                QUICK_JVM,
                DelaysByOrigin.class,
                List.of(cluster.bootstrapServers(), directory.resolve("state").toString()),
                192,
                directory.resolve(log));
    }

    private void process(ChildProcess application, int total) {
        sendUpTo(total);
        eventually().untilAsserted(() -> assertTrue(read() >= total, application::lastWords));
    }

    private void sendUpTo(int total) {
        List<CompletableFuture<?>> sends = new ArrayList<>();
        for (; sent < total; sent++) {
            sends.add(input.send(
                    new ProducerRecord(DelaysByOrigin.INPUT, flights.get(sent).getBytes(UTF_8))
                            .withPartition(sent % 3)));
        }
        sends.forEach(CompletableFuture::join);
    }

    /** Polls once, and returns the number of updates so far. */
    private int read() {
        for (ConsumerRecord record : output.poll(Duration.ofMillis(100))) {
            updates.computeIfAbsent(new String(record.key(), UTF_8), origin -> new ArrayList<>())
                    .add(new String(record.value(), UTF_8));
        }
        return updates.values().stream().mapToInt(List::size).sum();
    }

    /** Feeds the application until SIGSTOP finds it with uncommitted output. */
    private void suspendInTransaction(ChildProcess application) {
        eventually().until(() -> {
            application.resume();
            sendUpTo(sent + 5);
            application.stop();
            TransactionDescription transaction = transaction();
            return transaction.state() == TransactionState.ONGOING
                    && !Collections.disjoint(transaction.partitions(), output.assignment());
        });
    }

    /** The application keeps its transactional ID in its state directory, so there is only one. */
    private TransactionDescription transaction() {
        Admin admin = client.admin();
        return admin.describeTransaction(admin.listTransactions().join().get(0).transactionalId())
                .join();
    }

    private void killCoordinator() throws IOException {
        var partitions = client.admin()
                .describeTopic(TransactionDescription.STATE_TOPIC)
                .join()
                .partitions();
        int index = GroupCoordinator.partitionOf(transaction().transactionalId(), partitions.size());
        cluster.node(partitions.get(index).leader()).kill();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(10))
                .pollInSameThread();
    }
}
