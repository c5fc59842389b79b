package io.lograft.dataplane;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.api.ControllerCalls;
import io.lograft.dataplane.api.DataPlaneOptions;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.coordinator.Accounts;
import io.lograft.dataplane.coordinator.Accounts.Entry;
import io.lograft.dataplane.coordinator.HostedPeek;
import io.lograft.dataplane.coordinator.HostedReplica;
import io.lograft.dataplane.coordinator.PolledLoop;
import io.lograft.dataplane.coordinator.ReplayScheduler;
import io.lograft.dataplane.index.IdPages;
import io.lograft.dataplane.log.EpochEnd;
import io.lograft.dataplane.replica.Counters;
import io.lograft.dataplane.replica.FollowerState;
import io.lograft.dataplane.replica.LargePushes;
import io.lograft.dataplane.replica.LeaderLine;
import io.lograft.dataplane.replica.Offer;
import io.lograft.dataplane.replica.ParkedOffers;
import io.lograft.dataplane.replica.Partition;
import io.lograft.dataplane.replica.PushedBatches;
import io.lograft.dataplane.replica.ReplicaContext;
import io.lograft.dataplane.replica.SilentLine;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchChecksums;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.batch.EmptyBatch;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCompressor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The image on a follower, whose leader is the test. */
class HostedReplicaTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new TopicId(1, 2), 0);
    private static final int SELF = 2;

    private final SimScheduler scheduler = new SimScheduler(1);
    private final SimNode node = new SimNode(scheduler, "broker");
    private final EventLoop loop = node.newDataLoop("data");
    private final PolledLoop polls = new PolledLoop(loop, () -> 0);
    private final ReplayScheduler replays = new ReplayScheduler(polls);
    private final List<Integer> led = new ArrayList<>();
    private final SimHost host = new SimHost(shard -> led.add(shard.partition()));
    private final MemoryStore.Medium medium = new MemoryStore.Medium(node.rng("medium"));
    private final MemoryStore store = new MemoryStore(node, medium);
    private boolean controllerIsHeard = true;
    private long lastHeardMs;
    private Partition partition;
    private FollowerState follower;
    private Offer offer;

    @BeforeEach
    void followBrokerOne() {
        ReplicaContext context = new ReplicaContext(
                DataPlaneOptions.of(SELF),
                loop,
                store,
                new Silence(),
                () -> controllerIsHeard ? loop.clock().monotonicMs() : lastHeardMs,
                id -> LeaderHint.UNKNOWN,
                new Counters(),
                new LargePushes(),
                new IdPages(1 << 20));
        onLoop(() -> {
            partition = new Partition(context, this::open, id -> {}, new ParkedOffers(), state(1, 5));
            partition.listen(new HostedReplica<>(host, partition, context, replays));
            partition.start();
        });
        attach(0);
    }

    @Test
    void appliesWhatIsCommittedAndNoMore() {
        push(batch(Compression.NONE, "a", 1), 0);
        push(batch(Compression.NONE, "b", 2), 1);
        assertEquals(Map.of("a", 1L), image());
        push(ByteBuffer.allocate(0), 2);
        assertEquals(Map.of("a", 1L, "b", 2L), image());
        assertEquals(2, HostedPeek.endOffset(partition));
    }

    @Test
    void aBacklogIsAppliedOneSlicePerPoll() {
        push(backlog(600), 600);
        for (int applied : List.of(0, 250, 500)) {
            assertEquals(applied, host.applied());
            onLoop(polls::poll);
        }
        assertEquals(Map.of("a", 600L), image());
    }

    @Test
    void aLeaderReplaysBeforeLongerBacklogsAndThenCoordinates() {
        HostedPeek.enqueueBacklog(replays, 301);
        push(backlog(300), 300);
        onLoop(() -> partition.apply(state(SELF, 6)));
        onLoop(polls::poll);
        assertEquals(List.of(), led);
        onLoop(polls::poll);
        assertEquals(300, Accounts.valueOf(host.led(0).shard().committed(), "a"));
    }

    @Test
    void aTruncationDropsTheWaitingSlice() {
        push(batch(Compression.NONE, "b", 1), 1);
        push(backlog(300), 301);
        follow(6);
        cutTo(1);
        onLoop(polls::poll);
        assertEquals(1, host.applied());
        assertEquals(Map.of("b", 1L), image());
    }

    @Test
    void aFollowerReportsItsImageUntilItIsClosed() {
        push(batch(Compression.NONE, "a", 1), 1);
        assertEquals(Set.of("a"), host.reported().keySet());
        onLoop(() -> partition.close(ErrorCode.SHUTTING_DOWN, "stopping", () -> {}));
        assertEquals(Map.of(), host.reported());
    }

    @Test
    void appliesBatchesOfEveryCodecAndEmptyOnes() {
        Map<String, Long> expected = new TreeMap<>();
        for (Compression compression : Compression.values()) {
            String name = compression.toString().repeat(50);
            ByteBuffer batch = batch(compression, name, compression.number());
            assertEquals(compression, RecordBatch.of(batch).compression());
            push(batch, 1L << 20);
            expected.put(name, (long) compression.number());
            long end = partition.log().endOffset();
            push(EmptyBatch.of(end, end + 10, 5), 1L << 20);
        }
        assertEquals(expected, image());
        assertEquals(11L * Compression.values().length, HostedPeek.endOffset(partition));
    }

    @Test
    void aLogThatIsCutBelowWhatWasAppliedIsReadAnew() {
        push(batch(Compression.NONE, "a", 1), 1);
        push(batch(Compression.NONE, "b", 2), 2);
        push(batch(Compression.NONE, "c", 3), 3);
        assertEquals(Map.of("a", 1L, "b", 2L, "c", 3L), image());
        follow(6);
        cutTo(1);
        attach(1);
        push(batch(Compression.NONE, "d", 4), 2);
        assertEquals(Map.of("a", 1L, "d", 4L), image());
    }

    @Test
    void aCutOfWhatIsNotCommittedReadsNothingAgain() {
        push(batch(Compression.NONE, "a", 1), 1);
        push(batch(Compression.NONE, "b", 2), 1);
        follow(6);
        cutTo(1);
        attach(1);
        push(batch(Compression.NONE, "c", 3), 2);
        assertEquals(Map.of("a", 1L, "c", 3L), image());
        assertEquals(2, host.applied());
    }

    @Test
    void aLeaderBeginsWithWhatItHadAsAFollower() {
        push(batch(Compression.NONE, "a", 1), 1);
        push(batch(Compression.NONE, "b", 2), 1);
        onLoop(() -> partition.apply(state(SELF, 6)));
        assertEquals(List.of(0), led);
        assertEquals(Map.of("a", 1L, "b", 2L), image());
        assertEquals(2, host.applied());
        follow(7);
        assertNull(host.led(0));
        attach(2);
        push(batch(Compression.NONE, "c", 3), 3);
        assertEquals(Map.of("a", 1L, "b", 2L, "c", 3L), image());
        assertEquals(3, host.applied());
    }

    @Test
    void aLeaderThatHearsTheControllerAgainAwaitsWhatItsFormerSelfAppended() {
        onLoop(() -> partition.apply(state(SELF, 6, 6, List.of(1, SELF))));
        List<String> answers = new ArrayList<>();
        onLoop(() -> transfer(answers));
        stopHearing();
        scheduler.runFor(3_000);
        assertNull(host.led(0));
        assertEquals(List.of("UNKNOWN_OUTCOME"), answers);
        controllerIsHeard = true;
        scheduler.runFor(3_000);
        assertNull(host.led(0));
        onLoop(() -> partition.apply(state(SELF, 6, 7, List.of(SELF))));
        scheduler.runFor(2_000);
        assertEquals(1, Accounts.valueOf(host.led(0).shard().committed(), "client"));
    }

    /** The leader gives up on the batch, hears the controller again and leads on, all between two looks of the host. */
    @Test
    void aBatchThatACutOffLeaderGaveUpOnIsReadBeforeTheNextOneIsAppended() {
        List<String> answers = new ArrayList<>();
        onLoop(() -> partition.apply(state(SELF, 6, 6, List.of(1, SELF))));
        onLoop(() -> transfer(answers));
        scheduler.runFor(300);
        assertEquals(3, partition.log().endOffset());
        stopHearing();
        scheduler.runFor(2_200);
        controllerIsHeard = true;
        assertEquals(List.of("UNKNOWN_OUTCOME"), answers);

        scheduler.runFor(100);
        assertNull(host.led(0), "the batch is neither committed nor gone");
        onLoop(() -> partition.apply(state(SELF, 6, 7, List.of(SELF))));
        scheduler.runFor(1_000);
        onLoop(() -> transfer(answers));
        assertEquals(List.of("UNKNOWN_OUTCOME", "transfer 2"), answers);
    }

    @Test
    void aReplicaWithARecordThatItCannotApplyReplicatesOnAndLeadsNothing() {
        BatchBuilder builder = new BatchBuilder(64, 1 << 20);
        builder.tryAppend(7, "a".getBytes(UTF_8), new byte[] {1}, List.of());
        push(builder.build(-1, (short) -1, -1), 1);
        push(batch(Compression.NONE, "b", 2), 2);
        assertEquals(Map.of(), image());
        assertEquals(2, partition.log().endOffset());
        onLoop(() -> partition.apply(state(SELF, 6)));
        assertEquals(List.of(), led);
    }

    private void stopHearing() {
        controllerIsHeard = false;
        lastHeardMs = loop.clock().monotonicMs();
    }

    private void transfer(List<String> answers) {
        host.led(0).shard().submit(Accounts.transfer("client", "a", "b", 1), new GroupReply<>() {
            @Override
            public void onReply(Long number) {
                answers.add("transfer " + number);
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint coordinator) {
                answers.add(error.name());
            }
        });
    }

    private Map<String, Long> image() {
        Map<String, Long> values = new TreeMap<>();
        ((Map<?, ?>) HostedPeek.image(partition)).forEach((name, entry) -> {
            values.put((String) name, ((Entry) entry).value());
            assertEquals(7, ((Entry) entry).timestampMs());
        });
        return values;
    }

    private void follow(int leaderEpoch) {
        onLoop(() -> partition.apply(state(1, leaderEpoch)));
    }

    private void cutTo(long endOffset) {
        onLoop(() -> {
            offer = follower.makeOffer();
            follower.onTruncateTo(offer.generation(), new EpochEnd(5, endOffset));
        });
    }

    private void attach(long highWatermark) {
        onLoop(() -> {
            offer = follower.makeOffer();
            follower.onAttached(offer.generation(), highWatermark, true);
        });
    }

    private void push(ByteBuffer batch, long highWatermark) {
        onLoop(() -> {
            long end = partition.log().endOffset();
            int epoch = partition.leaderEpoch();
            if (batch.hasRemaining()) {
                RecordBatch.of(batch).stamp(end, epoch);
            }
            follower.onPush(
                    offer.generation(),
                    new PushedBatches(
                            partition.log().lastEpoch(),
                            end,
                            highWatermark,
                            0,
                            BatchChecksums.ofHeaders(batch),
                            batch,
                            0));
        });
    }

    private static ByteBuffer batch(Compression compression, String name, long value) {
        BatchBuilder builder = new BatchBuilder(64, 1 << 20);
        byte[] number = ByteBuffer.allocate(Long.BYTES).putLong(value).array();
        builder.tryAppend(7, name.getBytes(UTF_8), number, List.of());
        if (compression != Compression.NONE) {
            try (RecordCompressor compressor = RecordCompressor.of(compression)) {
                builder.compress(compressor);
            }
        }
        return builder.build(-1, (short) -1, -1);
    }

    private static ByteBuffer backlog(int records) {
        BatchBuilder builder = new BatchBuilder(64, 1 << 20);
        for (long value = 1; value <= records; value++) {
            byte[] number = ByteBuffer.allocate(Long.BYTES).putLong(value).array();
            builder.tryAppend(7, "a".getBytes(UTF_8), number, List.of());
        }
        return builder.build(-1, (short) -1, -1);
    }

    private void onLoop(Runnable action) {
        loop.execute(action);
        scheduler.runFor(500);
    }

    private static PartitionState state(int leader, int leaderEpoch) {
        return state(leader, leaderEpoch, leaderEpoch, List.of(leader));
    }

    private static PartitionState state(int leader, int leaderEpoch, int partitionEpoch, List<Integer> isr) {
        return new PartitionState(
                ID,
                "t",
                leader,
                leaderEpoch,
                partitionEpoch,
                5,
                List.of(1, SELF),
                isr,
                List.of(),
                false,
                false,
                1,
                TinyController.CONFIG);
    }

    private LeaderLine open(int leaderId, FollowerState newFollower) {
        follower = newFollower;
        return new SilentLine();
    }

    private static final class Silence implements ControllerCalls {
        @Override
        public void alterPartition(IsrProposal proposal, ProposalCallback callback) {}

        @Override
        public void report(List<ReplicaHealth> replicas) {}
    }
}
