package io.lograft.metadata.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.internal.v1.Register;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.NodeFeatures;
import io.lograft.proto.v1.UpgradeFeaturesRequest;
import io.lograft.proto.v1.UpgradeFeaturesResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Raising the feature level, and who may join at which. */
class FeaturesTest {
    private static final NodeFeatures UPGRADED = node(1, FeatureLevel.NEWEST.number(), "0.1.0");

    private final TestCluster cluster = new TestCluster(FeatureLevel.OLDEST);

    private static NodeFeatures node(int id, int newest, String release) {
        return NodeFeatures.newBuilder()
                .setNodeId(id)
                .setConnected(true)
                .setRelease(release)
                .setOldestLevel(1)
                .setNewestLevel(newest)
                .build();
    }

    private UpgradeFeaturesResponse upgrade(boolean validateOnly, NodeFeatures... nodes) {
        UpgradeFeaturesRequest request = UpgradeFeaturesRequest.newBuilder()
                .setValidateOnly(validateOnly)
                .build();
        return cluster.run(Features::upgrade, new Features.Upgrade(request, List.of(nodes)));
    }

    @Test
    void theLevelIsRaisedOnceEveryNodeKnowsIt() {
        UpgradeFeaturesResponse dryRun = upgrade(true, UPGRADED);
        assertEquals(FeatureLevel.NEWEST.number(), dryRun.getLevel());
        assertEquals(FeatureLevel.OLDEST, cluster.image().level());

        UpgradeFeaturesResponse raised = upgrade(false, UPGRADED);
        assertEquals(1, raised.getPreviousLevel());
        assertEquals(FeatureLevel.NEWEST.number(), raised.getLevel());
        assertEquals(FeatureLevel.NEWEST, cluster.image().level());
        assertFalse(upgrade(false, UPGRADED).hasError());
    }

    @Test
    void anUpgradeAllowsKafkasSettingsAndLeavesAutoCreationOff() {
        cluster.withBrokers(1).createTopic("t", 1, 1);
        AlterConfigRequest compress = AlterConfigRequest.newBuilder()
                .setResource(ConfigResource.newBuilder().setTopic("t"))
                .putSet("compression.type", "lz4")
                .build();
        assertEquals(
                ErrorCode.UNSUPPORTED_VERSION.number(),
                cluster.run(AlterConfig::decide, compress).getError().getCodeValue());

        upgrade(false, UPGRADED);

        assertFalse(cluster.run(AlterConfig::decide, compress).hasError());
        assertFalse(TopicDefaults.STANDARD.overriddenBy(cluster.image()).autoCreate());
    }

    @Test
    void oneOlderNodeHoldsItBackAndIsNamed() {
        UpgradeFeaturesResponse refused = upgrade(false, UPGRADED, node(2, 1, ""), node(3, 1, "0.0.9"));
        assertEquals(ErrorCode.UNSUPPORTED_VERSION.number(), refused.getError().getCodeValue());
        String message = refused.getError().getMessage();
        assertTrue(message.contains("node 2 runs a release without feature levels"), message);
        assertTrue(message.contains("node 3 runs Lograft 0.0.9, which reads up to level 1"), message);
        assertEquals(FeatureLevel.OLDEST, cluster.image().level());
    }

    @Test
    void soDoesANodeThatIsDown() {
        UpgradeFeaturesResponse refused =
                upgrade(false, UPGRADED, NodeFeatures.newBuilder().setNodeId(3).build());
        assertTrue(refused.getError().getMessage().contains("node 3 is down"), refused::toString);
    }

    @Test
    void whoIsGoneForGoodIsNotWaitedForAndWhoRunsIsNotGone() {
        NodeFeatures dead = NodeFeatures.newBuilder().setNodeId(3).build();
        UpgradeFeaturesRequest request =
                UpgradeFeaturesRequest.newBuilder().addGone(3).addGone(2).build();
        UpgradeFeaturesResponse refused = cluster.run(
                Features::upgrade, new Features.Upgrade(request, List.of(UPGRADED, node(2, 1, "0.0.9"), dead)));
        assertTrue(refused.getError().getMessage().contains("node 2 runs Lograft 0.0.9"), refused::toString);
        assertFalse(refused.getError().getMessage().contains("node 3"), refused::toString);

        cluster.run(Features::upgrade, new Features.Upgrade(request, List.of(UPGRADED, dead)));
        assertEquals(FeatureLevel.NEWEST, cluster.image().level());
    }

    @Test
    void aBrokerThatCannotReadTheLevelIsToldWhichReleaseItNeeds() {
        Register older = cluster.registration(1, "").toBuilder()
                .clearOldestFeatureLevel()
                .clearNewestFeatureLevel()
                .build();
        assertTrue(register(older).done());
        upgrade(false, UPGRADED);
        Outcome refused = register(
                older.toBuilder().setIncarnation(TestCluster.bytes16(1, 99)).build());
        assertEquals(ErrorCode.UNSUPPORTED_VERSION, refused.code());
        assertTrue(refused.message().contains("start Lograft 0.3.0 or newer on it"), refused.message());
    }

    @Test
    void aBrokerThatDroppedTheLevelIsToldToRaiseItFirst() {
        Register later = cluster.registration(1, "").toBuilder()
                .setOldestFeatureLevel(5)
                .setNewestFeatureLevel(FeatureLevel.NEWEST.number())
                .build();
        Outcome refused = register(later);
        assertEquals(ErrorCode.UNSUPPORTED_VERSION, refused.code());
        assertTrue(refused.message().contains("lograft feature upgrade"), refused.message());
    }

    private Outcome register(Register body) {
        return cluster.run(RegisterBroker::decide, new RegisterBroker.Request(body, false))
                .outcome();
    }
}
