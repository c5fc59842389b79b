package io.lograft.server.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.real.DirectoryStore;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.tier.TierResources;
import io.lograft.broker.tier.Tiers;
import io.lograft.dataplane.tier.RemoteSettings;
import io.lograft.dataplane.tier.RemoteStorage;
import io.lograft.proto.tier.v1.MetadataBackup;
import io.lograft.server.TestImages;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TierStartTest {
    private final ServiceBench bench = new ServiceBench();

    /** A restarted broker's metadata is older than the store's backup, so its check of the store needs the controller. */
    @Test
    void aControllerTimeoutDoesNotMakeTheStoreUnusable(@TempDir Path directory) {
        DirectoryStore store = new DirectoryStore(directory);
        RemoteStorage storage = new RemoteStorage(
                store,
                RemoteSettings.of(300_000, 8 << 20, 300_000),
                Runnable::run,
                Runnable::run,
                bench.node.rng("objects"));
        var backup = storage.uncheckedBucket(bench.intake)
                .write("metadata", MetadataBackup.newBuilder().setGeneration(1).build());
        bench.intake.execute(() -> bench.view.publish(
                new TestImages().step(TestImages.cluster(), TestImages.newestLevel(), TestImages.broker(1, "a"))));
        bench.settle();
        assertTrue(backup.isDone());
        Tiers tiers = new Tiers(
                bench.view, bench.controller, new Barrier(bench.controller, bench.view), bench.coordinator, null);
        tiers.start(new TierResources(1, bench.intake, storage, "file:/store", url -> store));
        bench.settle();

        bench.controller.last().fail(ErrorCode.NO_CONTROLLER, "timed out");
        bench.scheduler.runUntil(() -> bench.controller.asked.size() == 2, 60_000);

        assertTrue(tiers.status().getChecking(), tiers.status().getProblem());
        assertEquals(
                List.of(true, true),
                bench.controller.asked.stream()
                        .map(asked -> asked.request().hasBarrier())
                        .toList());
    }
}
