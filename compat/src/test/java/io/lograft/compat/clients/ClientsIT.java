package io.lograft.compat.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.NewTopic;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.compat.Programs;
import io.lograft.junit.LograftCluster;
import io.lograft.junit.LograftTest;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kafka clients and the gRPC client read each other's records. Each client has a driver with two commands. {@code produce SERVERS
 * TOPIC NAME VALUE} writes a record and a tombstone with a header. {@code consume SERVERS TOPIC GROUP COUNT} prints {@code
 * key|value|header} lines and commits.
 */
@LograftTest(brokers = 3, options = "group.initial.rebalance.delay.ms=0")
@Tag("long")
class ClientsIT {
    private static final String VALUE = "compressible".repeat(20);

    @TempDir
    private Path scratch;

    private static Map<String, List<String>> drivers() {
        Path clients = Programs.ROOT.resolve("compat/clients");
        return new TreeMap<>(Map.of(
                "java4",
                javaDriver(Programs.kafkaLibraries().resolve("kafka-clients-4.3.1.jar")),
                "java2",
                javaDriver(Programs.installed("kafka-clients-2.8.2.jar")),
                "kcat",
                List.of(clients.resolve("kcat-driver").toString()),
                "kafkajs",
                List.of("node", clients.resolve("driver.js").toString()),
                "python",
                List.of(
                        Programs.installed("python/bin/python").toString(),
                        clients.resolve("driver.py").toString())));
    }

    /** With the class path of an application that has lograft-junit and this kafka-clients. */
    static List<String> javaDriver(Path kafkaClients) {
        String others = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.contains("kafka-clients-")
                        && !entry.matches(".*lograft-(kafka|feature-queues|feature-links)-.*"))
                .collect(Collectors.joining(File.pathSeparator));
        return Stream.concat(
                        Programs.java(kafkaClients + File.pathSeparator + others).stream(),
                        Stream.of(JavaDriver.class.getName()))
                .toList();
    }

    @Test
    void allReadEachOthersRecordsAndCommit(LograftCluster cluster, Producer producer, Consumer consumer)
            throws Exception {
        cluster.createTopic("mixed", 3);
        send(producer, "mixed", "grpc-kept", VALUE);
        send(producer, "mixed", "grpc-deleted", null);
        for (var driver : drivers().entrySet()) {
            Programs.run(
                    scratch,
                    "",
                    driver.getValue(),
                    "produce",
                    cluster.bootstrapServers(),
                    "mixed",
                    driver.getKey(),
                    VALUE);
        }
        List<String> expected = Stream.concat(Stream.of("grpc"), drivers().keySet().stream())
                .flatMap(name ->
                        Stream.of(name + "-kept|" + VALUE + "|origin=" + name, name + "-deleted|NULL|origin=" + name))
                .sorted()
                .toList();
        assertEquals(expected, readAll(consumer, "mixed"));
        assertAllRead(cluster, "mixed", expected, expected.size());
    }

    @Test
    void allReadACompactedTopicToItsEnd(LograftCluster cluster, Producer producer, Consumer consumer) throws Exception {
        cluster.admin()
                .createTopic(new NewTopic(
                        "table",
                        1,
                        3,
                        Map.of(
                                "cleanup.policy",
                                "compact",
                                "segment.bytes",
                                "1048576",
                                "max.compaction.lag.ms",
                                "1000")))
                .join();
        send(producer, "table", "a", "first");
        // Whole segments of which compaction leaves only empty batches.
        for (int i = 0; i < 12; i++) {
            send(producer, "table", "b", "x".repeat(400_000));
        }
        send(producer, "table", "b", "last");
        List<String> expected = List.of("a|first|origin=grpc", "b|last|origin=grpc");
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .pollInSameThread()
                .until(() -> readAll(consumer, "table").equals(expected));
        assertAllRead(cluster, "table", expected, 14);
    }

    @Test
    void theEmbeddedBrokerRunsBesideAnOldKafkaClient() throws Exception {
        assertEquals(
                List.of("app-deleted|NULL|origin=app", "app-kept|v|origin=app"),
                Programs.run(scratch, "", drivers().get("java2"), "embedded")
                        .lines()
                        .sorted()
                        .toList());
    }

    @Test
    void allSkipWhatAnOldKafkaClientAborted(LograftCluster cluster) throws Exception {
        cluster.createTopic("ledger", 1);
        Programs.run(scratch, "", drivers().get("java2"), "transact", cluster.bootstrapServers(), "ledger");
        for (var driver : drivers().entrySet()) {
            String group = driver.getKey() + "-ledger";
            String read = Programs.run(
                    scratch, "", driver.getValue(), "consume", cluster.bootstrapServers(), "ledger", group, "2");
            assertEquals(
                    List.of("first|v|origin=app", "last|v|origin=app"),
                    read.lines().toList(),
                    group);
        }
        assertEquals(Map.of(), cluster.admin().listGroupOffsets("aborted").join());
        assertEquals(
                4,
                cluster.admin()
                        .listGroupOffsets("last")
                        .join()
                        .get(new TopicPartition("ledger", 0))
                        .offset());
    }

    private void assertAllRead(LograftCluster cluster, String topic, List<String> expected, long offsets)
            throws Exception {
        for (var driver : drivers().entrySet()) {
            String group = driver.getKey() + "-" + topic;
            String read = Programs.run(
                    scratch,
                    "",
                    driver.getValue(),
                    "consume",
                    cluster.bootstrapServers(),
                    topic,
                    group,
                    Integer.toString(expected.size()));
            assertEquals(expected, read.lines().sorted().toList(), group);
            assertEquals(
                    offsets,
                    cluster.admin().listGroupOffsets(group).join().values().stream()
                            .mapToLong(offset -> offset.offset())
                            .sum(),
                    group);
        }
    }

    private static void send(Producer producer, String topic, String key, String value) {
        producer.send(new ProducerRecord(topic, key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8))
                        .withHeader("origin", "grpc".getBytes(UTF_8)))
                .join();
    }

    private static List<String> readAll(Consumer consumer, String topic) {
        List<TopicPartition> partitions = consumer.partitionsOf(topic);
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        List<String> lines = new ArrayList<>();
        while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
            for (ConsumerRecord record : consumer.poll(Duration.ofMillis(100))) {
                lines.add(new String(record.key(), UTF_8) + "|"
                        + (record.value() == null ? "NULL" : new String(record.value(), UTF_8)) + "|origin="
                        + new String(record.headers().get(0).value(), UTF_8));
            }
        }
        return lines.stream().sorted().toList();
    }
}
