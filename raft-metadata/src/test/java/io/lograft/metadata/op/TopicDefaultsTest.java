package io.lograft.metadata.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicId;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.metadata.image.SnapshotReader;
import io.lograft.metadata.image.SnapshotWriter;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.internal.v1.PublishOptionsRequest;
import io.lograft.proto.metadata.v1.ConfigRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.Setting;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.ConfigEntry;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.ConfigSource;
import io.lograft.proto.v1.DeleteTopicRequest;
import io.lograft.proto.v1.DescribeConfigRequest;
import io.lograft.proto.v1.NodeFeatures;
import io.lograft.proto.v1.UpgradeFeaturesRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopicDefaultsTest {
    private TestCluster cluster = TestCluster.ofBrokers(3);

    @Test
    void aSingleBrokerCannotBeToldToCompact() {
        Map<String, String> compact = Map.of("log.cleanup.policy", "compact,delete");
        assertFalse(ClusterConfigs.BROKER.check(compact, List.of()).done());
        assertEquals(Outcome.DONE, ClusterConfigs.BROKER.check(Map.of("log.cleanup.policy", "delete"), List.of()));
        assertEquals(Outcome.DONE, ClusterConfigs.CLUSTER.check(compact, List.of()));
    }

    @Test
    void oldAndNewTopicsInheritADefaultUnlessTheyOverrideIt() throws IOException {
        cluster.createTopic("old", 1, 3);
        cluster.createTopic("own", 1, 3, Map.of("retention.ms", "5"));
        assertEquals("", setForCluster("log.retention.hours", "2"));
        cluster.createTopic("new", 1, 3);
        assertEquals(
                List.of(7_200_000L, 5L, 7_200_000L), List.of(retention("old"), retention("own"), retention("new")));

        setForCluster("log.retention.ms", "-1");
        ConfigEntry inherited = describe(ConfigResource.newBuilder().setTopic("old"), "retention.ms");
        assertEquals("-1", inherited.getValue());
        assertEquals(ConfigSource.CONFIG_SOURCE_CLUSTER, inherited.getSource());
        assertFalse(inherited.getIsSet());

        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        SnapshotWriter.write(cluster.image(), snapshot);
        assertEquals(
                cluster.image().topic("old"),
                SnapshotReader.read(new ByteArrayInputStream(snapshot.toByteArray()))
                        .topic("old"));

        cluster.run(
                AlterConfig::decide,
                AlterConfigTest.set("own", Map.of()).toBuilder()
                        .addRemove("retention.ms")
                        .build());
        assertEquals(-1, retention("own"));
    }

    @Test
    void anInheritedMinimumChangesEveryPartitionAndReachesTheBrokers() {
        cluster.createTopic("t", 2, 3);
        ClusterImage before = cluster.image();
        setForCluster("min.insync.replicas", "3");

        assertEquals(
                before.topic("t").partition(1).partitionEpoch() + 1,
                cluster.partition("t", 1).partitionEpoch());
        assertEquals(
                3, TopicConfigs.minInsyncReplicas(cluster.image().topic("t").configs()));
        assertTrue(ImageDelta.between(before, cluster.image())
                .configsChanged(before.topic("t").id()));
    }

    @Test
    void internalTopicsKeepTheSettingsThatCoordinatorsNeed() {
        cluster.run(
                CreateInternalTopic::decide,
                new CreateInternalTopic.Request(InternalTopics.CONSUMER_OFFSETS, List.of(), new TopicId(7, 7)));
        setForCluster("log.cleaner.delete.retention.ms", "0");
        setForCluster("min.insync.replicas", "1");
        assertEquals(
                Map.of("min.insync.replicas", "1"),
                cluster.image().topic(InternalTopics.CONSUMER_OFFSETS).inherited());

        Map<String, String> throttle =
                Map.of("leader.replication.throttled.replicas", "0:1", "cleanup.policy", "compact");
        assertEquals("", alter(AlterConfigTest.set(InternalTopics.CONSUMER_OFFSETS, throttle)));
        assertTrue(alter(AlterConfigTest.set(InternalTopics.CONSUMER_OFFSETS, Map.of("cleanup.policy", "delete")))
                .contains("depend on cleanup.policy"));
    }

    @Test
    void aDefaultForOneBrokerIsRefused() {
        assertTrue(alter(AlterConfigRequest.newBuilder()
                        .setResource(ConfigResource.newBuilder().setBroker(1))
                        .putSet("log.retention.ms", "1")
                        .build())
                .contains("set it for the cluster"));
    }

    @Test
    void aValueFromTheFilesAppliesOnceAllBrokersHaveIt() {
        cluster.createTopic("t", 1, 3);
        PublishOptionsRequest hour = options("log.retention.hours", "1");
        IntStream.rangeClosed(1, 3)
                .forEach(broker ->
                        publish(broker, hour.toBuilder().clearSettings().build()));
        publish(1, hour);
        publish(2, hour);
        publish(3, options("log.retention.hours", "2"));
        assertEquals(604_800_000, retention("t"));
        assertTrue(PublishOptions.withoutEffect(cluster.image(), 1).get(0).contains("differ in log.retention.hours"));

        publish(3, hour);
        assertEquals(3_600_000, retention("t"));
        assertEquals(List.of(), PublishOptions.withoutEffect(cluster.image(), 1));
        assertEquals(
                "3600000",
                describe(ConfigResource.newBuilder().setBroker(2), "log.retention.ms")
                        .getValue());

        publish(1, hour.toBuilder().clearSettings().build());
        assertEquals(3_600_000, retention("t"));
        setForCluster("log.retention.ms", "9");
        assertEquals(9, retention("t"));
    }

    @Test
    void brokersAgreeOnTheValueWhateverItsUnit() {
        cluster.createTopic("t", 1, 3);
        // Broker 3 is lost, and never publishes.
        publish(1, options("log.retention.hours", "720"));
        publish(2, options("log.retention.hours", "720"));
        publish(1, options("log.retention.ms", "2592000000"));
        publish(2, options("log.retention.minutes", "50000"));
        assertEquals(2_592_000_000L, retention("t"));

        publish(1, options("log.retention.ms", "3000000000"));
        assertEquals(3_000_000_000L, retention("t"));
        assertEquals(List.of(), PublishOptions.records(cluster.image(), 2, options("log.retention.minutes", "50000")));
    }

    @Test
    void aQueuesLimitIsNotSetToMinusOneWhileANodeWouldTakeThatForALimit() {
        assertEquals("", setForCluster("group.share.delivery.count.limit", "-1"));
        cluster = new TestCluster(new FeatureLevel(9, "0.2.0")).withBrokers(1);
        assertTrue(setForCluster("group.share.delivery.count.limit", "-1").contains("needs feature level 10"));
        assertEquals("", setForCluster("group.share.delivery.count.limit", "5"));
    }

    @Test
    void aLimitOfMinusOneInTheFilesIsPublishedOnlyFromLevelTen() {
        String option = "group.share.delivery.count.limit";
        cluster = TestCluster.ofBrokers(1);
        publish(1, options(option, "-1"));
        assertEquals("-1", QueueSettings.inForce(cluster.image(), "q").get(QueueSettings.DELIVERY_LIMIT));

        cluster = new TestCluster(new FeatureLevel(9, "0.2.0")).withBrokers(1);
        publish(1, options(option, "7"));
        assertEquals(7, QueueSettings.of(cluster.image(), "q").deliveryLimit());
        publish(1, options(option, "-1"));
        assertFalse(QueueSettings.inForce(cluster.image(), "q").containsKey(QueueSettings.DELIVERY_LIMIT));
    }

    @Test
    void anUpgradeDeletesAndCompactsNothing() {
        cluster = new TestCluster(new FeatureLevel(8, "0.1.0")).withBrokers(1);
        cluster.createTopic("t", 1, 1);
        assertTrue(setForCluster("log.retention.ms", "1").contains("needs feature level 9"));
        assertTrue(alter(AlterConfigTest.set("t", Map.of("max.message.bytes", "9MiB")))
                .contains("needs feature level 9"));
        assertTrue(alter(AlterConfigTest.set("t", Map.of("segment.bytes", "2147483647")))
                .contains("needs feature level 9"));
        cluster.apply(List.of(MetadataRecord.newBuilder()
                .setConfig(ConfigRecord.newBuilder()
                        .setCluster(true)
                        .addSet(Setting.newBuilder()
                                .setKey("log.cleanup.policy")
                                .setValue("compact,delete")))
                .build()));
        assertEquals(Map.of(), cluster.image().topic("t").configs());

        NodeFeatures node = NodeFeatures.newBuilder()
                .setNodeId(1)
                .setConnected(true)
                .setNewestLevel(FeatureLevel.NEWEST.number())
                .build();
        cluster.run(
                Features::upgrade, new Features.Upgrade(UpgradeFeaturesRequest.getDefaultInstance(), List.of(node)));
        PublishOptionsRequest hour = options("log.retention.hours", "1");
        publish(
                1,
                hour.toBuilder()
                        .putSettings("unclean.leader.election.enable", "true")
                        .setUpgraded(true)
                        .build());
        alter(AlterConfigTest.ofCluster("leader.replication.throttled.rate", "5000").toBuilder()
                .setReplace(true)
                .build());

        assertEquals(
                Map.of("retention.ms", "604800000", "unclean.leader.election.enable", "false"),
                cluster.image().topic("t").configs());
        assertTrue(PublishOptions.withoutEffect(cluster.image(), 1)
                .get(0)
                .endsWith("lograft config delete --cluster log.retention.ms"));
    }

    @Test
    void whatABrokersHeapCannotHoldIsRefused() {
        cluster.createTopic("t", 1, 3);
        publish(
                2,
                PublishOptionsRequest.newBuilder()
                        .putHeapLimits(HeapLimits.BATCH_BYTES, 16 << 20)
                        .putHeapLimits(HeapLimits.POOLS_BYTES, 100 << 20)
                        .putHeapLimits("group.state.bytes.max", 20 << 20)
                        .build());

        assertEquals("", alter(AlterConfigTest.set("t", Map.of("max.message.bytes", "16MiB"))));
        assertTrue(alter(AlterConfigTest.set("t", Map.of("max.message.bytes", "32MiB")))
                .contains("broker 2 allows; use less, or start it with LOGRAFT_HEAP_OPTS=-Xmx513m or more"));
        assertTrue(setForCluster("message.max.bytes", "17MiB").contains("broker 2"));
        assertEquals("", setForCluster("in.flight.bytes.max", "80MiB"));
        assertTrue(setForCluster("in.flight.bytes.max", "81MiB").contains("broker 2 allows at most"));
    }

    @Test
    void topicDeletionCanBeDisabled() {
        cluster.createTopic("t", 1, 3);
        setForCluster("delete.topic.enable", "false");
        assertTrue(cluster.run(
                        DeleteTopic::decide,
                        DeleteTopicRequest.newBuilder().setName("t").build())
                .hasError());
        assertNotNull(cluster.image().topic("t"));
    }

    private static PublishOptionsRequest options(String key, String value) {
        return PublishOptionsRequest.newBuilder()
                .putSettings(key, value)
                .putHeapLimits(HeapLimits.BATCH_BYTES, 8 << 20)
                .build();
    }

    private void publish(int broker, PublishOptionsRequest request) {
        assertTrue(cluster.run(
                        (image, asked, nowMs) -> PublishOptions.decide(image, cluster.current(broker), asked), request)
                .done());
    }

    private String setForCluster(String key, String value) {
        return alter(AlterConfigTest.ofCluster(key, value));
    }

    /** The error text; empty on success. */
    private String alter(AlterConfigRequest request) {
        return cluster.run(AlterConfig::decide, request).getError().getMessage();
    }

    private long retention(String topic) {
        return TopicSettings.of(cluster.image().topic(topic).configs()).retentionMs();
    }

    private ConfigEntry describe(ConfigResource.Builder resource, String name) {
        return DescribeConfig.describe(
                        cluster.image(),
                        DescribeConfigRequest.newBuilder().setResource(resource).build())
                .getEntriesList()
                .stream()
                .filter(entry -> entry.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
