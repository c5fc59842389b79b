package io.lograft.metadata.op;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.RecordIds;
import io.lograft.metadata.image.SnapshotReader;
import io.lograft.metadata.image.SnapshotWriter;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.internal.v1.Adoption;
import io.lograft.proto.internal.v1.CommonLog;
import io.lograft.proto.internal.v1.LinkChange;
import io.lograft.proto.internal.v1.Promotions;
import io.lograft.proto.internal.v1.SourceAcls;
import io.lograft.proto.internal.v1.SourceTopic;
import io.lograft.proto.internal.v1.TierChange;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.AlterLinkRequest;
import io.lograft.proto.v1.ClusterLink;
import io.lograft.proto.v1.CreateAclsRequest;
import io.lograft.proto.v1.CreateLinkRequest;
import io.lograft.proto.v1.DeleteAclsRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LinkChangesTest {
    private static final TopicId ORDERS = new TopicId(5, 1L << 60);

    private final TestCluster cluster = TestCluster.ofBrokers(3);

    @BeforeEach
    void mirrorATopic() {
        run(creation("secret"));
        run(LinkChange.newBuilder()
                .setFollow(SourceTopic.newBuilder().setName("orders").setPartitions(1)));
    }

    @Test
    void aLinkSurvivesASnapshotAndDoesNotShowItsCredentials() {
        SnapshotReader reader = new SnapshotReader();
        SnapshotWriter.chunks(cluster.image(), 1 << 16).forEach(reader::accept);
        assertEquals(cluster.image(), reader.finish());
        assertFalse((cluster.image() + " " + cluster.image().links()).contains("secret"));
    }

    @Test
    void aLinkNeedsItsFeatureLevel() {
        ClusterImage old = new TestCluster(FeatureLevel.OLDEST).withBrokers(1).image();
        assertTrue(assertThrows(
                        LograftException.class,
                        () -> LinkChanges.hasEffect(old, creation("secret").build()))
                .getMessage()
                .contains("level 9"));
    }

    @Test
    void creationCanBeRepeatedButNotChanged() {
        assertFalse(LinkChanges.hasEffect(cluster.image(), creation("secret").build()));
        assertEquals(
                ErrorCode.LINK_EXISTS,
                assertThrows(LograftException.class, () -> run(creation("other")))
                        .code());
    }

    @Test
    void creationCannotBeRepeatedForARebuiltSource() {
        assertEquals(
                ErrorCode.LINK_EXISTS,
                assertThrows(
                                LograftException.class,
                                () -> run(creation("secret").setSourceClusterId("rebuilt")))
                        .code());
    }

    @Test
    void aLinkThatWouldNotFitASnapshotIsRefused() {
        LinkChange.Builder huge = LinkChange.newBuilder()
                .setAlter(AlterLinkRequest.newBuilder().putSourceConfig("key", "x".repeat(4 << 20)));
        assertEquals(
                ErrorCode.LINK_REFUSED,
                assertThrows(LograftException.class, () -> run(huge)).code());
    }

    @Test
    void aPromotionFencesTheCopyAndEndsTheConsentToTruncate() {
        int epoch = cluster.partition("orders", 0).leaderEpoch();
        promote();
        assertEquals(epoch + 1, cluster.partition("orders", 0).leaderEpoch());
        assertEquals("", cluster.image().links().ownerOf(ORDERS));
        assertFalse(cluster.image().links().require("old").getLink().getTruncate());
    }

    @Test
    void aclsFollowTheSourceUntilAPromotedTopicMayNeedThem() {
        Acl orders = read("orders");
        follow(orders, read("unrelated"));
        assertEquals(List.of(orders), cluster.image().links().require("old").getAclsList());
        follow();
        assertFalse(cluster.image().security().acls().contains(orders));

        follow(orders);
        promote();
        assertEquals(
                List.of(orders), MirroredAcls.revoked(cluster.image().links().require("old"), List.of()));
        follow();
        assertTrue(cluster.image().security().acls().contains(orders));
        assertEquals(List.of(), cluster.image().links().require("old").getAclsList());
    }

    @Test
    void aCopiedAclThatIsDeletedHereStaysDeleted() {
        Acl orders = read("orders");
        follow(orders);
        cluster.run(
                DeleteAcls::decide,
                DeleteAclsRequest.newBuilder().addFilters(orders).build());

        follow(orders);
        assertFalse(cluster.image().security().acls().contains(orders));

        follow();
        follow(orders);
        assertTrue(cluster.image().security().acls().contains(orders));
    }

    @Test
    void anAdoptedTopicLosesTheGrantsThatItsSourceRevoked() {
        promote();
        cluster.run(
                CreateAcls::decide,
                CreateAclsRequest.newBuilder()
                        .addAllAcls(List.of(read("orders"), read("other"), read("*")))
                        .build());
        run(LinkChange.newBuilder().setHold(RecordIds.bytes(ORDERS)));
        run(LinkChange.newBuilder()
                .setAdopt(Adoption.newBuilder().setOrigin(CommonLog.newBuilder().setTopicId(RecordIds.bytes(ORDERS)))));

        follow();

        assertEquals(
                Set.of(read("other"), read("*")),
                Set.copyOf(cluster.image().security().acls().stream().toList()));
    }

    @Test
    void aTieredMirrorKeepsEverythingWhenItsSourceBecomesCompacted() {
        tier();
        LinkChange.Builder compacted = LinkChange.newBuilder()
                .setFollow(SourceTopic.newBuilder()
                        .setName("orders")
                        .setPartitions(1)
                        .putAllConfigs(Map.of("cleanup.policy", "compact", "retention.ms", "5000")));

        run(compacted);

        assertEquals("-1", cluster.image().topic("orders").configs().get("retention.ms"));
        String problem =
                assertThrows(LograftException.class, () -> run(compacted)).getMessage();
        assertTrue(problem.contains("delete the copy"), problem);
    }

    private void tier() {
        for (int broker = 1; broker <= 3; broker++) {
            cluster.apply(TierChanges.records(
                    cluster.image(),
                    TierChange.newBuilder()
                            .setStoreId("store")
                            .setBindStore(broker)
                            .build(),
                    Set.of()));
        }
        cluster.run(
                AlterConfig::decide,
                AlterConfigTest.set("orders", Map.of(TierConfigs.ENABLE, "true", "local.retention.ms", "2000")));
    }

    @Test
    void aMirrorFollowsARetentionBelowItsLocalOne() {
        tier();
        run(LinkChange.newBuilder()
                .setFollow(SourceTopic.newBuilder()
                        .setName("orders")
                        .setPartitions(1)
                        .putConfigs("retention.ms", "1000")));
        Map<String, String> settings = cluster.image().topic("orders").configs();
        assertEquals(
                List.of("1000", "2000"), List.of(settings.get("retention.ms"), settings.get("local.retention.ms")));
    }

    private static Acl read(String topic) {
        return CreateAcls.complete(Acl.newBuilder()
                .setPrincipal("User:alice")
                .setOperation(AclOperation.ACL_OPERATION_READ)
                .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_TOPIC)
                .setResourceName(topic)
                .build());
    }

    private void follow(Acl... acls) {
        run(LinkChange.newBuilder().setAcls(SourceAcls.newBuilder().addAllAcls(List.of(acls))));
    }

    private void promote() {
        run(LinkChange.newBuilder()
                .setPromote(Promotions.newBuilder()
                        .addTopics(CommonLog.newBuilder()
                                .setTopicId(RecordIds.bytes(ORDERS))
                                .addEnds(7))));
    }

    private static LinkChange.Builder creation(String password) {
        return LinkChange.newBuilder()
                .setCreate(CreateLinkRequest.newBuilder()
                        .setLink(ClusterLink.newBuilder()
                                .setName("old")
                                .setTruncate(true)
                                .setAcls(true))
                        .putSourceConfig("sasl.jaas.config", password));
    }

    private void run(LinkChange.Builder change) {
        cluster.run(
                (image, request, nowMs) -> LinkChanges.decide(image, request),
                new LinkChanges.Request(change.setName("old").build(), ORDERS, Set.of(), 1));
    }
}
