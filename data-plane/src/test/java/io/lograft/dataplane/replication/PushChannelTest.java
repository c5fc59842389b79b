package io.lograft.dataplane.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.UnconnectedLink;
import io.lograft.dataplane.api.CatchUpLimits;
import io.lograft.dataplane.api.DataPlaneOptions;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.index.IdPages;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.replica.Counters;
import io.lograft.dataplane.replica.LargePushes;
import io.lograft.dataplane.replica.LinkLiveness;
import io.lograft.dataplane.replica.Offer;
import io.lograft.dataplane.replica.OfferAnswers;
import io.lograft.dataplane.replica.PushSource;
import io.lograft.dataplane.replica.PushTarget;
import io.lograft.dataplane.replica.ReplicaContext;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.internal.v1.Ack;
import io.lograft.proto.internal.v1.Push;
import io.lograft.proto.internal.v1.ReplicateResponse;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing is stored or asked of the controller. */
final class PushChannelTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new TopicId(1, 2), 0);
    private static final int EPOCH = 7;
    private static final int RECORD_BYTES = 1 << 10;
    private static final ByteBuffer RECORDS =
            ByteBuffer.allocate(1 << 20).putInt(BatchLayout.LENGTH, Integer.MAX_VALUE - 100);

    private final Leader leader = new Leader();
    private final CatchUpThrottle throttle = new CatchUpThrottle();
    private final UnconnectedLink<ReplicateResponse> wire = new UnconnectedLink<>();
    private final LeaderLink link =
            new LeaderLink(wire, leader.context.loop(), List.of(leader), id -> 0, 60_000, throttle, gone -> {});
    private Outbox outbox = new Outbox(link, leader, new LinkLiveness(0), 1, throttle);

    @BeforeEach
    void attach() {
        Offer offer = new Offer(ID, 2, 1, EPOCH, 1, new UUID(1, 2), 0, 0, List.of());
        outbox.take(List.of(), List.of(), List.of(), List.of(new Outbox.NumberedOffer(0, offer)));
    }

    /** Producers with acks=all wait for it from then on. */
    @Test
    void aThrottledReplicaStopsWaitingWhenItJoinsTheIsr() {
        throttle.limit(new CatchUpLimits(CatchUpLimits.Limit.ofAll(1), Map.of()));
        throttle.paces(ID, 2).get(0).charge(1_000, leader.context.nowMs());
        leader.target.dataAppended();
        leader.scheduler.runFor(1_000);
        assertEquals(0, leader.reads);

        leader.inSync = true;
        leader.scheduler.runFor(200);
        assertEquals(1, leader.reads);
    }

    /** A backlog of 128 MiB takes two seconds at 64 MiB/s, and somewhat longer because each pause is rounded up to whole milliseconds. */
    @ParameterizedTest
    @ValueSource(ints = {0, 50, 400})
    void aFollowerGainsOnItsLeaderAtTheCatchUpRateHoweverFastRecordsArrive(int recordsPerMs) {
        long ms = catchUpMs(recordsPerMs);

        assertTrue(ms >= 1_990 && ms < 2_600, () -> ms + " ms");
    }

    @Test
    void aFollowerForWhichProducersWaitIsNotSlowedDown() {
        leader.inSync = true;

        assertTrue(catchUpMs(400) < 100);
    }

    @Test
    void anOperatorsThrottleAlsoCountsNewRecords() {
        throttle.limit(new CatchUpLimits(CatchUpLimits.Limit.ofAll(128_000 * RECORD_BYTES), Map.of()));

        assertEquals(128 * 1_024 / (128.0 - 50), (double) catchUpMs(50), 150);
    }

    /** How long a follower takes that lacks 128 MiB, while records arrive in bursts; at most ten seconds. */
    private long catchUpMs(int recordsPerMs) {
        leader.readsRecords = true;
        leader.bytesOnDisk = 1;
        leader.endOffset = 128 << 10;
        long ms = 0;
        for (; ms < 10_000 && leader.readOffset < leader.endOffset; ms++) {
            leader.endOffset += ms % 5 == 0 ? 5L * recordsPerMs : 0;
            leader.target.dataAppended();
            leader.scheduler.runFor(1);
            acknowledge(leader.readOffset);
        }
        return ms;
    }

    /** The leader detaches a channel when its follower makes an offer on a newer link, and may have truncated. */
    @Test
    void anAcknowledgementOnADetachedChannelIsNotCounted() {
        acknowledge(5);

        leader.target.detach();
        acknowledge(9);

        assertEquals(List.of(5L), leader.acknowledged);
    }

    @ParameterizedTest
    @CsvSource({"1024, 128", "65536, 32", "1048576, 2", "2147483647, 2"})
    void readsFromTheDiskAreLimitedByTheirSize(int bytes, int atOnce) {
        fallBehind(bytes);
        assertEquals(atOnce, leader.reads);

        List.copyOf(leader.diskReads).forEach(read -> read.onBatches(List.of(), 0));
        leader.scheduler.runFor(10);
        assertEquals(2 * atOnce, leader.reads);
    }

    @Test
    void smallReadsDoNotBurstPastAThrottle() {
        throttle.limit(new CatchUpLimits(CatchUpLimits.Limit.ofAll(1_000), Map.of()));
        fallBehind(1_024);
        assertEquals(2, leader.reads);
    }

    /** With four loops, each has a window of 2 MiB. */
    @ParameterizedTest
    @CsvSource({"65536, 16", "1048576, 2"})
    void readsLeaveHalfOfASmallWindowToOthers(int bytes, int atOnce) {
        outbox = new Outbox(link, leader, new LinkLiveness(0), 4, throttle);
        fallBehind(bytes);
        assertEquals(atOnce, leader.reads);
    }

    @Test
    void thousandsOfWaitingReadsCanFailAtOnce() {
        fallBehind(1_024);
        leader.diskFailed = true;
        leader.diskReads.get(0).onError(ErrorCode.STORAGE_ERROR, "the disk failed");
        assertEquals(10_000, leader.reads);
    }

    @Test
    void aHighWatermarkSharesAnotherPartitionsMessageOrGoesAlone() {
        Offer caughtUp = new Offer(ID, 2, 2, EPOCH, 1, new UUID(1, 2), 0, 10, List.of());
        outbox.take(List.of(), List.of(), List.of(), List.of(new Outbox.NumberedOffer(0, caughtUp)));
        leader.scheduler.runFor(10);
        wire.sent.clear();

        leader.highWatermark = 5;
        leader.target.boundsMoved();
        outbox.push(Push.newBuilder().setChannel(1).setHighWatermark(77).build(), 100);
        leader.scheduler.runFor(10);
        leader.highWatermark = 6;
        leader.target.boundsMoved();
        leader.scheduler.runFor(10);

        assertEquals(
                List.of(List.of(77L, 5L), List.of(6L)),
                wire.sent.stream()
                        .map(message -> message.getPushesList().stream()
                                .map(Push::getHighWatermark)
                                .toList())
                        .toList());
    }

    /** Each of 10,000 partitions lacks this many bytes, which have left the tail cache. */
    private void fallBehind(int bytes) {
        leader.bytesOnDisk = bytes;
        for (int partition = 1; partition <= 10_000; partition++) {
            TopicIdPartition id = new TopicIdPartition(ID.topicId(), partition);
            Offer offer = new Offer(id, 2, 1, EPOCH, 1, new UUID(1, 2), 0, 0, List.of());
            outbox.take(List.of(), List.of(), List.of(), List.of(new Outbox.NumberedOffer(partition, offer)));
            leader.target.dataAppended();
        }
        leader.scheduler.runFor(10);
    }

    private void acknowledge(long offset) {
        Ack ack = Ack.newBuilder()
                .setGeneration(1)
                .setLeaderEpoch(EPOCH)
                .setPositionOffset(offset)
                .build();
        outbox.take(List.of(), List.of(), List.of(ack), List.of());
    }

    /** Attaches every offer, and notes the acknowledgements that reach it. */
    private static final class Leader implements OfferIntake, PushSource {
        private final List<Long> acknowledged = new ArrayList<>();
        private final SimScheduler scheduler = new SimScheduler(1);
        private final ReplicaContext context = new ReplicaContext(
                DataPlaneOptions.of(1),
                new SimNode(scheduler, "broker").newDataLoop("data"),
                null,
                null,
                () -> 0,
                id -> LeaderHint.UNKNOWN,
                new Counters(),
                new LargePushes(),
                new IdPages(1 << 20));
        private PushTarget target;
        private boolean inSync;
        private long highWatermark;
        private int reads;
        private int bytesOnDisk;
        private boolean diskFailed;
        private boolean readsRecords;
        private long endOffset = 10;
        private long readOffset;
        private final List<ReplicaLog.ReadCallback> diskReads = new ArrayList<>();

        /** Each record has 1 KiB, and the disk takes no time. */
        private int readRecords(long from, int bytesMax, ReplicaLog.ReadCallback callback) {
            int records = (int) Math.min(endOffset - from, bytesMax / RECORD_BYTES);
            context.loop().execute(() -> {
                readOffset = from + records;
                callback.onBatches(List.of(RECORDS.slice(0, records * RECORD_BYTES)), readOffset);
            });
            return ++reads;
        }

        private int read(ReplicaLog.ReadCallback callback) {
            if (diskFailed) {
                callback.onError(ErrorCode.STORAGE_ERROR, "the disk failed");
            } else if (bytesOnDisk > 0) {
                callback.onDiskRead(bytesOnDisk);
                diskReads.add(callback);
            }
            return ++reads;
        }

        @Override
        public ReplicaContext context() {
            return context;
        }

        @Override
        public void onOffer(Offer offer, OfferAnswers answers) {
            target = answers.attach(this);
        }

        @Override
        public void onAck(int leaderEpoch, long positionOffset) {
            acknowledged.add(positionOffset);
        }

        @Override
        public ReplicaLog log() {
            return (ReplicaLog) Proxy.newProxyInstance(
                    ReplicaLog.class.getClassLoader(), new Class<?>[] {ReplicaLog.class}, (log, method, arguments) -> {
                        return switch (method.getName()) {
                            case "logStartOffset", "localLogStartOffset", "uploadedEndOffset" -> 0L;
                            case "endOffset" -> endOffset;
                            case "inTailCache" -> bytesOnDisk == 0;
                            case "read" ->
                                readsRecords
                                        ? readRecords((long) arguments[0], (int) arguments[2], (ReplicaLog.ReadCallback)
                                                arguments[3])
                                        : read((ReplicaLog.ReadCallback) arguments[3]);
                            default -> throw new AssertionError(method);
                        };
                    });
        }

        @Override
        public long highWatermark() {
            return highWatermark;
        }

        @Override
        public boolean isInSync() {
            return inSync;
        }

        @Override
        public boolean isPaused() {
            return false;
        }

        @Override
        public void forgetOffers() {}

        @Override
        public void onStartOffset(long startOffset) {}

        @Override
        public void onStalled(ErrorCode code, String message) {}

        @Override
        public void onDetached() {}

        @Override
        public void onTooOld(long nextOffset) {}

        @Override
        public void onReadFailed(ErrorCode code, String message) {}
    }
}
