package io.lograft.server.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.WorkerPool;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.log.CleanerOptions;
import io.lograft.dataplane.log.DiskThreads;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.read.TailCache;
import io.lograft.dataplane.log.store.DiskLogs;
import io.lograft.dataplane.log.store.DiskLogsOptions;
import io.lograft.proto.batch.BatchBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskWatchdogTest {
    private static final Path DIRECTORY = Path.of("/data");
    private static final long TIMEOUT_MS = 10_000;

    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimNode node = new SimNode(scheduler, "broker");
    private final SimLoop loop = node.newDataLoop("data");
    private final List<String> halts = new ArrayList<>();

    /** The watchdog has a scheduler of its own, so that its time can pass while the disk call is blocked. */
    @ParameterizedTest
    @CsvSource({"write, 8000, 0", "write, 12000, 1", "sync, 8000, 0", "sync, 12000, 1"})
    void theNodeHaltsOnlyIfOneCallOutlastsTheTimeout(String call, long blockedMs, int expectedHalts)
            throws IOException {
        DiskLogs disk = openDisk();
        ReplicaLog log = disk.open(
                new TopicIdPartition(new TopicId(1, 2), 0),
                "t",
                new LogConfig(1 << 20, Long.MAX_VALUE, -1, -1, 1 << 20, true, false, true),
                loop,
                new Ignoring());
        loop.execute(log::prepare);
        scheduler.runUntil("the log is writable", log::isWritable, 1_000);
        SimScheduler watchdogTime = new SimScheduler(2);
        new DiskWatchdog(
                        new SimNode(watchdogTime, "watchdog").newLoop("watchdog"),
                        TIMEOUT_MS,
                        (what, why) -> halts.add(what))
                .watch(disk);
        Predicate<Path> block = path -> {
            if (path.toString().endsWith(".log")) {
                watchdogTime.runFor(blockedMs);
            }
            return false;
        };
        if (call.equals("write")) {
            node.disk().faults().failWrites(block);
        } else {
            node.disk().faults().failForces(block);
        }

        for (int i = 0; i < 3; i++) {
            BatchBuilder batch = new BatchBuilder(100, 100);
            batch.tryAppend(1, null, new byte[1], List.of());
            loop.execute(() -> log.appendAsLeader(batch.build(-1, (short) -1, -1), 0));
            scheduler.runFor(2_000);
        }

        assertEquals(expectedHalts, halts.size(), halts::toString);
    }

    private DiskLogs openDisk() throws IOException {
        node.disk().createDirectories(DIRECTORY);
        WorkerPool pool = node.newPool("workers", 2);
        return DiskLogs.open(
                new DiskLogsOptions(DIRECTORY, new UUID(3, 4), "boot", 0, 0, CleanerOptions.DEFAULT),
                node.disk(),
                new DiskThreads(node.newLoop("io"), pool, pool, pool, node.newLoop("background")),
                new TailCache(0),
                node.rng("logs"),
                (directory, reason) -> fail(reason));
    }

    private static final class Ignoring implements ReplicaLog.Listener {
        @Override
        public void onPosition(long positionOffset) {}

        @Override
        public void onStartOffset() {}

        @Override
        public void onWritable() {}

        @Override
        public void onFailed(String reason) {
            fail(reason);
        }

        @Override
        public void onDiskFull(boolean full, String detail) {}
    }
}
