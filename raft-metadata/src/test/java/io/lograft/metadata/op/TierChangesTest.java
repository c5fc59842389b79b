package io.lograft.metadata.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.LograftException;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.internal.v1.TierChange;
import io.lograft.proto.internal.v1.TopicRestore;
import io.lograft.proto.tier.v1.MetadataBackup;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TierChangesTest {
    private static final Map<String, String> TIERED = Map.of(TierConfigs.ENABLE, "true");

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
}
