package io.lograft.features.links.copy;

import static io.lograft.base.sim.Refusals.assertMentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.google.protobuf.ByteString;
import io.lograft.base.TopicId;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.proto.internal.v1.LinkChange;
import io.lograft.proto.v1.AlterLinkRequest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class TopicSyncTest {
    private final LinkedCluster cluster = new LinkedCluster();
    private final FakeSource source = cluster.source;

    /** Returns the problems. */
    private List<String> follow() {
        List<String> problems = new ArrayList<>();
        cluster.test.await(() ->
                new TopicSync(cluster.local, source, LinkedCluster.LINK).follow(source.topics.values(), problems::add));
        return problems;
    }

    /** The source has promoted its copy of a local topic at offset 5, and the local one now has this end. */
    private TopicId failOver(long localEnd, Map<String, String> settings) {
        TopicId id = cluster.createLocal("orders", settings);
        cluster.report("orders", localEnd);
        source.create("orders", 1);
        showOrigin(id, 1, cluster.image().clusterId());
        return id;
    }

    private void showOrigin(TopicId id, int generation, String clusterId) {
        source.origin.put(
                "link.origin.0", HexFormat.of().formatHex(id.toBytes()) + ":" + generation + ":1000:5:" + clusterId);
    }

    private void allowTruncation() {
        cluster.change(
                LinkChange.newBuilder().setAlter(AlterLinkRequest.newBuilder().setTruncate(true)));
    }

    @Test
    void aNewCopyGetsTheSourcesSettingsAndCountOfPromotions() {
        source.create("orders", 1);
        source.settings.put("retention.ms", "1234567");
        showOrigin(new TopicId(3, 3), 2, "third");
        assertEquals(List.of(), follow());
        assertEquals("1234567", cluster.image().topic("orders").configs().get("retention.ms"));
        assertEquals(2, cluster.mirrorOf("orders").getGeneration());
    }

    @Test
    void aSettingOfALaterFeatureLevelDoesNotHoldUpTheCopy() {
        LinkedCluster old = new LinkedCluster(new FeatureLevel(FeatureLevel.LINKS, "0.2.0"));
        Source.Settings indexed = new Source.Settings(Map.of("key.index.enable", "true"), Set.of("key.index.enable"));
        Source.Topic topic = source.create("orders", 1);
        assertEquals(Map.of(), TopicSync.copyOf(old.image(), topic, indexed).getConfigsMap());
        assertEquals(
                indexed.values(),
                TopicSync.copyOf(cluster.image(), topic, indexed).getConfigsMap());
    }

    @Test
    void aCopyRemembersWhenItGotMorePartitions() {
        cluster.mirror("orders", 0);
        Source.Topic first = source.topics.get("orders");
        source.topics.put("orders", new Source.Topic("orders", first.id(), 2, Map.of(), true));
        assertEquals(List.of(), follow());
        assertEquals(1_000, cluster.image().topic("orders").growths().get(0).getAtMs());
    }

    @Test
    void anUnreadableTopicHoldsUpNoOther() {
        source.topics.put("hidden", new Source.Topic("hidden", ByteString.EMPTY, 1, Map.of(), false));
        source.create("orders", 1);
        assertMentions("topic 'hidden': the link may not read it", follow());
        assertNull(cluster.image().topic("hidden"));
        assertEquals(LinkedCluster.LINK, cluster.mirrorOf("orders").getLink());
    }

    @Test
    void aRecreatedTopicIsNotFollowed() {
        cluster.mirror("orders", 0);
        source.create("orders", 2);
        assertMentions("recreated at the source", follow());
    }

    @Test
    void aPromotedTopicIsLeftAlone() {
        cluster.promote(cluster.mirror("orders", 3), 3);
        assertEquals(List.of(), follow());
        assertEquals("", cluster.mirrorOf("orders").getLink());
    }

    @Test
    void aLocalTopicIsAdoptedOnlyIfTheOriginNamesItWithAHigherCount() {
        TopicId id = failOver(5, Map.of());
        showOrigin(new TopicId(3, 3), 1, cluster.image().clusterId());
        assertMentions("another topic of this name", follow());
        showOrigin(id, 0, cluster.image().clusterId());
        assertMentions("another topic of this name", follow());
        assertEquals("", cluster.image().links().ownerOf(id));
    }

    @Test
    void aFailbackWithoutLocalRecordsNeedsNoConsent() {
        TopicId id = failOver(5, Map.of());
        assertEquals(List.of(), follow());
        assertEquals(LinkedCluster.LINK, cluster.image().links().of(id).getLink());
    }

    @Test
    void localRecordsAreHeldReadOnlyUntilTheOperatorAllowsTruncation() {
        TopicId id = failOver(8, Map.of());
        assertMentions("3 offsets here never reached the source", follow());
        assertEquals(LinkedCluster.LINK, cluster.mirrorOf("orders").getAdoptingLink());
        assertEquals(List.of(), cluster.offsetWrites);
        allowTruncation();
        assertEquals(List.of(), follow());
        assertEquals(5, cluster.image().links().of(id).getPartitions(0).getCommonEnd());
        assertEquals(5, cluster.offsetWrites.get(0).getOffsets(0).getOffset());
    }

    @Test
    void aCompactedTopicWithLocalRecordsIsReplaced() {
        TopicId id = failOver(8, Map.of("cleanup.policy", "compact"));
        assertMentions("deletes the whole topic", follow());
        allowTruncation();
        assertEquals(List.of(), follow());
        assertNotEquals(id, cluster.image().topic("orders").id());
    }

    @Test
    void aRestoredClusterHasNothingInCommon() {
        showOrigin(failOver(5, Map.of()), 1, "before-the-restore");
        assertMentions("5 offsets here may differ", follow());
    }

    @Test
    void anAdoptionWaitsForTheLeaders() {
        failOver(5, Map.of());
        cluster.reports.clear();
        assertMentions("waits for the leaders", follow());
    }
}
