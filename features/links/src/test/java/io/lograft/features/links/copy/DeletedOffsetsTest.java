package io.lograft.features.links.copy;

import static io.lograft.base.sim.Refusals.assertMentions;
import static io.lograft.base.sim.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.proto.internal.v1.MirrorOffsetsRequest;
import io.lograft.proto.v1.MirrorPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The group {@code readers} has a copied offset that the last round did not see at the source. */
final class DeletedOffsetsTest {
    private final LinkedCluster cluster = new LinkedCluster();
    private final TopicId orders = cluster.mirror("orders", 10);
    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void copyAnOffset() {
        cluster.addCopiedOffset("readers", orders);
    }

    private List<String> follow(LinkedCluster of, boolean agreed) {
        of.test.await(() -> Progress.gather(of.local, LinkedCluster.LINK)
                .thenCompose(progress -> new DeletedOffsets(
                                of.local,
                                of.link(),
                                progress,
                                Set.of("orders"),
                                false,
                                (group, partition) -> agreed,
                                warnings::add)
                        .follow(Map.of())));
        return deleted(of);
    }

    private static List<String> deleted(LinkedCluster of) {
        return of.offsetWrites.stream()
                .filter(MirrorOffsetsRequest::getDeleted)
                .map(MirrorOffsetsRequest::getGroup)
                .toList();
    }

    @Test
    void aCopyIsDeletedOnTheWordOfItsCoordinatorOnceTheCallerAgrees() {
        assertEquals(List.of(), follow(cluster, false));
        assertEquals(List.of("readers"), follow(cluster, true));
    }

    @Test
    void aGroupThatOnlyTheListLackedKeepsItsCopy() {
        cluster.source.commit("readers", "consumer", 5);
        assertEquals(List.of(), follow(cluster, true));
    }

    @Test
    void aCopyOutlivesTheDeletionOrRecreationOfItsTopic() {
        cluster.source.topics.clear();
        assertEquals(List.of(), follow(cluster, true));
        cluster.source.create("orders", 2);
        assertEquals(List.of(), follow(cluster, true));
    }

    @Test
    void aCopyInAnUnverifiedPartitionStays() {
        cluster.reports.put("orders", MirrorPartition.getDefaultInstance());
        assertEquals(List.of(), follow(cluster, true));
    }

    @Test
    void aGroupThatTheLinkMayNotDescribeIsReportedAndKept() {
        cluster.source.hidden.add("readers");
        assertEquals(List.of(), follow(cluster, true));
        assertMentions("may not describe group 'readers'", warnings);
    }

    @Test
    void aFailingCoordinatorFailsTheRoundButHoldsUpNoOtherGroup() {
        cluster.source.failing.add("readers");
        cluster.addCopiedOffset("writers", orders);
        assertRefused(ErrorCode.NOT_READY, "loading", () -> follow(cluster, true));
        assertEquals(List.of("writers"), deleted(cluster));
    }

    @Test
    void nothingIsDeletedBelowFeatureLevelTen() {
        LinkedCluster older = new LinkedCluster(new FeatureLevel(9, "0.2.0"));
        older.addCopiedOffset("readers", older.mirror("orders", 10));
        assertEquals(List.of(), follow(older, true));
    }
}
