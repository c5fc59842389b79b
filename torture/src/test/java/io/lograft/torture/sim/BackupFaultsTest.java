package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.sim.SimScheduler;
import io.lograft.broker.request.Messages;
import io.lograft.features.tiering.partition.PartitionObjects;
import io.lograft.metadata.op.TierConfigs;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import io.lograft.proto.v1.RestoreRequest;
import io.lograft.proto.v1.RestoreResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a cluster and a restore do with a store whose objects are missing, damaged or newer. */
@NullMarked
class BackupFaultsTest {
    private final SimScheduler scheduler = new SimScheduler(3);
    private final SimulatedStore store = new SimulatedStore(scheduler, "old");
    private final Region old = start('a', store);

    private Region start(char name, SimulatedStore own) {
        Region region = new Region(SimulatedCluster.tiered(scheduler, String.valueOf(name), own, store), name);
        scheduler.afterEachEvent(region.invariants()::check);
        region.start();
        TierWorkload.awaitStore(region);
        return region;
    }

    @BeforeEach
    void upload() {
        old.createTopic(Map.of(TierConfigs.ENABLE, "true"));
        old.writeBatches(30);
        scheduler.runFor(10_000);
        old.cluster().nodes().forEach(SimulatedNode::kill);
        old.cluster().killClients();
    }

    private void damage(String folder) throws IOException {
        for (String key : List.copyOf(store.below(folder).keySet())) {
            store.put(key, List.of(ByteBuffer.allocate(40)));
        }
    }

    private String restore() {
        return restore(start('b', new SimulatedStore(scheduler, "new")));
    }

    /** Returns the error's message, which is empty on success. */
    static String restore(Region fresh) {
        return restore(fresh, RestoreRequest.newBuilder());
    }

    private static String restore(Region fresh, RestoreRequest.Builder request) {
        request.setFrom("old");
        RestoreResponse step;
        do {
            step = fresh.call(
                    Rpc.RESTORE,
                    request.build(),
                    response -> Messages.code(response.getError()).retriable()
                            ? response.getError()
                            : io.lograft.proto.v1.Error.getDefaultInstance());
            request.setCursor(step.getCursor());
        } while (!step.getCursor().isEmpty());
        return step.getError().getMessage();
    }

    @Test
    void aMissingManifestIsNoEmptyPartition() throws IOException {
        store.delete(manifestKey());
        String refusal = restore();
        assertTrue(refusal.contains("the manifest of partition 0 is missing"), refusal);
    }

    @Test
    void aDryRunFindsAMissingObject() throws IOException {
        String object = store.below(manifestKey().replace(PartitionObjects.MANIFEST, PartitionObjects.DATA))
                .keySet()
                .iterator()
                .next();
        store.delete(object);
        String refusal = restore(
                start('b', new SimulatedStore(scheduler, "new")),
                RestoreRequest.newBuilder().setDryRun(true));
        assertTrue(refusal.contains("of partition 0 is missing or damaged"), refusal);
    }

    private String manifestKey() {
        return store.below(PartitionObjects.TOPICS).keySet().stream()
                .filter(key -> key.endsWith("/0/manifest"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void objectsOfEvictedRecordsWithoutAManifestAreKeptUntilTheOperatorDeletesThem() throws IOException {
        BackupFaultsTest evicting = new BackupFaultsTest();
        evicting.old.createTopic(Map.of(
                TierConfigs.ENABLE,
                "true",
                "cleanup.policy",
                "delete",
                "retention.ms",
                "-1",
                "retention.bytes",
                "-1",
                "local.retention.ms",
                "0"));
        evicting.old.writeBatches(150);
        evicting.scheduler.runFor(30_000);
        evicting.old.cluster().nodes().forEach(SimulatedNode::kill);
        evicting.assertObjectsOutliveTheirManifest();
    }

    private void assertObjectsOutliveTheirManifest() throws IOException {
        String manifest = manifestKey();
        String folder = manifest.replace(PartitionObjects.MANIFEST, "");
        store.delete(manifest);
        List<String> objects = List.copyOf(store.below(folder).keySet());

        old.cluster().nodes().forEach(SimulatedNode::restart);
        scheduler.runFor(30_000);
        assertEquals(objects, List.copyOf(store.below(folder).keySet()));

        store.put(folder + PartitionObjects.DATA + ".nfs0001", List.of());
        for (String key : objects) {
            store.delete(key);
        }
        old.await("Progress", () -> !store.below(manifest).isEmpty());
    }

    @Test
    void disablingDeletesObjectsWithoutAManifest() throws IOException {
        BackupFaultsTest running = new BackupFaultsTest();
        running.old.createTopic(Map.of(TierConfigs.ENABLE, "true"));
        running.old.writeBatches(30);
        running.scheduler.runFor(10_000);
        String manifest = running.manifestKey();
        Map<String, ?> objects =
                running.store.below(manifest.replace(PartitionObjects.MANIFEST, PartitionObjects.DATA));
        assertFalse(objects.isEmpty());
        running.store.delete(manifest);

        running.old.call(
                Rpc.ALTER_CONFIG,
                AlterConfigRequest.newBuilder()
                        .setResource(ConfigResource.newBuilder().setTopic(Workload.TOPIC))
                        .putSet(TierConfigs.ENABLE, "false")
                        .putSet("remote.log.delete.on.disable", "true")
                        .build(),
                AlterConfigResponse::getError);

        running.old.await("OrphansAreDeleted", objects::isEmpty);
    }

    @Test
    void expiredObjectsThatStayListedAreNotDeletedOverAndOver() {
        BackupFaultsTest running = new BackupFaultsTest();
        running.store.keepDeleted();
        running.old.createTopic(Map.of(TierConfigs.ENABLE, "true", "cleanup.policy", "delete", "retention.ms", "-1"));
        running.old.writeBatches(30);
        running.scheduler.runFor(10_000);
        List<String> changed = new ArrayList<>();
        running.store.watch(changed::add);

        running.old.call(
                Rpc.ALTER_CONFIG,
                AlterConfigRequest.newBuilder()
                        .setResource(ConfigResource.newBuilder().setTopic(Workload.TOPIC))
                        .putSet("retention.ms", "1000")
                        .build(),
                AlterConfigResponse::getError);
        running.scheduler.runFor(30_000);
        assertTrue(changed.stream().anyMatch(key -> key.contains(PartitionObjects.DATA)));
        changed.clear();
        running.scheduler.runFor(5_000);

        assertEquals(
                0,
                changed.stream()
                        .filter(key -> key.contains(PartitionObjects.DATA))
                        .count());
    }

    @Test
    void aRunningClusterLeavesAPrefixThatAnotherHasTaken() throws IOException {
        old.cluster().nodes().forEach(SimulatedNode::restart);
        SimulatedStore other = new SimulatedStore(scheduler, "other");
        start('b', other).createTopic(Map.of(TierConfigs.ENABLE, "true"));
        scheduler.runFor(10_000);

        store.setDown(true);
        scheduler.runFor(1_000);
        store.setDown(false);
        store.below("").clear();
        for (var object : other.below("").entrySet()) {
            store.put(object.getKey(), List.of(object.getValue().content()));
        }
        var taken = Map.copyOf(store.below(""));
        scheduler.runFor(30_000);

        taken.forEach((key, object) -> assertEquals(object, store.below("").get(key), key));
    }

    @Test
    void aDamagedBackupMayBeNewer() throws IOException {
        damage("metadata");
        assertStoreIsUnusedUntilItsBackupIsDeleted();
    }

    @Test
    void connectorOffsetsAreRestoredOnlyOnRequest() {
        BackupFaultsTest other = new BackupFaultsTest();
        other.old.call(
                Rpc.CREATE_TOPIC,
                CreateTopicRequest.newBuilder()
                        .setName("cdc-offset")
                        .setPartitions(1)
                        .setReplicationFactor(3)
                        .putConfigs(TierConfigs.ENABLE, "true")
                        .putConfigs("cleanup.policy", "compact")
                        .build(),
                CreateTopicResponse::getError);
        other.upload();
        Region fresh = other.start('b', new SimulatedStore(other.scheduler, "new"));

        String refusal = restore(fresh);

        assertTrue(refusal.contains("--skip-topics cdc-offset "), refusal);
        assertEquals("", restore(fresh, RestoreRequest.newBuilder().setKeepConnectorOffsets(true)));
    }

    @Test
    void damagedCoverageIsIgnored() throws IOException {
        damage("coverage/");
        assertEquals("", restore());
    }

    @Test
    void damagedOffsetsAreNamed() throws IOException {
        damage("offsets/");
        String refusal = restore();
        assertTrue(refusal.contains("offsets/0") && refusal.endsWith("delete that object"), refusal);
    }

    @Test
    void aClusterOnOlderDisksLeavesTheStoreAlone() throws IOException {
        // The same seed gives the same cluster, which runs on.
        BackupFaultsTest later = new BackupFaultsTest();
        later.upload();
        later.old.cluster().nodes().forEach(SimulatedNode::restart);
        later.scheduler.runFor(10_000);
        for (var object : later.store.below("").entrySet()) {
            store.put(object.getKey(), List.of(object.getValue().content()));
        }
        assertStoreIsUnusedUntilItsBackupIsDeleted();
    }

    private void assertStoreIsUnusedUntilItsBackupIsDeleted() throws IOException {
        long changes = store.changes();
        old.cluster().nodes().forEach(SimulatedNode::restart);
        scheduler.runFor(30_000);
        assertEquals(changes, store.changes());

        store.delete("metadata");
        old.await("Progress", () -> !store.below("metadata").isEmpty());
    }
}
