package io.lograft.server.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real node whose only replica of a partition loses data. */
@NullMarked
@Tag("integration")
class OnlyReplicaTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Within the first batch, which follows a header of 64 bytes. */
    private static final int DAMAGED_BYTE = 64 + 40;

    @Test
    void anUnmountedVolumeComesBackWholeAndDamageNeedsOneCommand(@TempDir Path temp) throws IOException {
        Path volume = temp.resolve("volume");
        try (NodeProcess node = new NodeProcess(1, temp.resolve("node"))) {
            start(node, volume);
            try (LograftClient client = LograftClient.connect(node.clientAddress())) {
                client.admin().createTopic(new NewTopic("t", 1, 1)).join();
            }
            assertEquals(0, send(node));
            node.kill();

            start(node, temp.resolve("mount point"));
            awaitMetric(node, "lograft_partitions_data_lost 1.0");
            assertTrue(node.log().contains("lograft topic elect-leaders --accept-loss"), node.log());
            node.kill();

            start(node, volume);
            assertEquals(1, send(node));
            awaitMetric(node, "lograft_lossy_elections_total{cause=\"accepted\"} 0.0");
            node.stop();

            damageFirstBatch(volume);
            start(node, volume);
            try (LograftClient client = LograftClient.connect(node.clientAddress())) {
                readUntilTheDamageIsFound(client, node);
                awaitMetric(node, "lograft_replicas_damaged_total 1.0");
                assertEquals(1, client.admin().acceptLoss("", List.of(), false).join());
            }
            assertEquals(0, send(node));
            awaitMetric(node, "lograft_lossy_elections_total{cause=\"accepted\"} 1.0");
        }
    }

    @Test
    @Tag("long")
    void metadataFromAnOlderCopyDeletesNoNewerTopic(@TempDir Path temp) throws IOException {
        Path volume = temp.resolve("volume");
        Path home = temp.resolve("node");
        try (NodeProcess node = new NodeProcess(1, home)) {
            start(node, volume);
            node.stop();
            copy(home, temp.resolve("backup"));

            start(node, volume);
            try (LograftClient client = LograftClient.connect(node.clientAddress())) {
                client.admin().createTopic(new NewTopic("t", 1, 1)).join();
            }
            assertEquals(0, send(node));
            node.stop();
            Files.move(home, temp.resolve("lost"));
            Files.move(temp.resolve("backup"), home);
            // The restored metadata grows past every version that the volume has seen.
            start(node, temp.resolve("mount point"));
            try (LograftClient client = LograftClient.connect(node.clientAddress())) {
                for (int later = 0; later < 30; later++) {
                    client.admin().createTopic(new NewTopic("u" + later, 1, 1)).join();
                }
            }
            node.stop();

            start(node, volume);
            await().atMost(PATIENCE).until(() -> directoryOfTopic(volume).contains("~"));
            assertTrue(directoryOfTopic(volume).contains(".unknown~"), directoryOfTopic(volume));
        }
    }

    private static String directoryOfTopic(Path volume) throws IOException {
        try (Stream<Path> files = Files.list(volume)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("t-0."))
                    .findFirst()
                    .orElse("");
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private static void start(NodeProcess node, Path volume) {
        node.start("", "data.dirs=" + volume);
        await().atMost(PATIENCE).until(() -> node.ready() || !node.running());
        assertTrue(node.running(), node.log());
    }

    /** Returns the record's offset. */
    private static long send(NodeProcess node) {
        try (LograftClient client = LograftClient.connect(node.clientAddress());
                Producer producer = client.producer()) {
            return producer.send(new ProducerRecord("t", "value".getBytes(UTF_8)))
                    .join()
                    .offset();
        }
    }

    /** Recovery after a clean stop does not read the batch. */
    private static void readUntilTheDamageIsFound(LograftClient client, NodeProcess node) {
        try (Consumer consumer = client.consumer()) {
            Set<TopicPartition> partitions = Set.of(new TopicPartition("t", 0));
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            await().atMost(PATIENCE).until(() -> {
                assertTrue(consumer.poll(Duration.ofMillis(200)).isEmpty());
                return node.get("/metrics").contains("lograft_partitions_data_lost 1.0");
            });
        }
    }

    private static void awaitMetric(NodeProcess node, String line) {
        await().atMost(PATIENCE).until(() -> node.get("/metrics").contains(line));
    }

    private static void damageFirstBatch(Path volume) throws IOException {
        try (Stream<Path> files = Files.walk(volume)) {
            Path segment = files.filter(file -> file.endsWith("00000000000000000000.log"))
                    .findFirst()
                    .orElseThrow();
            try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
                file.seek(DAMAGED_BYTE);
                int original = file.read();
                file.seek(DAMAGED_BYTE);
                file.write(~original);
            }
        }
    }
}
