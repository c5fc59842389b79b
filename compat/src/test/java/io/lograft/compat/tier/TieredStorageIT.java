package io.lograft.compat.tier;

import static io.lograft.compat.service.Workspace.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.lograft.cli.local.LocalCluster;
import io.lograft.cli.local.NodeProcess;
import io.lograft.compat.link.SourceLoad;
import io.lograft.compat.link.TopicContents;
import io.lograft.compat.service.Workspace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A cluster tiers to SeaweedFS under faults, loses all disks, and is restored. */
@Tag("long")
final class TieredStorageIT {
    private static final String COMMITTED = "read_committed";
    private static final String RESTORE = "restore --from " + SeaweedFs.BUCKET + "/old";
    private static final TopicPartition FIRST = new TopicPartition("plain", 0);

    private Workspace workspace;
    private SeaweedFs store;
    private LocalCluster cluster;

    @Test
    void historySurvivesFaultsAndTheLossOfAllDisks(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (Workspace opened = new Workspace(directory)) {
            workspace = opened;
            store = new SeaweedFs(workspace);
            try {
                startCluster("old");
                readHistory(writeUnderFaults());
                loseAndRestore();
            } finally {
                Workspace.kill(cluster);
            }
        }
    }

    private void startCluster(String prefix) throws Exception {
        cluster = workspace.planCluster();
        for (var node : cluster.nodes()) {
            Files.writeString(
                    node.configFile(),
                    store.options(prefix) + "remote.upload.interval.ms=2000\n",
                    StandardOpenOption.APPEND);
        }
        workspace.run("./lograft up");
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServer()));
    }

    /** Returns the number of records in each topic. */
    private int writeUnderFaults() throws Exception {
        try (Admin admin = admin()) {
            admin.createTopics(SourceLoad.TOPICS.stream()
                            .map(name -> new NewTopic(name, TopicContents.PARTITIONS, (short) 3)
                                    .configs(Map.of(
                                            "remote.storage.enable",
                                            "true",
                                            "local.retention.ms",
                                            "2000",
                                            "segment.ms",
                                            "2000",
                                            "cleanup.policy",
                                            name.equals("compacted") ? "compact" : "delete")))
                            .toList())
                    .all()
                    .get();
            SourceLoad load = new SourceLoad(cluster.bootstrapServer());
            try (load) {
                eventually().until(() -> offset(admin, OffsetSpec.earliestLocal()) > 0);
                for (String topic : List.of("plain", "transactional")) {
                    int leader = admin.describeTopics(List.of(topic))
                            .allTopicNames()
                            .get()
                            .get(topic)
                            .partitions()
                            .get(0)
                            .leader()
                            .id();
                    NodeProcess.of(cluster.node(leader)).orElseThrow().kill();
                    load.awaitRounds(20);
                    workspace.run("./lograft up");
                }
                store.signal("STOP");
                eventually()
                        .during(Duration.ofMinutes(1))
                        .pollInterval(Duration.ofSeconds(5))
                        .until(() -> {
                            load.awaitRounds(5);
                            return true;
                        });
                assertTrue(workspace
                        .start("./lograft doctor")
                        .expect(1)
                        .output()
                        .lines()
                        .anyMatch(line -> line.matches("FAIL.* tiered storage: .*")));
                store.signal("CONT");
            }
            eventually()
                    .until(() -> offset(admin, OffsetSpec.earliestLocal()) > 0.9 * offset(admin, OffsetSpec.latest()));
            assertEquals(0, offset(admin, OffsetSpec.earliest()));
            return 30 * load.rounds();
        }
    }

    private static long offset(Admin admin, OffsetSpec which) throws Exception {
        return admin.listOffsets(Map.of(FIRST, which))
                .partitionResult(FIRST)
                .get()
                .offset();
    }

    private void readHistory(int count) throws Exception {
        List<Integer> all = IntStream.range(0, count).boxed().toList();
        assertEquals(all, numbers("plain", COMMITTED));
        assertEquals(all, numbers("compressed", COMMITTED));
        assertEquals(all, numbers("transactional", "read_uncommitted"));
        assertEquals(all.stream().filter(number -> number / 30 % 3 != 0).toList(), numbers("transactional", COMMITTED));
        assertEquals(
                all,
                Files.readString(workspace
                                .run("./lograft consume plain --from-beginning --exit-at-end")
                                .out())
                        .lines()
                        .map(line -> Integer.valueOf(line.substring("value ".length())))
                        .sorted()
                        .toList());
        try (Admin admin = admin()) {
            assertEquals(0, offset(admin, OffsetSpec.forTimestamp(1)));
            admin.deleteRecords(Map.of(FIRST, RecordsToDelete.beforeOffset(5)))
                    .all()
                    .get();
            assertEquals(5, offset(admin, OffsetSpec.forTimestamp(1)));
        }
    }

    /** Accepts this many records of a topic, most of which are only in the store. */
    private List<String> work(int count) throws Exception {
        return Files.readAllLines(workspace
                .run("./lograft consume compressed --queue mailer --max-messages " + count)
                .out());
    }

    private List<Integer> numbers(String topic, String isolation) {
        return read(topic, isolation).values().stream()
                .map(record -> Integer.valueOf(record.split(" ", 4)[2]))
                .sorted()
                .toList();
    }

    private SortedMap<String, String> read(String topic, String isolation) {
        return TopicContents.read(cluster.bootstrapServer(), topic, isolation);
    }

    private void loseAndRestore() throws Exception {
        Map<String, Object> before = contents();
        List<String> worked = new ArrayList<>(work(100));
        workspace.run("./lograft queue config mailer share.delivery.count.limit=7");
        try (Admin admin = admin()) {
            admin.alterConsumerGroupOffsets("billing", Map.of(FIRST, new OffsetAndMetadata(100)))
                    .all()
                    .get();
        }
        long quietMs = System.currentTimeMillis();
        eventually()
                .until(() -> isSaved(
                        workspace
                                .start("./lograft " + RESTORE + " --dry-run --output json")
                                .expect(1)
                                .json(),
                        quietMs));
        Workspace.kill(cluster);
        workspace.run("./lograft down --wipe");
        startCluster("new");
        workspace.run("./lograft " + RESTORE + " --dry-run");
        assertTrue(isSaved(workspace.json(RESTORE), quietMs));
        assertEquals(before, contents());
        SortedMap<String, String> unread =
                new TreeMap<>(read("plain", COMMITTED).tailMap("0@%09d".formatted(100)));
        try (var group = TopicContents.consumer(cluster.bootstrapServer(), Map.of("group.id", "billing"))) {
            group.subscribe(List.of("plain"));
            assertEquals(unread, TopicContents.rest(group, "plain"));
        }
        assertTrue(workspace
                .run("./lograft queue config mailer")
                .output()
                .matches("(?s).*share.delivery.count.limit +7.*"));
        List<Integer> all = numbers("compressed", COMMITTED);
        worked.addAll(work(all.size() - worked.size()));
        assertEquals(
                all.stream().map(number -> "value " + number).sorted().toList(),
                worked.stream().sorted().toList());
        workspace.run("echo more | ./lograft produce plain");
    }

    private static boolean isSaved(JsonObject report, long atMs) {
        List<JsonObject> topics = report.getAsJsonArray("topics").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
        return report.get("metadataAtMs").getAsLong() > atMs
                && topics.size() == SourceLoad.TOPICS.size()
                && topics.stream()
                        .allMatch(topic -> topic.get("completeUntilMs").getAsLong() > atMs + 2_000)
                && topics.stream()
                                .filter(topic -> topic.get("groups").getAsInt() == 1)
                                .count()
                        == 2;
    }

    /** Each topic's settings and records; of the compacted one, the latest of each key. */
    private Map<String, Object> contents() throws Exception {
        Map<String, Object> contents = new HashMap<>();
        try (Admin admin = admin()) {
            for (String topic : SourceLoad.TOPICS) {
                ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
                contents.put(
                        topic + " settings",
                        admin.describeConfigs(List.of(resource)).all().get().get(resource).entries().stream()
                                .collect(Collectors.toMap(ConfigEntry::name, entry -> String.valueOf(entry.value()))));
                contents.put(
                        topic,
                        read(topic, COMMITTED).entrySet().stream()
                                .collect(Collectors.toMap(
                                        record -> record.getValue().split(" ", 2)[0],
                                        Object::toString,
                                        (older, newer) -> newer)));
            }
        }
        return contents;
    }
}
