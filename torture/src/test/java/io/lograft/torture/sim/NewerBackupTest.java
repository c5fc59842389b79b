package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicId;
import io.lograft.base.sim.SimScheduler;
import io.lograft.features.tiering.partition.Bucket;
import io.lograft.features.tiering.partition.PartitionObjects;
import io.lograft.features.tiering.partition.RemoteStorage;
import io.lograft.proto.tier.v1.MetadataBackup;
import org.junit.jupiter.api.Test;

/** What running brokers find in their store after the voters' metadata was restored from an older copy. */
class NewerBackupTest {
    private final SimScheduler scheduler = new SimScheduler(4);
    private final SimulatedStore store = new SimulatedStore(scheduler, "a");
    private final Region region = new Region(SimulatedCluster.tiered(scheduler, "a", store, store, null), 'a');

    @Test
    void runningBrokersKeepTheBackupAndTheTopicsThatTheyDoNotKnow() {
        region.start();
        TierWorkload.awaitStore(region);
        Bucket bucket = new RemoteStorage(
                        store, SimulatedStore.SETTINGS, Runnable::run, Runnable::run, scheduler.rng("newer"))
                .uncheckedBucket(new SimulatedClient(region.cluster(), "newer").loop());
        MetadataBackup newer =
                MetadataBackup.newBuilder().setGeneration(1_000_000).build();
        String unknown = PartitionObjects.TOPICS + PartitionObjects.folderOf(new TopicId(7, 7));
        var written = bucket.write("metadata", newer)
                .thenCompose(backup -> bucket.write(unknown + "0/" + PartitionObjects.MANIFEST, newer));
        region.await("Progress", written::isDone);

        scheduler.runFor(20_000);

        assertEquals(1, store.below(unknown).size());
        var stored = bucket.readIfUsable("metadata", MetadataBackup.parser());
        region.await("Progress", stored::isDone);
        assertEquals(newer, stored.join().orElseThrow());
    }
}
