package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ObjectStore.Versioned;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.replica.ReplicaState;
import io.lograft.features.tiering.partition.PartitionObjects;
import io.lograft.features.tiering.partition.PartitionStatus;
import io.lograft.metadata.op.TierConfigs;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.ConfigResource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;

class TieredScrubTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimulatedStore store = new SimulatedStore(scheduler, "a");
    private final Region region = new Region(SimulatedCluster.tiered(scheduler, "a", store, store), 'a');

    @Test
    void aLostOrDamagedObjectIsUploadedAgainByAnotherLeader() {
        upload("delete");
        Map<String, Versioned> uploaded = new TreeMap<>(objects());
        List<String> names = dataObjects();
        region.cluster().nodes().get(0).kill();
        objects().remove(names.get(0));
        ByteBuffer damaged =
                ByteBuffer.allocate(uploaded.get(names.get(1)).content().remaining());
        objects().put(names.get(1), new Versioned(damaged, "damaged"));

        region.await(
                "Repair",
                () -> names.stream()
                        .allMatch(name -> objects().containsKey(name)
                                && objects()
                                        .get(name)
                                        .content()
                                        .equals(uploaded.get(name).content())));
        region.await("Repair", () -> lost().isEmpty());
    }

    @Test
    void aLostObjectOfEvictedRecordsIsReportedUntilItIsBack() {
        upload("delete");
        evict("0");
        region.await("Eviction", () -> localStarts().stream().allMatch(start -> start > 0));
        String name = dataObjects().get(0);
        Versioned content = objects().remove(name);

        region.await("Scrub", () -> !lost().isEmpty());
        scheduler.runFor(30_000);
        assertTrue(lost().get(0).problem().contains(name + ", with the offsets 0 to "), lost()::toString);

        objects().put(name, content);
        region.await("Scrub", () -> lost().isEmpty());
    }

    @Test
    void theLeaderWritesALostManifestAgain() {
        upload("delete");
        evict("0");
        region.await("Eviction", () -> localStarts().stream().allMatch(start -> start > 0));
        scheduler.runFor(30_000);
        List<String> data = dataObjects();
        String name = data.get(0).replaceFirst("data/.*", PartitionObjects.MANIFEST);
        objects().remove(name);
        region.await("Repair", () -> objects().containsKey(name));

        region.cluster().nodes().forEach(SimulatedNode::kill);
        region.cluster().nodes().forEach(SimulatedNode::restart);
        scheduler.runFor(60_000);
        assertEquals(List.of(), lost());
        assertEquals(data, dataObjects());
    }

    @Test
    void theLeaderReplacesTheCopyOfAnEarlierLeader() {
        upload("delete");
        String name = dataObjects().get(0).replaceFirst("data/.*", PartitionObjects.MANIFEST);
        Versioned earlier = objects().get(name);
        region.cluster().nodes().forEach(SimulatedNode::kill);
        region.cluster().nodes().forEach(SimulatedNode::restart);
        region.await("Progress", region.cluster()::isHealed);
        region.writeBatches(60);
        evict("0");
        scheduler.runFor(30_000);

        objects().put(name, new Versioned(earlier.content(), "rewritten"));
        region.writeBatches(5);
        scheduler.runFor(60_000);

        assertEquals(List.of(), lost());
    }

    @Test
    void aManifestThatNoLeaderRemembersIsReportedUntilItIsBack() {
        upload("delete");
        evict("0");
        region.await("Eviction", () -> localStarts().stream().allMatch(start -> start > 0));
        scheduler.runFor(30_000);
        String name = dataObjects().get(0).replaceFirst("data/.*", PartitionObjects.MANIFEST);
        region.cluster().nodes().forEach(SimulatedNode::kill);
        Versioned content = objects().remove(name);
        region.cluster().nodes().forEach(SimulatedNode::restart);
        region.await("Scrub", () -> !lost().isEmpty());

        objects().put(name, content);
        region.await("Scrub", () -> lost().isEmpty());
    }

    @Test
    void anObjectThatIsLostBetweenTwoScrubsIsRepairedBeforeItsRecordsAreEvicted() {
        region.start();
        TierWorkload.awaitStore(region);
        region.createTopic(Map.of(
                TierConfigs.ENABLE,
                "true",
                "cleanup.policy",
                "delete",
                "retention.ms",
                "-1",
                "retention.bytes",
                "-1",
                "local.retention.ms",
                "8000"));
        region.writeBatches(30);
        scheduler.runFor(4_000);
        String name = dataObjects().get(0);
        objects().remove(name);
        scheduler.runFor(30_000);
        assertTrue(objects().containsKey(name));
        assertTrue(localStarts().stream().allMatch(start -> start > 0), localStarts()::toString);
    }

    @Test
    void eachLostPageIsReplacedFromTheLocalLog() {
        upload("delete");
        Set<String> checked = new HashSet<>();
        for (int round = 0; round < 12; round++) {
            List<String> pages = pages();
            pages.removeAll(checked);
            String page = pages.get(scheduler.rng("pages").nextInt(pages.size()));
            checked.add(page);
            objects().remove(page);
            region.await("Scrub", () -> !lost().isEmpty());
            region.writeBatches(3);
            region.await("Repair", () -> lost().isEmpty());
            assertStoreIsComplete();
        }
    }

    @Test
    void lostPagesAreReplacedWhileLeadersChangeAndRequestsFail() {
        upload("delete");
        pages().forEach(objects()::remove);
        store.setDelayMsMax(300);
        store.setFaultsPerMille(30);
        for (SimulatedNode node : region.cluster().nodes()) {
            node.kill();
            scheduler.runFor(8_000);
            node.restart();
            region.await("Progress", region.cluster()::isHealed);
            region.writeBatches(3);
        }
        store.setDelayMsMax(10);
        store.setFaultsPerMille(0);
        assertStoreIsComplete();
        evict("0");
        region.await("Eviction", () -> localStarts().stream().allMatch(start -> start > 0));
    }

    @Test
    void recordsBehindALostPageStayOnTheDisksUntilTheEvictedOnesAreDeleted() {
        upload("delete");
        evict("0");
        region.await("Eviction", () -> localStarts().stream().allMatch(start -> start > 0));
        evict("-2");
        region.writeBatches(600);
        scheduler.runFor(30_000);
        List<Long> starts = localStarts();
        pages().forEach(objects()::remove);
        region.await("Scrub", () -> !lost().isEmpty());
        evict("0");
        scheduler.runFor(30_000);
        for (SimulatedNode node : region.cluster().nodes()) {
            node.kill();
            scheduler.runFor(10_000);
            node.restart();
            region.await("Progress", region.cluster()::isHealed);
        }
        assertEquals(starts, localStarts());
        assertFalse(lost().isEmpty());

        long deletedBelow = Collections.max(starts) + 1;
        region.cluster()
                .nodes()
                .forEach(node -> node.visitPartitions(replica -> {
                    if (replica.id().equals(region.partitions().get(0)) && replica.role() == ReplicaState.LEADING) {
                        replica.log().advanceStartOffset(deletedBelow);
                    }
                }));
        assertStoreIsComplete();
        assertTrue(localStarts().stream().allMatch(start -> start > deletedBelow), localStarts()::toString);
    }

    @Test
    void anObjectWhoseLastBlocksWereReplacedWithAPageIsUploadedAgain() {
        upload("delete");
        List<String> before = dataObjects();
        List<String> pages = pages();
        for (int index = pages.size() - 1; index > 0; index -= 5) {
            objects().remove(pages.get(index));
        }
        assertStoreIsComplete();
        before.forEach(objects()::remove);
        assertStoreIsComplete();
    }

    @Test
    void aManifestThatNoLeaderRemembersIsRebuiltWithAHigherRevisionIfNothingIsEvicted() {
        upload("delete");
        TierInvariants stored = new TierInvariants(region, store);
        stored.watch(region.partitions());
        long revision = stored.manifest(region.partitions().get(0)).getRevision();
        stored.watch(List.of());
        region.cluster().nodes().forEach(SimulatedNode::kill);
        objects().keySet().removeIf(name -> name.endsWith("/0/" + PartitionObjects.MANIFEST));
        region.cluster().nodes().forEach(SimulatedNode::restart);
        assertStoreIsComplete();
        stored.watch(region.partitions());
        assertTrue(stored.manifest(region.partitions().get(0)).getRevision() > revision);
    }

    @Test
    void aNewLeaderThatFindsNoManifestLetsNothingBeEvictedAndRebuildsItThroughFailures() {
        upload("delete");
        region.await(
                "Upload", () -> uploadedEnds(ReplicaState.FOLLOWING).stream().allMatch(end -> end > 0));
        SimulatedNode leader = region.cluster()
                .nodes()
                .get(region.cluster()
                                .newestImage()
                                .partition(region.partitions().get(0))
                                .leader()
                        - 1);

        leader.kill();
        objects().keySet().removeIf(name -> name.endsWith("/0/" + PartitionObjects.MANIFEST));

        scheduler.runUntil(
                "nothing may be evicted",
                () -> uploadedEnds(ReplicaState.LEADING).equals(List.of(0L)),
                30_000);
        store.setFaultsPerMille(50);
        region.await(
                "Rebuild",
                () -> objects().keySet().stream().anyMatch(name -> name.endsWith("/0/" + PartitionObjects.MANIFEST)));
        store.setFaultsPerMille(0);
        leader.restart();
        assertStoreIsComplete();
    }

    /** Of the first partition's replicas in this role. */
    private List<Long> uploadedEnds(ReplicaState role) {
        List<Long> ends = new ArrayList<>();
        region.cluster()
                .nodes()
                .forEach(node -> node.forEachPartition(replica -> {
                    if (replica.id().equals(region.partitions().get(0)) && replica.role() == role) {
                        ends.add(replica.log().uploadedEndOffset());
                    }
                }));
        return ends;
    }

    @Test
    void aDamagedManifestIsWrittenAgainOnceItIsDeleted() {
        upload("delete");
        String name = dataObjects().get(0).replaceFirst("data/.*", PartitionObjects.MANIFEST);
        objects().put(name, new Versioned(ByteBuffer.allocate(100), "damaged"));
        region.writeBatches(3);
        region.await("Scrub", () -> !lost().isEmpty());
        objects().remove(name);
        assertStoreIsComplete();
    }

    @Test
    void theMarkerAndUnchangedBackupsAreWrittenAgain() {
        upload("delete");
        region.commit("readers", 1);
        scheduler.runFor(60_000);
        Map<String, Versioned> all = store.below("");
        Set<String> names = new TreeSet<>(all.keySet());
        names.removeIf(name -> name.startsWith(PartitionObjects.TOPICS) || name.equals("metadata"));
        assertTrue(names.containsAll(Set.of("cluster", "offsets/0")), names::toString);
        ByteBuffer marker = all.get("cluster").content();
        names.forEach(all::remove);
        region.await("Repair", () -> all.keySet().containsAll(names));
        assertEquals(marker, all.get("cluster").content());
    }

    @Test
    void anEmptyStoreIsNotMarkedAsTheFormerOne() {
        upload("delete");
        store.below("").clear();
        scheduler.runFor(60_000);
        assertFalse(store.below("").containsKey("cluster"));
    }

    @Test
    void manyLostObjectsOfEvictedRecordsHideNoneThatCanBeRepaired() {
        upload("delete");
        region.writeBatches(3_000);
        evict("0");
        scheduler.runFor(30_000);
        evict("-2");
        List<String> evicted = dataObjects();
        assertTrue(evicted.size() > 100, evicted.size() + " objects");
        region.writeBatches(150);
        scheduler.runFor(30_000);
        List<String> all = dataObjects();
        all.forEach(objects()::remove);
        for (int waits = 0; waits < 60 && !objects().containsKey(all.get(all.size() - 1)); waits++) {
            scheduler.runFor(10_000);
        }
        assertTrue(objects().containsKey(all.get(all.size() - 1)));
    }

    @Test
    void aBackupThatLacksItsObjectsIsRewritten() {
        upload("compact");
        List<String> before = dataObjects();
        objects().keySet().removeIf(name -> name.contains("/0/data/"));
        region.cluster().nodes().get(0).kill();
        region.await("Repair", () -> dataObjects().stream().anyMatch(name -> !before.contains(name)));
        region.await("Repair", () -> lost().isEmpty());
    }

    private void upload(String policy) {
        region.start();
        TierWorkload.awaitStore(region);
        region.createTopic(Map.of(
                TierConfigs.ENABLE, "true", "cleanup.policy", policy, "retention.ms", "-1", "retention.bytes", "-1"));
        region.writeBatches(150);
        scheduler.runFor(30_000);
        assertEquals(List.of(), lost());
        assertFalse(dataObjects().isEmpty());
    }

    /** Once repairs and the search for orphans have had their time, the store has exactly what the manifests name. */
    private void assertStoreIsComplete() {
        scheduler.runFor(90_000);
        assertEquals(List.of(), lost());
        TierInvariants stored = new TierInvariants(region, store);
        stored.watch(region.partitions());
        assertFalse(stored.hasOrphans());
        TopicIdPartition first = region.partitions().get(0);
        long uploadedEnd = stored.manifest(first).getEndOffset();
        assertEquals(List.of(uploadedEnd, uploadedEnd, uploadedEnd), ofReplicas(ReplicaLog::endOffset));
        stored.requireContiguous(first);
        stored.watch(List.of());
    }

    private List<String> pages() {
        List<String> pages = new ArrayList<>(objects().keySet());
        pages.removeIf(name -> !name.contains("/0/data/"));
        pages.removeAll(dataObjects());
        return pages;
    }

    private void evict(String afterMs) {
        region.call(
                Rpc.ALTER_CONFIG,
                AlterConfigRequest.newBuilder()
                        .setResource(ConfigResource.newBuilder().setTopic(Workload.TOPIC))
                        .putSet("local.retention.ms", afterMs)
                        .build(),
                AlterConfigResponse::getError);
    }

    private Map<String, Versioned> objects() {
        return store.below(PartitionObjects.TOPICS);
    }

    /** Those of partition 0 that begin with a batch, whose first byte is 0, unlike that of a page. */
    private List<String> dataObjects() {
        return objects().entrySet().stream()
                .filter(object -> object.getKey().contains("/0/data/")
                        && object.getValue().content().get(0) == 0)
                .map(Map.Entry::getKey)
                .sorted(Comparator.naturalOrder())
                .toList();
    }

    private List<Long> localStarts() {
        return ofReplicas(ReplicaLog::localLogStartOffset);
    }

    private List<Long> ofReplicas(ToLongFunction<ReplicaLog> offset) {
        List<Long> offsets = new ArrayList<>();
        region.cluster()
                .nodes()
                .forEach(node -> node.forEachPartition(replica -> {
                    if (replica.id().equals(region.partitions().get(0))) {
                        offsets.add(offset.applyAsLong(replica.log()));
                    }
                }));
        return offsets;
    }

    private List<PartitionStatus> lost() {
        return region.cluster().nodes().stream()
                .flatMap(node -> node.tieredPartitions().stream())
                .filter(status -> status.lostObjects() > 0)
                .toList();
    }
}
