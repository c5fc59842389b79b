package io.lograft.compat.link;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.cli.local.LocalCluster;
import io.lograft.cli.local.NodeProcess;
import io.lograft.compat.Programs;
import io.lograft.compat.service.Workspace;
import io.lograft.testkit.kafka.KafkaCluster;
import io.lograft.testkit.kafka.KafkaJava;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Links between real processes: from Kafka under load and faults, and a drill between two Lograft clusters. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
final class ClusterLinksIT {
    private static final String COMMITTED = "read_committed";

    private Workspace workspace;
    private LocalCluster cluster;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        workspace = new Workspace(directory);
        cluster = workspace.planCluster();
        workspace.run("./lograft up");
    }

    @AfterAll
    void stop() {
        workspace.close();
        Workspace.kill(cluster);
    }

    @Test
    void kafkasTopicsKeepTheirOffsetsWhileBrokersDie(@TempDir Path data) throws Exception {
        KafkaJava java = new KafkaJava(
                Programs.kafkaLibraries(), List.of("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        Map<String, String> options = Map.of(
                "group.initial.rebalance.delay.ms",
                "0",
                "offsets.topic.num.partitions",
                "1",
                "transaction.state.log.num.partitions",
                "1",
                "share.coordinator.state.topic.num.partitions",
                "1",
                "share.coordinator.state.topic.replication.factor",
                "2",
                "log.cleaner.backoff.ms",
                "200",
                "log.cleaner.dedupe.buffer.size",
                "4194304",
                "broker.session.timeout.ms",
                "4000",
                "broker.heartbeat.interval.ms",
                "500");
        try (var kafka = KafkaCluster.start(data, 3, java, options)) {
            String source = kafka.bootstrapServers();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", source))) {
                admin.createTopics(SourceLoad.TOPICS.stream()
                                .map(name -> new NewTopic(name, TopicContents.PARTITIONS, (short) 3)
                                        .configs(
                                                name.equals("compacted")
                                                        ? Map.of(
                                                                "cleanup.policy",
                                                                "compact",
                                                                "segment.ms",
                                                                "500",
                                                                "min.cleanable.dirty.ratio",
                                                                "0.01")
                                                        : Map.of()))
                                .toList())
                        .all()
                        .get();
                copyUnderFaults(kafka, admin);
            }
            moveConsumers(source);
            // Kafka stores a start offset only with the next write of the state.
            assertEquals(1, QueueMove.check(source, cluster.bootstrapServer()));
        }
    }

    private void copyUnderFaults(io.lograft.testkit.cluster.LocalCluster kafka, Admin admin) throws Exception {
        String source = kafka.bootstrapServers();
        try (SourceLoad load = new SourceLoad(source)) {
            load.awaitRounds(20);
            eventually().until(() -> hasGaps(TopicContents.read(source, "compacted", COMMITTED)));
            workspace.run("./lograft link check --from " + source + "; ./lograft link create old --from " + source);
            load.awaitRounds(20);
            NodeProcess.of(cluster.node(leader(cluster.bootstrapServer(), "transactional")))
                    .orElseThrow()
                    .kill();
            load.awaitRounds(20);
            kafka.node(leader(source, "transactional")).kill();
            load.awaitRounds(30);
            workspace.run("./lograft up");
            assertTrue(workspace
                    .start("./lograft link promote old")
                    .expect(1)
                    .output()
                    .contains("stop its producers"));
            assertTrue(workspace
                    .start("echo refused | ./lograft produce plain")
                    .expect(1)
                    .output()
                    .contains("read-only mirror"));
        }
        admin.createPartitions(Map.of("plain", NewPartitions.increaseTo(4)))
                .all()
                .get();
        admin.deleteRecords(Map.of(new TopicPartition("plain", 0), RecordsToDelete.beforeOffset(5)))
                .all()
                .get();
        for (String topic : List.of("plain", "compressed", "transactional")) {
            for (String isolation : List.of(COMMITTED, "read_uncommitted")) {
                Map<String, String> original = TopicContents.read(source, topic, isolation);
                assertTrue(original.size() > 1_000, topic);
                eventually()
                        .untilAsserted(() -> assertEquals(
                                original,
                                TopicContents.read(cluster.bootstrapServer(), topic, isolation),
                                topic + ", " + isolation));
            }
        }
        eventually().untilAsserted(() -> assertSameAfterCompaction(source, COMMITTED));
        eventually().untilAsserted(() -> assertSameAfterCompaction(source, "read_uncommitted"));
    }

    /** Each side compacts on its own, so they agree where both have a record, and on the latest record of each key. */
    private void assertSameAfterCompaction(String source, String isolation) {
        SortedMap<String, String> original = TopicContents.read(source, "compacted", isolation);
        SortedMap<String, String> copy = TopicContents.read(cluster.bootstrapServer(), "compacted", isolation);
        copy.forEach((place, record) -> assertEquals(original.getOrDefault(place, record), record));
        assertEquals(latest(original), latest(copy));
        assertTrue(hasGaps(copy));
    }

    private static Map<String, String> latest(SortedMap<String, String> records) {
        return records.entrySet().stream()
                .collect(Collectors.toMap(
                        record -> record.getValue().split(" ", 2)[0], Object::toString, (older, newer) -> newer));
    }

    private static boolean hasGaps(SortedMap<String, String> records) {
        SortedMap<String, String> first = records.headMap("1");
        return !first.isEmpty()
                && first.size() <= Long.parseLong(first.lastKey().substring(2));
    }

    /** A group, and a consumer that keeps its own offsets, read part of a topic in Kafka and the rest in Lograft. */
    private void moveConsumers(String source) throws Exception {
        String topic = "transactional";
        Map<String, Object> member =
                Map.of("group.id", "billing", "isolation.level", COMMITTED, "max.poll.records", 100);
        Map<String, String> byGroup = new TreeMap<>();
        Map<TopicPartition, Long> positions;
        try (var consumer = TopicContents.consumer(source, member)) {
            consumer.subscribe(List.of(topic));
            eventually().pollInterval(Duration.ofMillis(1)).until(() -> {
                TopicContents.poll(consumer, byGroup);
                return byGroup.size() > 300;
            });
            consumer.commitSync();
            positions =
                    consumer.assignment().stream().collect(Collectors.toMap(Function.identity(), consumer::position));
            assertTrue(workspace
                    .start("./lograft link promote old --topics " + topic)
                    .expect(1)
                    .output()
                    .contains("stop its consumers"));
        }
        assertEquals(
                1,
                workspace
                        .json("link promote old --topics " + topic)
                        .get("groups")
                        .getAsInt());
        try (var producer = TopicContents.producer(cluster.bootstrapServer(), Map.of("transactional.id", "load"))) {
            producer.initTransactions();
            producer.beginTransaction();
            var unused = producer.send(new ProducerRecord<>(topic, "moved", "written here"));
            producer.commitTransaction();
        }
        int count = TopicContents.read(source, topic, COMMITTED).size() + 1;
        eventually()
                .until(() -> TopicContents.read(cluster.bootstrapServer(), topic, COMMITTED)
                                .size()
                        == count);
        Map<String, String> unread = TopicContents.read(cluster.bootstrapServer(), topic, COMMITTED);
        assertTrue(unread.entrySet().containsAll(byGroup.entrySet()));
        unread.keySet().removeAll(byGroup.keySet());
        try (var group = TopicContents.consumer(cluster.bootstrapServer(), member);
                var own = TopicContents.consumer(cluster.bootstrapServer(), Map.of("isolation.level", COMMITTED))) {
            group.subscribe(List.of(topic));
            assertEquals(unread, TopicContents.rest(group, topic));
            own.assign(positions.keySet());
            positions.forEach(own::seek);
            assertEquals(unread, TopicContents.rest(own, topic));
        }
        assertEquals(
                4, describe(cluster.bootstrapServer(), "plain").partitions().size());
        assertTrue(
                workspace.start("./lograft link delete old").expect(1).output().contains("still mirrors"));
        workspace.run(
                "./lograft link list; ./lograft link status old --partitions; ./lograft link delete old --delete-topics");
    }

    @Test
    void aLostClusterIsReplacedAndLaterTakesOverAgain(@TempDir Path directory) throws Exception {
        try (Workspace east = new Workspace(directory)) {
            LocalCluster primary = east.planCluster();
            try {
                east.run("./lograft up; ./lograft topic create orders --partitions " + TopicContents.PARTITIONS);
                workspace.run("./lograft link create east --topics orders --from " + primary.bootstrapServer());
                failOver(primary);
                east.run("./lograft up; ./lograft link create west --truncate --topics orders --from "
                        + cluster.bootstrapServer());
                // A read that began before the truncation would wait for an end that is gone.
                try (var standby = TopicContents.consumer(cluster.bootstrapServer(), Map.of());
                        var returned = TopicContents.consumer(primary.bootstrapServer(), Map.of())) {
                    var orders = TopicContents.partitions("orders");
                    eventually()
                            .untilAsserted(() -> assertEquals(standby.endOffsets(orders), returned.endOffsets(orders)));
                }
                Map<String, String> survivor = TopicContents.read(cluster.bootstrapServer(), "orders", COMMITTED);
                eventually()
                        .untilAsserted(() -> assertEquals(
                                survivor, TopicContents.read(primary.bootstrapServer(), "orders", COMMITTED)));
                east.run("./lograft link promote west; echo returned | ./lograft produce orders");
                eventually()
                        .until(() -> TopicContents.read(cluster.bootstrapServer(), "orders", COMMITTED)
                                        .size()
                                == survivor.size() + 1);
            } finally {
                Workspace.kill(primary);
            }
        }
    }

    /** Prints the drill's figures. */
    private void failOver(LocalCluster primary) throws Exception {
        Set<String> acknowledged = ConcurrentHashMap.newKeySet();
        var lost = TopicContents.producer(primary.bootstrapServer(), Map.of());
        AtomicInteger sent = new AtomicInteger();
        ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
        var unused = load.scheduleAtFixedRate(
                () -> {
                    String key = "order" + sent.getAndIncrement();
                    var ignored = lost.send(new ProducerRecord<>("orders", key, "east"), (stored, failure) -> {
                        if (failure == null) {
                            acknowledged.add(key);
                        }
                    });
                },
                0,
                1,
                TimeUnit.MILLISECONDS);
        // On a busy machine the copy can take longer to start than the load takes.
        eventually()
                .ignoreExceptions()
                .until(() -> latest(TopicContents.read(cluster.bootstrapServer(), "orders", COMMITTED))
                        .containsKey("order0"));
        eventually().until(() -> acknowledged.size() > 5_000);
        primary.nodes().stream()
                .flatMap(node -> NodeProcess.of(node).stream())
                .toList()
                .forEach(NodeProcess::kill);
        long lostNs = System.nanoTime();
        load.shutdownNow();
        lost.close(Duration.ZERO);
        workspace.run("./lograft link promote east --force");
        try (var producer = TopicContents.producer(cluster.bootstrapServer(), Map.of())) {
            producer.send(new ProducerRecord<>("orders", "first", "west")).get();
        }
        long firstWriteMs = (System.nanoTime() - lostNs) / 1_000_000;
        Set<String> copied = latest(TopicContents.read(cluster.bootstrapServer(), "orders", COMMITTED))
                .keySet();
        assertTrue(copied.contains("first"), "the standby has its own first record");
        assertTrue(copied.contains("order0"), "the promotion keeps what was copied");
        System.out.printf(
                "drill: %d of %d acknowledged records missing, first write after %d ms%n",
                acknowledged.stream().filter(key -> !copied.contains(key)).count(), acknowledged.size(), firstWriteMs);
    }

    private static int leader(String servers, String topic) {
        return eventually()
                .ignoreExceptions()
                .until(
                        () -> describe(servers, topic)
                                .partitions()
                                .get(0)
                                .leader()
                                .id(),
                        id -> id > 0);
    }

    private static TopicDescription describe(String servers, String topic) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
        }
    }
}
