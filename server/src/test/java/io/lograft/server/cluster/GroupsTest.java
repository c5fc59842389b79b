package io.lograft.server.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicPartition;
import io.lograft.client.GroupDescription;
import io.lograft.client.GroupMemberDescription;
import io.lograft.client.GroupState;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.client.RecordMetadata;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.features.api.monitoring.MetricGroup;
import io.lograft.server.metrics.MetricTable;
import io.lograft.server.metrics.PageNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AdminClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three members share six partitions of three real nodes, whatever of it dies. */
@Tag("integration")
@Tag("long")
class GroupsTest {
    private static final Duration TAKEOVER = Duration.ofSeconds(10);
    private static final int PARTITIONS = 6;

    @TempDir
    private Path temp;

    private final List<MemberProcess> members = new ArrayList<>();
    private final Set<String> written = new TreeSet<>();
    private ThreeNodes nodes;
    private LograftClient client;
    private Producer producer;

    @AfterEach
    void endAll() {
        members.forEach(MemberProcess::close);
        if (client != null) {
            client.close();
        }
        nodes.close();
    }

    @Test
    void aGroupReadsOnThroughTheDeathOfMembersAndNodes() {
        start();
        write();
        await().atMost(ThreeNodes.PATIENCE).until(() -> everythingIsRead());

        MemberProcess killed = members.get(0);
        killed.kill();
        write();
        await().atMost(TAKEOVER).until(() -> everythingIsRead());
        await().atMost(ThreeNodes.PATIENCE).until(() -> isShared(2));

        Map<String, List<TopicPartition>> before = assigned();
        int epoch = describe().groupEpoch();
        int coordinator = coordinator();
        nodes.node(coordinator).kill();
        write();
        await().atMost(ThreeNodes.PATIENCE).until(() -> everythingIsRead());
        nodes.start(nodes.node(coordinator));
        awaitAllInSync();

        for (NodeProcess node : nodes.all()) {
            write();
            assertEquals(143, node.stop());
            write();
            nodes.start(node);
            nodes.awaitReady(node);
            awaitAllInSync();
        }
        write();
        await().atMost(ThreeNodes.PATIENCE).until(() -> everythingIsRead());
        assertEquals(epoch, describe().groupEpoch(), "a rebalance");
        assertEquals(before, assigned());
        assertTrue(nodes.all().stream().allMatch(node -> metrics(node).contains("lograft_group_rebalances_total 0.0")));
        for (MemberProcess alive : members.subList(1, 3)) {
            List<String> read = alive.read();
            assertEquals(new HashSet<>(read).size(), read.size(), "a living member got records twice");
        }
    }

    @Test
    void theMetricsPageOfTheCoordinatorSaysHowFarAGroupIsBehind() {
        start();
        write();
        client.admin()
                .queues()
                .reset("workers", Map.of(new TopicPartition("flights", 0), new OffsetAndMetadata(4)))
                .join();
        await().atMost(ThreeNodes.PATIENCE).until(() -> everythingIsRead());
        // The metric is sampled, so a lag of 0 can be from before the records were written.
        await().atMost(ThreeNodes.PATIENCE)
                .ignoreExceptions()
                .until(() -> describe().offsets().values().stream()
                                .mapToLong(committed -> committed.offset())
                                .sum()
                        == PARTITIONS * 10);
        awaitLag(0);
        members.forEach(MemberProcess::kill);
        write();
        awaitLag(PARTITIONS * 10);
        await().atMost(ThreeNodes.PATIENCE)
                .until(() -> nodes.all().stream()
                        .anyMatch(node -> node.get("/metrics")
                                .contains("lograft_queue_waiting_records{queue=\"workers\",topic=\"flights\"} 16.0")));
        nodesShowWhatTheTableOfMetricsSays();
    }

    private void awaitLag(int records) {
        String labels = "{group=\"readers\",topic=\"flights\"} ";
        await().atMost(ThreeNodes.PATIENCE).untilAsserted(() -> {
            List<String> lines = nodes.node(coordinator())
                    .get("/metrics")
                    .lines()
                    .filter(line -> line.contains(labels))
                    .toList();
            assertTrue(lines.contains("lograft_group_lag_records" + labels + records + ".0"), lines::toString);
            assertTrue(lines.stream().anyMatch(line -> line.startsWith("lograft_group_lag_seconds")), lines::toString);
        });
    }

    /** Each by itself, and together all of it. */
    private void nodesShowWhatTheTableOfMetricsSays() {
        Map<String, String> known = new TreeMap<>();
        for (MetricGroup group : MetricTable.groups()) {
            // SecureNodesTest covers those of nodes with TLS, and LinkAdminIT those that exist per link.
            if (!List.of("Security", "Cluster links").contains(group.title())) {
                group.metrics()
                        .forEach(metric -> known.put(
                                metric.fullName(), metric.kind().name().toLowerCase(Locale.ROOT)));
            }
        }
        NewTopic again = new NewTopic("flights", PARTITIONS, 3);
        assertThrows(
                CompletionException.class,
                () -> client.admin().createTopic(again).join(),
                "one request fails");
        try (AdminClient kafka = AdminClient.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
            assertThrows(
                    ExecutionException.class,
                    () -> kafka.deleteTopics(List.of("absent")).all().get(),
                    "one Kafka request fails");
        }
        Map<String, String> shown = new TreeMap<>();
        nodes.all().forEach(node -> shown.putAll(PageNames.of(metrics(node))));
        assertEquals(known, shown);
    }

    private static String metrics(NodeProcess node) {
        return await().atMost(ThreeNodes.PATIENCE).until(() -> node.get("/metrics"), page -> page.startsWith("200"));
    }

    private void start() {
        nodes = new ThreeNodes(temp);
        nodes.start();
        client = LograftClient.connect(nodes.bootstrap());
        producer = client.producer();
        client.admin().createTopic(new NewTopic("flights", PARTITIONS, 3)).join();
        for (int i = 0; i < 3; i++) {
            members.add(new MemberProcess(temp.resolve("member-" + i), nodes.bootstrap(), "flights"));
        }
        await().atMost(ThreeNodes.PATIENCE).ignoreExceptions().until(() -> isShared(3));
    }

    /** Whether so many members have the same number of partitions each, and none is on its way. */
    private boolean isShared(int count) {
        GroupDescription group = describe();
        return group.state() == GroupState.STABLE
                && group.members().size() == count
                && group.members().stream().allMatch(member -> member.assigned().size() == PARTITIONS / count);
    }

    /** By member. */
    private Map<String, List<TopicPartition>> assigned() {
        return describe().members().stream()
                .collect(Collectors.toMap(GroupMemberDescription::memberId, GroupMemberDescription::assigned));
    }

    private GroupDescription describe() {
        return client.admin().describeGroup("readers").join();
    }

    private int coordinator() {
        int partition = GroupCoordinator.partitionOf("readers", 50);
        return client.admin()
                .describeTopic(GroupCoordinator.TOPIC)
                .join()
                .partitions()
                .get(partition)
                .leader();
    }

    private void awaitAllInSync() {
        await().atMost(ThreeNodes.PATIENCE)
                .ignoreExceptions()
                .until(() -> client.admin().describeTopic(GroupCoordinator.TOPIC).join().partitions().stream()
                        .allMatch(partition -> partition.isr().size() == 3));
    }

    /** Ten records into each partition. */
    private void write() {
        List<CompletableFuture<RecordMetadata>> sent = new ArrayList<>();
        for (int i = 0; i < PARTITIONS * 10; i++) {
            sent.add(producer.send(
                    new ProducerRecord("flights", "record".getBytes(UTF_8)).withPartition(i % PARTITIONS)));
        }
        sent.forEach(record ->
                written.add(record.join().partition() + "@" + record.join().offset()));
    }

    private boolean everythingIsRead() {
        return members.stream()
                .flatMap(member -> member.read().stream())
                .collect(Collectors.toSet())
                .containsAll(written);
    }
}
