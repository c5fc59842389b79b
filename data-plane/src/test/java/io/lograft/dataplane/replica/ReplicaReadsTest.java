package io.lograft.dataplane.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.api.ControllerCalls;
import io.lograft.dataplane.api.DataPlaneOptions;
import io.lograft.dataplane.api.FetchSubscription;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.index.IdPages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaReadsTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new TopicId(1, 2), 0);
    private static final int EPOCH = 5;

    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimLoop loop = new SimNode(scheduler, "broker").newDataLoop("data");
    private final StuckLogs log = new StuckLogs(ID);
    private final List<String> answers = new ArrayList<>();
    private final long contactMs = loop.clock().monotonicMs();
    private final ReplicaContext context = context();
    private final PartitionGauges gauges = new PartitionGauges(context.counters(), "t");
    private final ReplicaReads reads = new ReplicaReads(context, log, EPOCH, 0, 10, gauges);
    private final FollowerReads follower = new FollowerReads(context, log, EPOCH, gauges);

    @Test
    void aReadThatFindsNothingWaitsAndIsEndedWithTheLeadership() {
        log.growTo(10);
        begin(3);
        log.finishRead(3);
        scheduler.runFor(1);
        assertEquals(List.of(), answers);
        reads.endAll(ErrorCode.NOT_LEADER, "another one leads");
        assertEquals(List.of("NOT_LEADER"), answers);
    }

    @Test
    void aReadThatFindsNothingAfterTheLeadershipIsEndedToo() {
        log.growTo(10);
        begin(3);
        reads.endAll(ErrorCode.NOT_LEADER, "another one leads");
        assertEquals(List.of(), answers);
        log.finishRead(3);
        assertEquals(List.of("NOT_LEADER"), answers);
    }

    @Test
    void batchesThatAreReadAfterTheRoleHasEndedAreNotDelivered() {
        log.growTo(10);
        begin(3);
        reads.endAll(ErrorCode.NOT_LEADER, "another one leads");
        log.finishRead(List.of(ByteBuffer.allocate(100)), 10);
        assertEquals(List.of("NOT_LEADER"), answers);
    }

    @Test
    void whoReadsBeyondTheLogIsToldWhatItHolds() {
        log.growTo(10);
        begin(11);
        assertEquals(List.of("OFFSET_OUT_OF_RANGE, the log holds 0 to 10"), answers);
    }

    @Test
    void aLeaderWhoseSessionMayHaveExpiredDoesNotResetAConsumer() {
        log.growTo(10);
        scheduler.runFor(DataPlaneOptions.of(1).controllerSessionTimeoutMs());
        begin(11);
        begin(11, EPOCH);
        assertEquals(List.of("NOT_LEADER", "NOT_LEADER"), answers);
    }

    @Test
    void whoHasReadWhatALaterLeaderWroteIsNotTurnedBack() {
        log.growTo(10);
        begin(9, EPOCH + 1);
        assertEquals(List.of("UNKNOWN_LEADER_EPOCH"), answers);
    }

    @Test
    void aFollowerLeavesTheVerdictOnAMissingOffsetToTheLeader() {
        follow(10, 10);
        beginAtFollower(11, -1);
        beginAtFollower(11, EPOCH);
        assertEquals(List.of("NOT_LEADER", "NOT_LEADER"), answers);
    }

    @Test
    void aFollowerParksAReadAboveItsHighWatermarkUntilItLeavesTheIsr() {
        follow(10, 6);
        beginAtFollower(8, -1);
        assertEquals(List.of(), answers);
        follower.onInSync(false);
        assertEquals(List.of("NOT_LEADER"), answers);
        assertFalse(follower.isServing());
    }

    @Test
    void aFollowerThatLosesItsLeaderEndsItsReads() {
        follow(10, 10);
        beginAtFollower(10, -1);
        follower.onDetached();
        assertEquals(List.of("NOT_LEADER"), answers);
    }

    private void follow(long endOffset, long highWatermark) {
        log.growTo(endOffset);
        follower.onInSync(true);
        follower.onAttached(highWatermark);
    }

    private void beginAtFollower(long offset, int lastEpoch) {
        read(new Subscription(ID, EPOCH, offset, lastEpoch, false, loop, follower::read, follower::forget));
    }

    private ReplicaContext context() {
        return new ReplicaContext(
                DataPlaneOptions.of(1),
                loop,
                log,
                new ControllerCalls() {
                    @Override
                    public void alterPartition(IsrProposal proposal, ProposalCallback callback) {
                        throw new AssertionError("nothing to propose");
                    }

                    @Override
                    public void report(List<ReplicaHealth> replicas) {
                        throw new AssertionError("nothing to report");
                    }
                },
                () -> contactMs,
                id -> LeaderHint.UNKNOWN,
                new Counters(),
                new LargePushes(),
                new IdPages(1 << 20));
    }

    private void begin(long offset) {
        begin(offset, -1);
    }

    private void begin(long offset, int lastEpoch) {
        read(new Subscription(ID, EPOCH, offset, lastEpoch, false, loop, reads::read, reads::forget));
    }

    private void read(Subscription subscription) {
        subscription.read(1_000, new FetchSubscription.Reader() {
            @Override
            public void onBatches(List<ByteBuffer> batches, long next, long highWatermark, long logStartOffset) {
                answers.add("batches up to " + next);
            }

            @Override
            public void onEnd(FetchSubscription.End end) {
                String bounds = ", the log holds " + end.logStartOffset() + " to " + end.highWatermark();
                answers.add(end.error() + (end.logStartOffset() < 0 ? "" : bounds));
            }
        });
        scheduler.runFor(1);
    }
}
