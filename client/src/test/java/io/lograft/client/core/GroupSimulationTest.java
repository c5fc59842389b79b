package io.lograft.client.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.sim.SimRng;
import io.lograft.client.ConsumerConfig;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever breaks: what is committed of a partition was done by the member that committed it, from where the one before had
 * stopped, so nothing is skipped, and nothing that was committed is done twice.
 */
@Tag("integration")
class GroupSimulationTest {
    static LongStream seeds() {
        long first = Long.getLong("client.sim.seed", 1L);
        return LongStream.range(first, first + Integer.getInteger("client.sim.runs", 12));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void membersThroughChaosDoAllRecords(long seed) {
        GroupRun run = new GroupRun(seed);
        run.start("a", "b", "c");
        run.produce();
        new GroupChaos(run).goOnFor(8_000);
        run.finish();
        run.closeAll();
    }

    @Test
    void aPartitionMayBeRevokedBeforeItsStartPositionIsKnown() {
        membersThroughChaosDoAllRecords(109);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void restartingAllNodesInTurnMovesNothing(long seed) {
        GroupRun run = new GroupRun(seed);
        run.start("a", "b", "c");
        run.produce();
        run.awaitBalance();
        int rebalances = run.rebalances();
        int twice = run.doneTwice();
        for (FakeBroker broker : run.cluster().brokers()) {
            broker.node().kill();
            run.cluster().failOver(broker);
            run.scheduler().runFor(1_500);
            broker.node().restart();
            broker.start();
            run.cluster().changed();
            run.cluster().healLeaders();
            run.scheduler().runFor(1_500);
        }
        run.finish();
        assertEquals(rebalances, run.rebalances(), "seed " + seed);
        assertEquals(twice, run.doneTwice(), "seed " + seed);
        run.closeAll();
    }

    @Test
    void whatADeadMemberHadIsReadByOthersWithinASecond() {
        GroupRun run = new GroupRun(1);
        run.start("a", "b", "c");
        run.produce();
        run.awaitBalance();
        SimApplication dead = run.application("b");
        List<Integer> orphans = dead.partitions();
        dead.kill();
        long killedMs = run.scheduler().nowMs();
        run.scheduler().runUntil("others have them", () -> run.areReadByOthers(orphans), 1_000);
        assertTrue(run.scheduler().nowMs() - killedMs >= 300, "it was given no time to come back");
        run.finish();
        run.closeAll();
    }

    @Test
    void anApplicationThatStoppedPollingLosesItsPartitionsAndComesBack() {
        GroupRun run = new GroupRun(1);
        run.start("a", "b");
        run.produce();
        run.awaitBalance();
        SimApplication lazy = run.application("a");
        List<Integer> left = lazy.partitions();
        lazy.pause(6_000);
        run.scheduler().runUntil("the other one has all", () -> run.areReadByOthers(left), 3_500);
        run.scheduler().runUntil("it heard of its loss", () -> lazy.losses() == 1, 6_000);
        run.awaitBalance();
        run.finish();
        run.closeAll();
    }

    @Test
    void slowProcessingBelowTheLimitCostsNothing() {
        GroupRun run = new GroupRun(1);
        run.start("a", "b");
        run.produce();
        run.awaitBalance();
        int rebalances = run.rebalances();
        for (int i = 0; i < 5; i++) {
            // Longer than the session, which the client keeps alive by itself.
            run.application("a").pause(2_000);
            run.scheduler().runFor(2_500);
        }
        assertEquals(rebalances, run.rebalances());
        run.finish();
        run.closeAll();
    }

    @Test
    void aPlaceWithANameOutlivesItsProcess() {
        GroupRun run = new GroupRun(1);
        run.start("a", "b");
        run.start("c", Map.of(ConsumerConfig.GROUP_INSTANCE_ID, "third"));
        run.produce();
        run.awaitBalance();
        int others = run.application("a").rebalances() + run.application("b").rebalances();
        List<Integer> before = run.application("c").partitions();
        run.application("c").kill();
        run.scheduler().runFor(600);
        run.start("d", Map.of(ConsumerConfig.GROUP_INSTANCE_ID, "third"));
        run.scheduler()
                .runUntil("it reads on", () -> run.application("d").partitions().equals(before), 1_000);
        run.finish();
        assertEquals(
                others, run.application("a").rebalances() + run.application("b").rebalances());
        run.closeAll();
    }

    @Test
    void aMemberThatIsCutOffStopsReadingWhenItsSessionMustBeOver() {
        GroupRun run = new GroupRun(1);
        run.start("a", "b");
        run.produce();
        run.awaitBalance();
        SimApplication lonely = run.application("a");
        List<Integer> had = lonely.partitions();
        FakeBroker coordinator = run.coordinator();
        run.cluster().network().cut(lonely.node(), coordinator.node());
        run.scheduler().runUntil("others have them", () -> run.areReadByOthers(had), 10_000);
        run.scheduler().runFor(5_000);
        long done = lonely.records();
        run.scheduler().runFor(3_000);
        assertEquals(done, lonely.records(), "it read what others read");
        run.cluster().network().healAll();
        run.awaitBalance();
        run.finish();
        run.closeAll();
    }

    /** Members come, go, die, stop for a while; nodes and connections break; commits are refused and forgotten. */
    private static final class GroupChaos {
        private final GroupRun run;
        private final SimRng rng;
        private final Chaos nodes;
        private int started;

        private GroupChaos(GroupRun run) {
            this.run = run;
            this.rng = run.scheduler().rng("group chaos");
            this.nodes = new Chaos(run.cluster(), run.bystander());
        }

        void goOnFor(long ms) {
            long endMs = run.scheduler().nowMs() + ms;
            nodes.begin();
            while (run.scheduler().nowMs() < endMs) {
                run.scheduler().runFor(rng.between(50, 900));
                breakSomething();
            }
            nodes.stop();
            run.cluster().groups().setFaults(0);
        }

        private void breakSomething() {
            List<SimApplication> living = run.living();
            SimApplication victim = living.get(rng.nextInt(living.size()));
            FakeBroker broker = run.cluster().brokers().get(rng.nextInt(3));
            switch (rng.nextInt(8)) {
                case 0 -> run.cluster().network().reset(victim.node(), broker.node());
                case 1 -> run.cluster().network().cut(victim.node(), broker.node());
                case 2 -> run.cluster().network().healAll();
                case 3 -> victim.pause(rng.between(100, 5_000));
                case 4 ->
                    run.cluster()
                            .moveLeader(run.cluster().partition(run.cluster().coordinated()));
                case 5 -> run.cluster().groups().setFaults(rng.nextInt(200));
                case 6 -> run.start("late " + started++);
                default -> {
                    if (living.size() > 2) {
                        victim.kill();
                    }
                }
            }
        }
    }
}
