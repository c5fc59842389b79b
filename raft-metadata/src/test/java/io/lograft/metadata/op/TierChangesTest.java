package io.lograft.metadata.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.LograftException;
import io.lograft.metadata.balance.Balancing;
import io.lograft.metadata.balance.Evacuation;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.internal.v1.TierChange;
import io.lograft.proto.internal.v1.TopicRestore;
import io.lograft.proto.metadata.v1.ConfigRecord;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.SchemaRecord;
import io.lograft.proto.metadata.v1.ScramVerifier;
import io.lograft.proto.metadata.v1.SecurityRecord;
import io.lograft.proto.metadata.v1.Setting;
import io.lograft.proto.metadata.v1.StoredSchema;
import io.lograft.proto.metadata.v1.StoredVersion;
import io.lograft.proto.metadata.v1.UserRecord;
import io.lograft.proto.tier.v1.MetadataBackup;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.AddPartitionsRequest;
import io.lograft.proto.v1.AlterPartitionReassignmentsRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TierChangesTest {
    private static final Map<String, String> TIERED = Map.of(TierConfigs.ENABLE, "true");

    private static final MetadataRecord SECURITY = MetadataRecord.newBuilder()
            .setSecurity(SecurityRecord.newBuilder()
                    .addUsers(UserRecord.newBuilder()
                            .setName("alice")
                            .addVerifiers(ScramVerifier.newBuilder().setIterations(4_096)))
                    .addAddedAcls(Acl.newBuilder()
                            .setPrincipal("User:alice")
                            .setHost("*")
                            .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_TOPIC)
                            .setResourceName("t")
                            .setPatternType(AclPatternType.ACL_PATTERN_TYPE_LITERAL)
                            .setOperation(AclOperation.ACL_OPERATION_READ)
                            .setPermission(AclPermission.ACL_PERMISSION_ALLOW)))
            .build();
    private static final MetadataRecord SCHEMAS = MetadataRecord.newBuilder()
            .setSchemas(SchemaRecord.newBuilder()
                    .addSchemas(StoredSchema.newBuilder()
                            .setId(7)
                            .setGuid("guid")
                            .setFingerprint(ByteString.copyFromUtf8("print")))
                    .addVersions(StoredVersion.newBuilder()
                            .setSubject("s")
                            .setVersion(1)
                            .setId(7)))
            .build();

    private static TestCluster withStore(String store) {
        TestCluster cluster = TestCluster.ofBrokers(3);
        cluster.image()
                .brokers()
                .forEach(broker ->
                        apply(cluster, TierChange.newBuilder().setStoreId(store).setBindStore(broker.id())));
        return cluster;
    }

    private static void apply(TestCluster cluster, TierChange.Builder change) {
        cluster.apply(TierChanges.records(cluster.image(), change.build(), Set.of()));
    }

    private static String refusal(TestCluster cluster, Map<String, String> settings) {
        return cluster.run(AlterConfig::decide, AlterConfigTest.set("t", settings))
                .getError()
                .getMessage();
    }

    @Test
    void everyBrokerNeedsTheSameStore() {
        TestCluster cluster = withStore("shared");
        cluster.createTopic("t", 1, 3);
        apply(cluster, TierChange.newBuilder().setStoreId("private").setBindStore(2));
        assertEquals("shared", TierConfigs.storeId(cluster.image()));
        assertTrue(refusal(cluster, TIERED).contains("the brokers [2] have no usable tiered storage"));
    }

    @Test
    void aBrokerWithoutTheStoreGetsNoTieredReplica() {
        TestCluster cluster = withStore("shared");
        cluster.createTopic("t", 1, 1, TIERED);
        cluster.createTopic("wide", 1, 3, TIERED);
        int other = cluster.partition("t", 0).leader() % 3 + 1;
        apply(cluster, TierChange.newBuilder().setStoreId("private").setBindStore(other));
        var move = AlterPartitionReassignmentsRequest.newBuilder();
        move.addChangesBuilder().setTopic("t").addReplicas(other);
        var grow = AddPartitionsRequest.newBuilder().setName("t").setPartitions(6);

        String refusal = "the brokers [" + other + "] have no usable tiered storage";
        assertTrue(cluster.run(AlterPartitionReassignments::decide, move.build())
                .getError()
                .getMessage()
                .startsWith(refusal));
        assertEquals(
                "", cluster.run(AddPartitions::decide, grow.build()).getError().getMessage());
        assertTrue(
                cluster.image().topic("t").partitions().stream().noneMatch(partition -> partition.hasReplicaOn(other)));
        assertTrue(AddPartitions.decide(cluster.image(), grow.setName("wide").build(), Set.of(), 0)
                .reply()
                .getError()
                .getMessage()
                .startsWith(refusal));
    }

    @Test
    void aTopicThatInheritsTieringAndItsPlansAvoidABrokerWithoutTheStore() {
        TestCluster cluster = withStore("shared");
        cluster.apply(List.of(MetadataRecord.newBuilder()
                .setConfig(ConfigRecord.newBuilder()
                        .setCluster(true)
                        .addSet(Setting.newBuilder()
                                .setKey(TierConfigs.DEFAULT_ENABLE)
                                .setValue("true")))
                .build()));
        apply(cluster, TierChange.newBuilder().setStoreId("private").setBindStore(3));

        cluster.createTopic("t", 6, 1);

        ClusterImage image = cluster.image();
        assertEquals(0, image.counts().replicasOn(3));
        assertEquals(List.of(), Balancing.of(image, Map.of(), 10).changes());
        assertEquals(
                List.of(2, 2, 2),
                Evacuation.of(image, Map.of(), Set.of(1), Set.of(), 10).changes().stream()
                        .flatMap(change -> change.target().stream())
                        .toList());
    }

    @Test
    void noChangeDropsRemoteRecordsUnasked() {
        TestCluster cluster = withStore("shared");
        cluster.createTopic("t", 1, 3, TIERED);
        assertTrue(refusal(cluster, Map.of("cleanup.policy", "compact")).contains("cannot become compacted"));
        assertTrue(refusal(cluster, Map.of(TierConfigs.ENABLE, "false")).contains(TierConfigs.DELETE_ON_DISABLE));
        assertEquals("", refusal(cluster, Map.of(TierConfigs.ENABLE, "false", TierConfigs.DELETE_ON_DISABLE, "true")));
    }

    @Test
    void aRestoredTopicKeepsItsIdAndTheDefaultsThatItHad() {
        TestCluster lost = withStore("old");
        lost.run(AlterConfig::decide, AlterConfigTest.ofCluster("log.retention.ms", "-1"));
        lost.createTopic("t", 1, 3, TIERED);
        MetadataBackup backup = MetadataBackups.of(lost.image(), 1);

        TestCluster fresh = withStore("new");
        fresh.run(AlterConfig::decide, AlterConfigTest.ofCluster("log.retention.ms", "1000"));
        apply(fresh, TierChange.newBuilder().setStoreId("old").setBeginRestore(true));
        apply(
                fresh,
                TierChange.newBuilder()
                        .setStoreId("old")
                        .setRestoreTopic(TopicRestore.newBuilder()
                                .setTopic(backup.getTopics(0))
                                .addLeaderEpochs(7)));
        apply(fresh, TierChange.newBuilder().setStoreId("old").setEndRestore(true));

        TopicImage restored = fresh.image().topic("t");
        assertEquals(lost.image().topic("t").id(), restored.id());
        assertEquals("-1", restored.configs().get("retention.ms"));
        assertEquals(8, restored.partition(0).leaderEpoch());
        assertFalse(TierConfigs.isRestoring(fresh.image()));
    }

    @Test
    void aRestoreNeedsAnEmptyClusterWithAnotherStore() {
        TestCluster cluster = withStore("own");
        MetadataBackup backup = MetadataBackup.getDefaultInstance();
        assertTrue(assertThrows(LograftException.class, () -> TierChanges.validate(cluster.image(), "own", backup))
                .getMessage()
                .contains("new prefix"));
        cluster.createTopic("t", 1, 3);
        assertTrue(assertThrows(LograftException.class, () -> TierChanges.validate(cluster.image(), "old", backup))
                .getMessage()
                .contains("not empty"));
    }

    @Test
    void localRetentionMayNotExceedTheTotal() {
        TestCluster cluster = withStore("shared");
        cluster.createTopic("t", 1, 3, TIERED);
        assertTrue(refusal(cluster, Map.of("local.retention.ms", "-1")).contains("keeps more than retention.ms"));
        assertEquals("", refusal(cluster, Map.of("local.retention.bytes", "2000")));
        assertTrue(refusal(cluster, Map.of("retention.bytes", "1999")).contains("local.retention.bytes=2000"));
        assertEquals("", refusal(cluster, Map.of("retention.bytes", "2000")));
        assertTrue(assertThrows(
                        Throwable.class,
                        () -> cluster.createTopic(
                                "u", 1, 3, Map.of(TierConfigs.ENABLE, "true", "local.retention.ms", "604800001")))
                .getMessage()
                .contains("keeps more than retention.ms"));
    }

    @Test
    void aDefaultLocalRetentionRefusesNoTopic() {
        TestCluster cluster = withStore("shared");
        cluster.run(AlterConfig::decide, AlterConfigTest.ofCluster("log.local.retention.ms", "86400000"));
        cluster.createTopic("t", 1, 3, Map.of(TierConfigs.ENABLE, "true", "retention.ms", "3600000"));
        assertEquals("86400000", cluster.image().topic("t").configs().get("local.retention.ms"));
        assertEquals("", refusal(cluster, Map.of("retention.ms", "1000")));
    }

    @Test
    void aRestoredTopicMayHaveHadMoreLocalRetentionThanTheDefaultTotal() {
        TestCluster lost = withStore("old");
        lost.createTopic("t", 1, 3, Map.of(TierConfigs.ENABLE, "true", "local.retention.ms", "2000"));
        lost.run(AlterConfig::decide, AlterConfigTest.ofCluster("log.retention.ms", "1000"));
        assertEquals(
                1_000,
                TierConfigs.localRetentionMs(restored(lost).image().topic("t").configs()));
    }

    @Test
    void usersAclsAndSchemasComeBackAndLaterSchemaIdsAreSkipped() {
        TestCluster lost = withStore("old");
        lost.apply(List.of(SECURITY, SCHEMAS));
        ClusterImage image = restored(lost).image();
        assertEquals(lost.image().security().records(), image.security().records());
        assertEquals(lost.image().schemas().subjects(), image.schemas().subjects());
        assertEquals(
                lost.image().schemas().schemas().get(7),
                image.schemas().schemas().get(7));
        assertEquals(1_007, image.schemas().highestId());
    }

    @Test
    void everyChangeThatARestoreNeedsCallsForABackup() {
        TestCluster cluster = withStore("shared");
        List<Runnable> changes = List.of(
                () -> cluster.createTopic("t", 1, 3),
                () -> refusal(cluster, TIERED),
                () -> cluster.run(AlterConfig::decide, AlterConfigTest.ofCluster("num.partitions", "5")),
                () -> cluster.apply(List.of(SECURITY)),
                () -> cluster.apply(List.of(SCHEMAS)));
        for (Runnable change : changes) {
            ClusterImage before = cluster.image();
            change.run();
            assertTrue(MetadataBackups.differ(before, cluster.image()), "change " + changes.indexOf(change));
        }
        ClusterImage before = cluster.image();
        cluster.fence(1);
        apply(cluster, TierChange.newBuilder().setRaiseGeneration(true));
        assertFalse(MetadataBackups.differ(before, cluster.image()));
        assertEquals(1, MetadataBackups.of(cluster.image(), 1).getGeneration());
    }

    private static TestCluster restored(TestCluster lost) {
        MetadataBackup backup = MetadataBackups.of(lost.image(), 1);
        TestCluster fresh = withStore("new");
        TierChange.Builder change = TierChange.newBuilder().setStoreId("old");
        apply(fresh, change.setBeginRestore(true));
        backup.getRecordsList().forEach(record -> apply(fresh, change.setRestoreRecord(record)));
        backup.getTopicsList()
                .forEach(topic -> apply(
                        fresh, change.setRestoreTopic(TopicRestore.newBuilder().setTopic(topic))));
        apply(fresh, change.setEndRestore(true));
        return fresh;
    }
}
