package io.lograft.compat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.junit.LograftCluster;
import io.lograft.metadata.image.FeatureLevel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.errors.PreferredLeaderNotAvailableException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's Admin client on three nodes. */
@Timeout(180)
class AdminIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static LograftCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() {
        cluster = LograftCluster.start(3, Map.of("num.partitions", "2", "default.replication.factor", "2"));
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @Test
    void topicsAreCreatedOnFirstUseUntilTheClusterForbidsIt() throws Exception {
        send("__first-use", "none", "a");
        assertEquals(
                List.of(2, 2),
                partitions("__first-use").stream()
                        .map(partition -> partition.replicas().size())
                        .toList());

        alter(new ConfigResource(ConfigResource.Type.BROKER, ""), OpType.SET, "auto.create.topics.enable", "false");
        assertEquals("false", value(new ConfigResource(ConfigResource.Type.BROKER, "1"), "auto.create.topics.enable"));
        try (WireClient client = new WireClient(cluster.bootstrapServers())) {
            var request = new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName("second")));
            assertEquals(
                    Errors.UNKNOWN_TOPIC_OR_PARTITION.code(),
                    client.call(request, 13, MetadataResponseData.class)
                            .topics()
                            .find("second")
                            .errorCode());
        }
    }

    @Test
    void replicasGoWhereTheyAreAssigned() throws Exception {
        create("placed", Map.of(), 3, 1);
        admin.createPartitions(Map.of("placed", NewPartitions.increaseTo(2, List.of(List.of(2, 3)))))
                .all()
                .get();
        assertEquals(List.of(List.of(3, 1), List.of(2, 3)), replicas("placed"));

        TopicPartition first = new TopicPartition("placed", 0);
        var move = Map.of(first, Optional.of(new NewPartitionReassignment(List.of(2))));
        assertFails(
                InvalidReplicationFactorException.class,
                () -> admin.alterPartitionReassignments(
                                move, new AlterPartitionReassignmentsOptions().allowReplicationFactorChange(false))
                        .all()
                        .get());
        admin.alterPartitionReassignments(move).all().get();
        await().atMost(LIMIT).until(() -> replicas("placed").get(0).equals(List.of(2)));
        assertEquals(
                Map.of(), admin.listPartitionReassignments().reassignments().get());
        assertTrue(admin.describeLogDirs(List.of(2)).allDescriptions().get().get(2).values().stream()
                .anyMatch(directory -> directory.replicaInfos().containsKey(first)));
    }

    @ParameterizedTest
    @CsvSource({
        "BROKER, 2, leader.replication.throttled.rate, 50000",
        "BROKER_LOGGER, 3, io.lograft.broker, TRACE",
        "GROUP, a/b, consumer.session.timeout.ms, 50000"
    })
    void aSettingIsChangedAndRestored(ConfigResource.Type type, String name, String key, String value)
            throws Exception {
        ConfigResource resource = new ConfigResource(type, name);
        String before = value(resource, key);
        alter(resource, OpType.SET, key, value);
        assertEquals(value, value(resource, key));
        alter(resource, OpType.DELETE, key, null);
        assertEquals(before, value(resource, key));
    }

    @Test
    void listsAreEditedAndReplacingKeepsOnlyLograftsOwnSettings() throws Exception {
        create("edited", Map.of("flush", "async", "max.message.bytes", "20000000"), 1);
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "edited");
        assertEquals("20000000", value(topic, "max.message.bytes"));
        alter(topic, OpType.APPEND, "cleanup.policy", "compact");
        assertEquals("delete,compact", value(topic, "cleanup.policy"));
        alter(topic, OpType.SUBTRACT, "cleanup.policy", "delete");
        assertEquals("compact", value(topic, "cleanup.policy"));

        try (WireClient client = new WireClient(cluster.bootstrapServers())) {
            var request = new AlterConfigsRequestData();
            request.resources()
                    .add(new AlterConfigsResource()
                            .setResourceType(topic.type().id())
                            .setResourceName("edited"));
            client.call(request, 2, AlterConfigsResponseData.class);
        }
        assertEquals("delete", value(topic, "cleanup.policy"));
        assertEquals("async", value(topic, "flush"));
    }

    @Test
    void replacingClusterSettingsResetsOnlyThoseThatKafkaCanChange() throws Exception {
        ConfigResource defaults = new ConfigResource(ConfigResource.Type.BROKER, "");
        alter(defaults, OpType.SET, "partitions.per.broker.max", "12345");
        alter(defaults, OpType.SET, "group.members.max", "123");
        alter(defaults, OpType.SET, "leader.replication.throttled.rate", "50000");

        try (WireClient client = new WireClient(cluster.bootstrapServers())) {
            var request = new AlterConfigsRequestData();
            request.resources()
                    .add(new AlterConfigsResource()
                            .setResourceType(defaults.type().id()));
            client.call(request, 2, AlterConfigsResponseData.class);
        }
        assertEquals("12345", value(defaults, "partitions.per.broker.max"));
        assertEquals("123", value(defaults, "group.members.max"));
        assertNull(admin.describeConfigs(List.of(defaults))
                .all()
                .get()
                .get(defaults)
                .get("leader.replication.throttled.rate"));
    }

    @Test
    void aFollowersThrottleHoldsBackOnlyTheListedReplicas() throws Exception {
        String list = "follower.replication.throttled.replicas";
        List<TopicPartition> all = Stream.of(0, 1, 2)
                .map(index -> new TopicPartition("throttled", index))
                .toList();
        admin.createTopics(List.of(new NewTopic("throttled", Map.of(0, List.of(1), 1, List.of(1), 2, List.of(1)))
                        .configs(Map.of(list, "0:3,1:3"))))
                .all()
                .get();
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            for (int i = 0; i < 18; i++) {
                producer.send(new ProducerRecord<>("throttled", i % 3, "", "x".repeat(500_000)))
                        .get();
            }
        }
        ConfigResource follower = new ConfigResource(ConfigResource.Type.BROKER, "3");
        alter(follower, OpType.SET, "follower.replication.throttled.rate", "1");

        var move = Optional.of(new NewPartitionReassignment(List.of(1, 3)));
        admin.alterPartitionReassignments(Map.of(all.get(0), move, all.get(1), move, all.get(2), move))
                .all()
                .get();
        Callable<Set<TopicPartition>> moving = () -> admin.listPartitionReassignments(Set.copyOf(all))
                .reassignments()
                .get()
                .keySet();
        await().atMost(LIMIT).during(Duration.ofSeconds(1)).until(moving, Set.of(all.get(0), all.get(1))::equals);

        alter(new ConfigResource(ConfigResource.Type.TOPIC, "throttled"), OpType.SET, list, "0:3");
        await().atMost(LIMIT).during(Duration.ofSeconds(1)).until(moving, Set.of(all.get(0))::equals);

        alter(follower, OpType.DELETE, "follower.replication.throttled.rate", null);
        await().atMost(LIMIT).until(moving, Set::isEmpty);
    }

    @Test
    void theQuorumAndTheFeatureLevelAreDescribed() throws Exception {
        assertEquals(
                3, admin.describeMetadataQuorum().quorumInfo().get().voters().size());
        assertEquals(
                FeatureLevel.NEWEST.number(),
                admin.describeFeatures()
                        .featureMetadata()
                        .get()
                        .finalizedFeatures()
                        .get("lograft.version")
                        .maxVersionLevel());
        assertFails(
                InvalidUpdateVersionException.class,
                () -> admin.updateFeatures(
                                Map.of(
                                        "lograft.version",
                                        new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE)),
                                new UpdateFeaturesOptions())
                        .all()
                        .get());
        assertFails(
                InvalidRequestException.class,
                () -> admin.unregisterBroker(1).all().get());
    }

    @ParameterizedTest
    @ValueSource(strings = {"uncompressed", "gzip", "snappy", "lz4", "zstd"})
    void theLeaderStoresEveryBatchInTheTopicsCodec(String type) throws Exception {
        create(type, Map.of("compression.type", type, "message.timestamp.type", "LogAppendTime"), 1, 2);
        List<String> codecs = List.of("none", "gzip", "snappy", "lz4", "zstd");
        List<String> expected = new ArrayList<>();
        for (String codec : codecs) {
            expected.add(type.replace("uncompressed", "none")
                    + send(type, codec, codec).timestamp());
        }

        List<String> stored = new ArrayList<>();
        fetchFromFirstBroker(type).batches().forEach(batch -> {
            batch.ensureValid();
            stored.add(batch.compressionType().name + batch.maxTimestamp());
        });
        assertEquals(expected, stored);
        assertEquals(codecs, valuesOnFirstBroker(type));
    }

    @Test
    void aBatchThatGrowsTooLargeByConversionIsRefused() throws Exception {
        create("inflated", Map.of("compression.type", "uncompressed", "max.message.bytes", "2000"), 1);
        assertFails(RecordTooLargeException.class, () -> send("inflated", "gzip", "a".repeat(5_000)));
        assertEquals(List.of(), valuesOnFirstBroker("inflated"));
    }

    @Test
    void replicasConvergeAfterUncleanElections() throws Exception {
        List<String> topics = List.of("automatic", "requested", "over-grpc", "enabled-later");
        for (String topic : topics) {
            create(
                    topic,
                    Map.of(
                            "min.insync.replicas",
                            "1",
                            "unclean.leader.election.enable",
                            Boolean.toString(topic.equals("automatic"))),
                    1,
                    2);
            send(topic, "none", "shared");
        }
        cluster.stopBroker(2);
        for (String topic : topics) {
            send(topic, "none", "lost");
            send(topic, "none", "lost too");
        }
        cluster.stopBroker(1);
        cluster.startBroker(2);

        await().atMost(LIMIT).until(() -> partitions("requested").get(0).isr().isEmpty());
        assertFails(PreferredLeaderNotAvailableException.class, () -> elect(ElectionType.PREFERRED, "requested"));
        elect(ElectionType.UNCLEAN, "requested");
        assertEquals(
                1, cluster.admin().electUncleanLeaders("over-grpc", List.of()).get());
        alter(
                new ConfigResource(ConfigResource.Type.TOPIC, "enabled-later"),
                OpType.SET,
                "unclean.leader.election.enable",
                "true");
        for (String topic : topics) {
            assertEquals(1, send(topic, "none", "new").offset());
        }

        cluster.startBroker(1);
        for (String topic : topics) {
            await().atMost(LIMIT).until(() -> partitions(topic).get(0).isr().size() == 2);
            elect(ElectionType.PREFERRED, topic);
            send(topic, "none", "last");
            assertEquals(List.of("shared", "new", "last"), valuesOnFirstBroker(topic));
        }
    }

    private static void elect(ElectionType type, String topic) throws Exception {
        admin.electLeaders(type, Set.of(new TopicPartition(topic, 0))).all().get();
    }

    private static void create(String topic, Map<String, String> configs, Integer... replicas) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(replicas))).configs(configs)))
                .all()
                .get();
    }

    private static List<TopicPartitionInfo> partitions(String topic) throws Exception {
        return admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .partitions();
    }

    private static List<List<Integer>> replicas(String topic) throws Exception {
        return partitions(topic).stream()
                .map(partition -> partition.replicas().stream().map(Node::id).toList())
                .toList();
    }

    private static void alter(ConfigResource resource, OpType operation, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(
                        Map.of(resource, List.of(new AlterConfigOp(new ConfigEntry(key, value), operation))))
                .all()
                .get();
    }

    private static String value(ConfigResource resource, String key) throws Exception {
        return admin.describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .get(key)
                .value();
    }

    private static RecordMetadata send(String topic, String codec, String value) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers(), "compression.type", codec),
                new StringSerializer(),
                new StringSerializer())) {
            return producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    private static MemoryRecords fetchFromFirstBroker(String topic) throws IOException {
        try (WireClient client = new WireClient(cluster.bootstrapServers())) {
            return (MemoryRecords)
                    client.call(Requests.fetch(topic, Uuid.ZERO_UUID, Requests.at(0, 0)), 12, FetchResponseData.class)
                            .responses()
                            .get(0)
                            .partitions()
                            .get(0)
                            .records();
        }
    }

    private static List<String> valuesOnFirstBroker(String topic) throws IOException {
        List<String> values = new ArrayList<>();
        fetchFromFirstBroker(topic)
                .records()
                .forEach(record ->
                        values.add(StandardCharsets.UTF_8.decode(record.value()).toString()));
        return values;
    }

    private static void assertFails(Class<? extends Exception> cause, Executable call) {
        assertInstanceOf(cause, assertThrows(ExecutionException.class, call).getCause());
    }
}
