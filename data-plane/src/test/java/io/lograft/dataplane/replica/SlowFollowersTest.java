package io.lograft.dataplane.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Address;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.api.BrokerPeer;
import io.lograft.dataplane.api.DataPlaneOptions;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.Mirroring;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.index.IdPages;
import io.lograft.dataplane.replica.LeaderFollowersTest.Answers;
import io.lograft.dataplane.replica.LeaderFollowersTest.Proposals;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SlowFollowersTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new TopicId(1, 2), 0);
    private static final int LEADER = 1;
    private static final int FAST = 2;
    private static final int SLOW = 3;
    private static final List<Integer> ALL = List.of(LEADER, FAST, SLOW);
    private static final List<Integer> WITHOUT_SLOW = List.of(LEADER, FAST);

    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimLoop loop = new SimNode(scheduler, "broker").newDataLoop("data");
    private final StuckLogs log = new StuckLogs(ID);
    private final Proposals proposals = new Proposals();
    private final HighWatermark highWatermark = new HighWatermark(0);
    private final Map<Integer, Answers> links = new HashMap<>();
    private ReplicaContext context;
    private LeaderFollowers followers;
    private List<Integer> isr = ALL;
    private int accepted;

    @Test
    void aFollowerWithAStalledDiskLeavesAfterTheLimitAndTheRecordIsCommitted() {
        lead(ALL, 2, 100);
        write(FAST);
        run(90);
        assertEquals(ALL, isr);
        assertEquals(1, highWatermark.offset());
        run(20);
        assertEquals(WITHOUT_SLOW, isr);
        assertEquals(2, highWatermark.offset());
    }

    @Test
    void followersThatAreEquallyLateBothStay() {
        lead(ALL, 2, 100);
        write();
        run(1_000);
        assertEquals(ALL, isr);
    }

    @Test
    void aFollowerThatTheMinimumNeedsStays() {
        lead(ALL, 3, 100);
        write(FAST);
        run(1_000);
        assertEquals(ALL, isr);
    }

    @Test
    void theOnlyFollowerStaysEvenIfTheMinimumIsOne() {
        lead(List.of(LEADER, SLOW), 1, 100);
        write();
        run(1_000);
        assertEquals(List.of(LEADER, SLOW), isr);
    }

    @Test
    void aLimitOfZeroRemovesNobody() {
        lead(ALL, 2, 0);
        write(FAST);
        run(1_000);
        assertEquals(ALL, isr);
    }

    @Test
    void aFollowerThatWorksThroughABacklogStaysUntilItStops() {
        lead(ALL, 2, 100);
        links.get(SLOW).busy = true;
        write(FAST);
        run(500);
        assertEquals(ALL, isr);
        links.get(SLOW).busy = false;
        run(110);
        assertEquals(WITHOUT_SLOW, isr);
    }

    @Test
    void progressOnAnotherDiskExcusesAFollowerForOnlyASecond() {
        lead(ALL, 2, 100);
        links.get(SLOW).busy = true;
        write(FAST);
        run(1_110);
        assertEquals(WITHOUT_SLOW, isr);
    }

    @Test
    void aRemovedFollowerIsNotThrottledUntilItLags() {
        lead(ALL, 2, 100);
        write(FAST);
        run(5_000);
        assertEquals(WITHOUT_SLOW, isr);
        assertTrue(links.get(SLOW).source.isInSync());
        run(5_100);
        assertFalse(links.get(SLOW).source.isInSync());
    }

    @Test
    void aReassignmentGetsItsSlowReplicasIntoTheIsr() {
        putOnProbation();
        onLoop(() -> followers.onMetadata(state(ALL, 2, true)));
        write(FAST);
        run(2_000);
        assertEquals(List.of(WITHOUT_SLOW, ALL), proposals.proposed);
    }

    @Test
    void aReassignmentWaitsForASlowReplicaThatAlwaysTrailsTheHighWatermark() {
        putOnProbation();
        write(FAST);
        write(FAST);
        onLoop(() -> followers.onMetadata(state(ALL, 2, true)));
        for (int i = 0; i < 5; i++) {
            write(FAST);
            onLoop(() -> links.get(SLOW).source.onAck(0, log.endOffset() - 2));
        }
        assertEquals(ALL, isr);
    }

    @Test
    void aFollowerOnProbationJoinsBeforeTheOtherOneHasShutDown() {
        putOnProbation();
        BrokerPeer fast = LeaderFollowersTest.peer(FAST);
        context.setPeers(Map.of(
                SLOW,
                LeaderFollowersTest.peer(SLOW),
                FAST,
                new BrokerPeer(
                        FAST,
                        fast.brokerEpoch(),
                        new Address("fast", 1),
                        new Address("fast", 1),
                        fast.directories(),
                        false)));
        onLoop(followers::evaluate);
        assertEquals(ALL, isr);
    }

    @Test
    void aRemovalIsCountedOnceEvenIfTheMetadataOvertakesTheReply() {
        lead(ALL, 2, 100);
        write(FAST);
        scheduler.runFor(110);
        isr = proposals.last();
        accepted++;
        onLoop(() -> followers.onMetadata(state(ALL, 2, false)));
        proposals.accept(accepted);
        run(1);
        assertEquals(1, context.counters().isrShrinks());
    }

    @Test
    void afterItsOwnPauseTheLeaderFirstReadsWhatHasArrived() {
        lead(ALL, 2, 100);
        write(FAST);
        loop.pause();
        scheduler.runFor(300);
        loop.resume();
        run(5);
        confirm(SLOW);
        run(1_000);
        assertEquals(0, accepted);
    }

    @Test
    void aFollowerWithSlowSyncsStaysOutAlthoughItCatchesUpBetweenWrites() {
        lead(ALL, 2, 100);
        for (int i = 0; i < 50; i++) {
            write(FAST);
            run(300);
            confirm(SLOW);
            run(50);
        }
        assertEquals(List.of(WITHOUT_SLOW), proposals.proposed);
    }

    @Test
    void eachRemovalDoublesTheProbationUntilTheFollowerHasBeenFastForLong() {
        lead(ALL, 2, 100);
        assertEquals(List.of(5L, 10L, 20L), List.of(probation(), probation(), probation()));
        run(301_000);
        assertEquals(5, probation());
    }

    @Test
    void aFollowerOnProbationReplacesOneThatStalls() {
        lead(ALL, 2, 100);
        write(FAST);
        run(110);
        confirm(SLOW);
        write(SLOW);
        run(120);
        assertEquals(ALL, isr);
        run(900);
        assertEquals(List.of(LEADER, SLOW), isr);
        assertEquals(log.endOffset(), highWatermark.offset());
        assertTrue(proposals.proposed.stream().allMatch(members -> members.size() >= 2));
    }

    @Test
    void followersThatAreLateInTurnBothStay() {
        lead(ALL, 2, 100);
        for (int i = 0; i < 50; i++) {
            write(i % 2 == 0 ? FAST : SLOW);
            run(300);
            confirm(i % 2 == 0 ? SLOW : FAST);
        }
        assertEquals(List.of(WITHOUT_SLOW, ALL), proposals.proposed);
    }

    private void putOnProbation() {
        lead(ALL, 2, 100);
        write(FAST);
        run(110);
        confirm(SLOW);
        assertEquals(WITHOUT_SLOW, isr);
    }

    private PartitionState state(List<Integer> replicas, int minInsyncReplicas, boolean reassigning) {
        return new PartitionState(
                ID,
                "t",
                LEADER,
                0,
                accepted,
                0,
                replicas,
                isr,
                List.of(),
                false,
                false,
                minInsyncReplicas,
                LeaderFollowersTest.CONFIG,
                Mirroring.NONE,
                reassigning);
    }

    /** Stalls the follower once, and returns how long it then stays out, in multiples of the limit. */
    private long probation() {
        write(FAST);
        run(110);
        assertEquals(WITHOUT_SLOW, isr);
        confirm(SLOW);
        long waitedMs = 0;
        for (; !isr.contains(SLOW) && waitedMs < 60_000; waitedMs += 10) {
            run(10);
        }
        return Math.round(waitedMs / 100.0);
    }

    private void lead(List<Integer> replicas, int minInsyncReplicas, long slowMs) {
        isr = replicas;
        DataPlaneOptions options = DataPlaneOptions.of(LEADER).withFollowerLimits(10_000, slowMs);
        context = new ReplicaContext(
                options,
                loop,
                log,
                proposals,
                () -> 0,
                id -> LeaderHint.UNKNOWN,
                new Counters(),
                new LargePushes(),
                new IdPages(1 << 20));
        context.setPeers(Map.of(FAST, LeaderFollowersTest.peer(FAST), SLOW, LeaderFollowersTest.peer(SLOW)));
        PartitionState state = state(replicas, minInsyncReplicas, false);
        followers = new LeaderFollowers(
                context,
                log,
                state,
                0,
                highWatermark,
                new PartitionGauges(new Counters(), "t"),
                () -> followers.advanceHighWatermark());
        onLoop(followers::start);
        for (int follower : replicas.subList(1, replicas.size())) {
            Answers link = new Answers(new LinkLiveness(Long.MAX_VALUE / 2));
            links.put(follower, link);
            onLoop(() -> followers.onOffer(
                    new Offer(ID, follower, 1, 0, 7, LeaderFollowersTest.DIRECTORY, 0, 0, List.of()), link));
        }
        write(links.keySet().toArray(Integer[]::new));
    }

    private void write(Integer... confirming) {
        onLoop(() -> {
            log.growTo(log.endOffset() + 1);
            followers.onAppended(log.endOffset() - 1);
        });
        for (int follower : confirming) {
            confirm(follower);
        }
    }

    private void confirm(int follower) {
        onLoop(() -> links.get(follower).source.onAck(0, log.endOffset()));
    }

    private void onLoop(Runnable step) {
        loop.execute(step);
        run(1);
    }

    /** The controller accepts every proposal. */
    private void run(long ms) {
        for (long i = 0; i < ms; i++) {
            scheduler.runFor(1);
            if (proposals.proposed.size() > accepted) {
                isr = proposals.last();
                proposals.accept(++accepted);
            }
        }
    }
}
