package io.lograft.features.links.copy;

import static io.lograft.base.sim.Refusals.assertMentions;
import static io.lograft.base.sim.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.metadata.image.TestImages;
import io.lograft.proto.internal.v1.LinkChange;
import io.lograft.proto.internal.v1.MirrorOffsetsRequest;
import io.lograft.proto.internal.v1.PartitionNotes;
import io.lograft.proto.metadata.v1.PartitionMirror;
import io.lograft.proto.metadata.v1.PartitionNote;
import io.lograft.proto.v1.AlterLinkRequest;
import io.lograft.proto.v1.MirrorState;
import io.lograft.proto.v1.PromoteLinkRequest;
import io.lograft.proto.v1.PromoteLinkResponse;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The source and the copy of {@code orders} end at offset 10, and a group has committed offset 4 at the source. */
final class PromotionTest {
    private final LinkedCluster cluster = new LinkedCluster();
    private final FakeSource source = cluster.source;
    private final TopicId orders = cluster.mirror("orders", 10);

    @BeforeEach
    void theSourceIsQuiet() {
        source.endAt(10);
        source.commit("readers", "consumer", 4);
    }

    private PromoteLinkResponse promote(String topics, boolean force) {
        return cluster.test.await(() -> new Promotion(cluster.local, cluster.link())
                .run(PromoteLinkRequest.newBuilder()
                        .setTopics(topics)
                        .setForce(force)
                        .build()));
    }

    private void assertNotPromoted(String why) {
        assertRefused(ErrorCode.LINK_REFUSED, why, () -> promote("", false));
        assertEquals(LinkedCluster.LINK, cluster.mirrorOf("orders").getLink());
    }

    private void assertPromotedAt(long commonEnd) {
        assertEquals("", cluster.image().links().ownerOf(orders));
        assertEquals(commonEnd, cluster.mirrorOf("orders").getPartitions(0).getCommonEnd());
    }

    @Test
    void aQuietSourceIsPromotedWithItsLastOffsetsAndDeletions() {
        cluster.addCopiedOffset("gone", orders);
        assertEquals(1, promote("", false).getGroups());
        assertPromotedAt(10);
        assertEquals(
                List.of("gone deleted", "readers 4"),
                cluster.offsetWrites.stream()
                        .filter(MirrorOffsetsRequest::getLast)
                        .map(write -> write.getGroup() + " "
                                + (write.getDeleted()
                                        ? "deleted"
                                        : write.getOffsets(0).getOffset()))
                        .toList());
    }

    @Test
    void aPromotionCanBeRepeated() {
        promote("", false);
        source.down = true;
        assertEquals(
                MirrorState.MIRROR_STATE_PROMOTED,
                promote("", false).getTopics(0).getState());
        assertEquals(1, cluster.mirrorOf("orders").getGeneration());
    }

    @Test
    void aGroupOffsetIsNeverBeyondTheCopy() {
        source.commit("readers", "consumer", 99);
        promote("", false);
        assertEquals(10, cluster.offsetWrites.get(0).getOffsets(0).getOffset());
    }

    @Test
    void itWaitsForACopyThatCatchesUp() {
        cluster.report("orders", 7);
        cluster.test.loop.schedule(5_000, () -> cluster.report("orders", 10));
        promote("", false);
        assertPromotedAt(10);
    }

    @Test
    void aCopyThatStaysBehindRefusesIt() {
        cluster.report("orders", 7);
        assertNotPromoted("orders-0 is at offset 7 and the source was at 10");
    }

    @Test
    void anOpenTransactionRefusesIt() {
        source.bounds.put(Source.Bound.LAST_STABLE, 8L);
        assertNotPromoted("orders-0 has an open transaction");
    }

    @Test
    void aMemberThatReadsTheTopicRefusesIt() {
        source.assigned.add("orders");
        assertNotPromoted("group 'readers' still reads topic 'orders'");
    }

    @Test
    void aRecordWithinTheQuietSecondRefusesIt() {
        cluster.test.loop.schedule(990, () -> source.endAt(11));
        assertNotPromoted("orders-0 is still written");
    }

    @Test
    void aCommitWithinTheQuietSecondRefusesIt() {
        cluster.test.loop.schedule(990, () -> source.commit("readers", "consumer", 5));
        assertNotPromoted("group 'readers' still commits");
    }

    @Test
    void aQueueSettingThatIsMissingHereRefusesIt() {
        source.commit("jobs", "share", 2);
        source.queueSettings.put("share.delivery.count.limit", "3");
        assertNotPromoted("queue 'jobs' has share.delivery.count.limit=");
    }

    @Test
    void aTopicThatIsGoneAtTheSourceRefusesIt() {
        source.topics.clear();
        assertNotPromoted("is deleted at the source");
    }

    @Test
    void aPausedLinkRefusesIt() {
        cluster.change(
                LinkChange.newBuilder().setAlter(AlterLinkRequest.newBuilder().setPaused(true)));
        assertNotPromoted("resume it first");
    }

    @Test
    void aLostSourceNeedsForce() {
        source.down = true;
        cluster.report("orders", 7);
        assertNotPromoted("add --force");
        promote("", true);
        assertPromotedAt(7);
    }

    @Test
    void aPartitionWhoseLeaderIsSilentHasNothingInCommon() {
        cluster.reports.clear();
        promote("", true);
        assertPromotedAt(0);
    }

    @Test
    void aStoppedPartitionHasNothingInCommon() {
        PartitionNote.Builder stop = PartitionNote.newBuilder()
                .setTopicId(TestImages.bytes(orders))
                .setState(PartitionMirror.newBuilder().setStopped("it differs"));
        cluster.change(
                LinkChange.newBuilder().setNotes(PartitionNotes.newBuilder().addNotes(stop)));
        promote("", true);
        assertPromotedAt(0);
    }

    @Test
    void onlyMatchingTopicsArePromotedAndUnmirroredOnesAreReported() {
        cluster.mirror("payments", 10);
        source.create("orders-new", 2);
        assertRefused(ErrorCode.LINK_REFUSED, "mirrors no topic that matches", () -> promote("other", false));
        assertMentions(
                "topic 'orders-new' is left out", promote("orders.*", false).getWarningsList());
        assertEquals(LinkedCluster.LINK, cluster.mirrorOf("payments").getLink());
    }
}
