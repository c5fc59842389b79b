package io.lograft.dataplane;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.sim.SimNode;
import io.lograft.dataplane.log.LogConfig;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A state machine on the partitions of a small cluster, under crashes, power cuts, lost and full disks, cuts and pauses. The
 * invariants are in {@link ShardCluster}; a failure names its seed. More seeds: {@code -Dlograft.sim.seeds=5000
 * -Dlograft.sim.first=1000}.
 */
@Tag("integration")
class CoordinatorSimTest {
    private static final int SEEDS = Integer.getInteger("lograft.sim.seeds", 100);
    private static final long FIRST_SEED = Long.getLong("lograft.sim.first", 1);
    private static final LogConfig COMPACTED = new LogConfig(
            4 << 10,
            1L << 40,
            -1,
            -1,
            1 << 20,
            false,
            true,
            false,
            new LogConfig.Compaction(0, 0, Long.MAX_VALUE, 1L << 40));

    @Test
    void whatWasConfirmedIsThereWhateverHappens() {
        runAll(SEEDS, MemoryPlan::new, TinyController.CONFIG, 6_000);
    }

    @Test
    void whatWasConfirmedIsThereWithRealLogs() {
        runAll(Math.max(1, SEEDS / 5), DiskPlan::new, TinyController.CONFIG, 6_000);
    }

    @Test
    void whatWasConfirmedIsThereWhileLogsAreCompacted() {
        int[] covered = runAll(Math.max(1, SEEDS / 20), DiskPlan::new, COMPACTED, 200_000);
        assertTrue(covered[4] > 0, "batches that compaction emptied");
    }

    @Test
    void aNewLeaderReadsOnlyWhatIsNew() {
        ShardCluster cluster = new ShardCluster(FIRST_SEED, DiskPlan::new, TinyController.CONFIG);
        cluster.start();
        cluster.scheduler().runFor(5_000);
        cluster.stop();
        SimBroker former = cluster.leader(0);
        int before = cluster.applied();
        former.kill();
        cluster.scheduler().runUntil("another leads", () -> cluster.leader(0) != former && cluster.allLed(), 5_000);
        assertTrue(before > 10_000, "records applied: " + before);
        assertTrue(cluster.applied() - before < 100, "records applied in a failover: " + (cluster.applied() - before));
    }

    @Test
    void aLeaderThatHearsNothingOfTheControllerCoordinatesNothing() {
        ShardCluster cluster = new ShardCluster(FIRST_SEED, MemoryPlan::new, TinyController.CONFIG);
        cluster.start();
        SimBroker former = cluster.leader(0);
        former.cutFromController(true);
        cluster.scheduler()
                .runUntil(
                        "the former leader stops",
                        () -> cluster.hostOf(former).led(0) == null,
                        4 * TinyController.SESSION_MS);
        former.cutFromController(false);
        cluster.scheduler().runUntil("all partitions are led", cluster::allLed, 5_000);
    }

    private static int[] runAll(
            int seeds, Function<SimNode, SimBroker.StorePlan> plans, LogConfig config, long faultyMs) {
        int[] total = new int[5];
        for (long seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++) {
            ShardCluster cluster = new ShardCluster(seed, plans, config);
            cluster.run(faultyMs);
            int[] covered = cluster.coverage();
            for (int i = 0; i < total.length; i++) {
                total[i] += covered[i];
            }
        }
        System.out.printf(
                "%d seeds: %d faults, %d leaderships, %d confirmed transfers, %d refused, %d empty batches%n",
                seeds, total[0], total[1], total[2], total[3], total[4]);
        assertTrue(total[1] > 2 * seeds, "leaderships");
        assertTrue(total[2] > 50 * seeds, "transfers");
        return total;
    }
}
