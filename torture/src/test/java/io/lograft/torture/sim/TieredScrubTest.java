package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ObjectStore.Versioned;
import io.lograft.base.sim.SimScheduler;
import io.lograft.features.tiering.partition.PartitionObjects;
import io.lograft.features.tiering.partition.PartitionStatus;
import io.lograft.metadata.op.TierConfigs;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.ConfigResource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
        TierSimulation.awaitStore(region);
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
    void recordsBehindALostPageStayOnTheDisks() {
        upload("delete");
        Map<String, Versioned> all = new TreeMap<>(objects());
        List<String> data = dataObjects();
        all.keySet().stream()
                .filter(name -> name.contains("/0/data/") && !data.contains(name))
                .forEach(objects()::remove);
        region.await("Scrub", () -> !lost().isEmpty());

        evict("0");
        scheduler.runFor(30_000);
        for (SimulatedNode node : region.cluster().nodes()) {
            node.kill();
            scheduler.runFor(10_000);
            node.restart();
            region.await("Progress", region.cluster()::isHealed);
        }
        assertEquals(List.of(0L, 0L, 0L), localStarts());

        all.forEach(objects()::putIfAbsent);
        region.await("Eviction", () -> localStarts().stream().allMatch(start -> start > 0));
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
        TierSimulation.awaitStore(region);
        region.createTopic(Map.of(
                TierConfigs.ENABLE, "true", "cleanup.policy", policy, "retention.ms", "-1", "retention.bytes", "-1"));
        region.writeBatches(150);
        scheduler.runFor(30_000);
        assertEquals(List.of(), lost());
        assertFalse(dataObjects().isEmpty());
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
        List<Long> starts = new ArrayList<>();
        region.cluster()
                .nodes()
                .forEach(node -> node.forEachPartition(replica -> {
                    if (replica.id().equals(region.partitions().get(0))) {
                        starts.add(replica.log().localStartOffset());
                    }
                }));
        return starts;
    }

    private List<PartitionStatus> lost() {
        return region.cluster().nodes().stream()
                .flatMap(node -> node.tieredPartitions().stream())
                .filter(status -> status.lostObjects() > 0)
                .toList();
    }
}
