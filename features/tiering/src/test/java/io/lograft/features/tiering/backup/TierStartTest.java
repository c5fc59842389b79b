package io.lograft.features.tiering.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.real.DirectoryStore;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.broker.background.Background;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.metadata.ControllerChanges;
import io.lograft.broker.metadata.InternalTopicCreation;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.features.tiering.partition.RemoteSettings;
import io.lograft.features.tiering.partition.RemoteStorage;
import io.lograft.metadata.image.TestImages;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.tier.v1.MetadataBackup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TierStartTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimNode node = new SimNode(scheduler, "node");
    private final EventLoop loop = node.newLoop("background");
    private final MetadataView view = new MetadataView(loop);
    private final List<ControlRequest> asked = new ArrayList<>();

    /** A restarted broker's metadata is older than the store's backup, so its check of the store needs the controller. */
    @Test
    void aControllerTimeoutDoesNotMakeTheStoreUnusable(@TempDir Path directory) {
        DirectoryStore store = new DirectoryStore(directory);
        RemoteStorage storage = new RemoteStorage(
                store, RemoteSettings.of(300_000, 8 << 20, 300_000), Runnable::run, Runnable::run, node.rng("objects"));
        var backup = storage.uncheckedBucket(loop)
                .write("metadata", MetadataBackup.newBuilder().setGeneration(1).build());
        loop.execute(() -> view.publish(
                new TestImages().step(TestImages.cluster(), TestImages.newestLevel(), TestImages.broker(1, "a"))));
        scheduler.run();
        assertTrue(backup.isDone());
        ControllerAccess controller = (request, timeoutMs, on, handler) -> {
            asked.add(request);
            if (asked.size() == 1) {
                on.execute(() -> handler.onFailure(ErrorCode.NO_CONTROLLER, "timed out"));
            }
        };
        InternalTopicCreation topics =
                new InternalTopicCreation(new ControllerChanges(controller, new Barrier(controller, view)), List::of);
        TierResources resources = new TierResources(storage, "file:/store", url -> store, () -> {});
        TierCluster cluster = new TierCluster(1, resources, new Background(loop, view, topics, null, null));
        TieredStorage tiers = new TieredStorage(resources);

        tiers.start(cluster);
        scheduler.runUntil(() -> asked.size() == 2, 60_000);

        assertTrue(tiers.status(cluster).getChecking(), tiers.status(cluster).getProblem());
        assertEquals(
                List.of(true, true),
                asked.stream().map(ControlRequest::hasBarrier).toList());
    }
}
