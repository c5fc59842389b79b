package io.lograft.dataplane.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.ControllerCalls;
import io.lograft.dataplane.api.DataPlaneOptions;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.index.IdPages;
import io.lograft.dataplane.log.EvictedPrefix;
import io.lograft.dataplane.log.LogConfig;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PartitionTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new TopicId(1, 2), 0);
    private static final LogConfig CONFIG = new LogConfig(1 << 20, 1_000, -1, -1, 1 << 20, false, false, true);
    private static final int SELF = 2;

    private final StuckLogs logs = new StuckLogs(ID);
    private final List<String> ends = new ArrayList<>();
    private final SimScheduler scheduler = new SimScheduler(1);
    private final List<String> answers = new ArrayList<>();
    private FollowerState follower;
    private Partition partition;

    @BeforeEach
    void followBrokerOne() {
        SimNode node = new SimNode(scheduler, "broker");
        ReplicaContext context = new ReplicaContext(
                DataPlaneOptions.of(SELF),
                node.newDataLoop("data"),
                logs,
                new NoController(),
                () -> 0,
                id -> LeaderHint.UNKNOWN,
                new Counters(),
                new LargePushes(),
                new IdPages(1 << 20));
        logs.remember(new LeaderAppendsTest.Verdict(null));
        PartitionState state = ledBy(1, 0);
        partition = new Partition(
                context,
                this::open,
                id -> {
                    throw new AssertionError("nothing is damaged");
                },
                new ParkedOffers(),
                state);
        partition.start();
    }

    @Test
    void theEndWaitsForTheCut() {
        beginCut();
        end();
        assertEquals(List.of(), ends);
        assertFalse(logs.isClosed());
        logs.finishCut();
        assertEquals(List.of("closed"), ends);
        assertTrue(logs.isClosed());
    }

    @Test
    void theEndDoesNotWaitForACutThatADiskMadeImpossible() {
        beginCut();
        end();
        partition.onFailed("the disk is gone");
        assertEquals(List.of("closed"), ends);
        assertTrue(logs.isClosed());
    }

    @Test
    void aBatchForAnEpochThatIsNewHereWaitsUntilMetadataIsThere() {
        produce("first", 2);
        produce("second", 1);
        scheduler.runFor(500);
        assertEquals(List.of(), answers);
        partition.apply(ledBy(3, 1));
        assertEquals(List.of("second NOT_LEADER"), answers);
        partition.apply(ledBy(1, 2));
        assertEquals(List.of("second NOT_LEADER", "first NOT_LEADER"), answers);
    }

    @Test
    void aBatchWaitsForMetadataOnlyForAWhile() {
        produce("early", 1);
        scheduler.runFor(600);
        produce("later", 1);
        scheduler.runFor(600);
        assertEquals(List.of("early UNKNOWN_LEADER_EPOCH"), answers);
        end();
        assertEquals(List.of("early UNKNOWN_LEADER_EPOCH", "later NOT_LEADER"), answers);
    }

    @Test
    void onlySoManyBatchesWaitForMetadata() {
        for (int i = 0; i < 101; i++) {
            produce("batch " + i, 1);
        }
        assertEquals(List.of("batch 100 UNKNOWN_LEADER_EPOCH"), answers);
    }

    private static PartitionState ledBy(int leader, int epoch) {
        return new PartitionState(
                ID, "t", leader, epoch, epoch, 5, List.of(1, SELF), List.of(1), List.of(), false, false, 1, CONFIG);
    }

    private void produce(String name, int leaderEpoch) {
        partition.produce(leaderEpoch, Acks.ALL, 10_000, ByteBuffer.allocate(1), new ProduceReply() {
            @Override
            public void onAppended(long baseOffset) {
                answers.add(name + " appended");
            }

            @Override
            public void onError(ErrorCode code, String message, LeaderHint leader) {
                answers.add(name + " " + code);
            }
        });
    }

    private void beginCut() {
        Offer offer = follower.makeOffer();
        follower.onResetTo(offer.generation(), 40, new EvictedPrefix(40));
        assertTrue(logs.isCutting());
    }

    private void end() {
        partition.close(ErrorCode.NOT_LEADER, "the topic was deleted", () -> ends.add("closed"));
    }

    private LeaderLine open(int leaderId, FollowerState newFollower) {
        follower = newFollower;
        return new SilentLine();
    }

    private static final class NoController implements ControllerCalls {
        @Override
        public void alterPartition(IsrProposal proposal, ProposalCallback callback) {
            throw new AssertionError("a follower proposes nothing");
        }

        @Override
        public void report(List<ReplicaHealth> replicas) {}
    }
}
