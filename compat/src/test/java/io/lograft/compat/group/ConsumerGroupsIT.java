package io.lograft.compat.group;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.client.GroupDescription;
import io.lograft.client.GroupState;
import io.lograft.client.GroupType;
import io.lograft.compat.group.RunningMember.Kind;
import io.lograft.junit.LograftCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Groups of Kafka's Java consumers and Lograft's, on three brokers. */
class ConsumerGroupsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(40);
    private static final List<Integer> PARTITIONS = List.of(0, 1, 2, 3, 4, 5);
    private static LograftCluster cluster;

    private final List<RunningMember> started = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();

    @BeforeAll
    static void startCluster() {
        cluster = LograftCluster.start(
                3, Map.of("group.initial.rebalance.delay.ms", "0", "group.consumer.heartbeat.interval.ms", "100"));
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @AfterEach
    void stopMembers() {
        started.forEach(RunningMember::stop);
    }

    @ParameterizedTest
    @EnumSource(names = {"EAGER", "COOPERATIVE"})
    void aLiveGroupMigratesInBothDirectionsAndReadsEachRecordOnce(Kind classic) {
        String name = create("migrate-" + classic);
        RunningMember first = start(name, classic, Map.of());
        RunningMember second = start(name, classic, Map.of());
        GroupDescription group = share(name, GroupType.CLASSIC, first, second);
        assertEquals(classic == Kind.EAGER ? "range" : "cooperative-sticky", group.assignor());
        group.members().forEach(member -> {
            assertEquals(List.of(name), member.topics());
            assertEquals(3, member.assigned().size());
        });

        RunningMember third = start(name, classic == Kind.EAGER ? Kind.GRPC : Kind.CONSUMER, Map.of());
        share(name, GroupType.CONSUMER, first, second, third);
        second.stop();
        RunningMember fourth = start(name, classic == Kind.EAGER ? Kind.REGEX : Kind.GRPC, Map.of());
        share(name, GroupType.CONSUMER, first, third, fourth);
        third.stop();
        fourth.stop();
        share(name, GroupType.CLASSIC, first);
    }

    @ParameterizedTest
    @EnumSource(names = {"EAGER", "CONSUMER"})
    void restartsOfAStaticMemberAndOfTheCoordinatorRevokeNothing(Kind kind) throws Exception {
        String name = create("static-" + kind);
        GroupType type = kind == Kind.EAGER ? GroupType.CLASSIC : GroupType.CONSUMER;
        RunningMember first = start(name, kind, Map.of("group.instance.id", "a"));
        share(name, type, first);
        RunningMember second = start(name, kind, Map.of("group.instance.id", "b"));
        int epoch = share(name, type, first, second).groupEpoch();
        int revoked = second.revoked.get();

        try (Admin admin = admin()) {
            int coordinator = admin.describeConsumerGroups(List.of(name))
                    .all()
                    .get()
                    .get(name)
                    .coordinator()
                    .id();
            cluster.stopBroker(coordinator);
            share(name, type, first, second);
            first.stop();
            RunningMember successor = start(name, kind, Map.of("group.instance.id", "a"));
            assertEquals(epoch, share(name, type, successor, second).groupEpoch());
            assertEquals(revoked, second.revoked.get());
            cluster.startBroker(coordinator);
        }
    }

    @Test
    void groupsWithNamesThatOnlyKafkaAllowsCanBeAdministered() throws Exception {
        TopicPartition partition = new TopicPartition(create("names"), 0);
        try (Admin admin = admin()) {
            for (String name : List.of("a\nb", "x".repeat(Short.MAX_VALUE))) {
                admin.alterConsumerGroupOffsets(name, Map.of(partition, new OffsetAndMetadata(7)))
                        .all()
                        .get();
                assertEquals(
                        1, cluster.admin().describeGroup(name).join().offsets().size());
                cluster.admin().deleteGroup(name).join();
                assertEquals(
                        Map.of(),
                        admin.listConsumerGroupOffsets(name)
                                .partitionsToOffsetAndMetadata()
                                .get());
            }
        }
    }

    private static Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    private static String create(String topic) {
        cluster.createTopic(topic, PARTITIONS.size());
        return topic;
    }

    private RunningMember start(String topic, Kind kind, Map<String, Object> settings) {
        RunningMember member = new RunningMember(cluster, topic, kind, settings);
        started.add(member);
        return member;
    }

    /** Waits until the members share the topic evenly, then checks that a new record of each partition is read once. */
    private GroupDescription share(String name, GroupType type, RunningMember... members) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            Stream.of(members)
                    .forEach(member -> assertEquals(
                            PARTITIONS.size() / members.length,
                            member.partitions().size()));
            assertEquals(
                    PARTITIONS,
                    Stream.of(members)
                            .flatMap(member -> member.partitions().stream())
                            .sorted()
                            .toList());
            GroupDescription group = cluster.admin().describeGroup(name).join();
            assertEquals(type, group.type());
            assertEquals(GroupState.STABLE, group.state());
        });
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            for (int partition : PARTITIONS) {
                String value = "record " + sent.size();
                sent.add(value);
                assertDoesNotThrow(() -> producer.send(new ProducerRecord<>(name, partition, null, value))
                        .get());
            }
        }
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertEquals(
                        sent.stream().sorted().toList(),
                        started.stream()
                                .flatMap(member -> member.values.stream())
                                .sorted()
                                .toList()));
        return cluster.admin().describeGroup(name).join();
    }
}
