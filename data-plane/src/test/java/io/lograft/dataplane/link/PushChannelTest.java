package io.lograft.dataplane.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.api.DataPlaneOptions;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.replica.Counters;
import io.lograft.dataplane.replica.LargePushes;
import io.lograft.dataplane.replica.LinkLiveness;
import io.lograft.dataplane.replica.Offer;
import io.lograft.dataplane.replica.OfferAnswers;
import io.lograft.dataplane.replica.PushSource;
import io.lograft.dataplane.replica.PushTarget;
import io.lograft.dataplane.replica.ReplicaContext;
import io.lograft.proto.internal.v1.Ack;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The loop never runs, so nothing is sent, stored or asked of the controller. */
final class PushChannelTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new TopicId(1, 2), 0);
    private static final int EPOCH = 7;

    private final Leader leader = new Leader();
    private final Outbox outbox = new Outbox(null, leader, new LinkLiveness(0), 1, new CatchUpThrottle());

    /** The leader detaches a channel when its follower makes an offer on a newer link, and may have truncated. */
    @Test
    void anAcknowledgementOnADetachedChannelIsNotCounted() {
        Offer offer = new Offer(ID, 2, 1, EPOCH, 1, new UUID(1, 2), 0, 0, List.of());
        outbox.take(List.of(), List.of(), List.of(), List.of(new Outbox.NumberedOffer(0, offer)));
        acknowledge(5);

        leader.target.detach();
        acknowledge(9);

        assertEquals(List.of(5L), leader.acknowledged);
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
        private final ReplicaContext context = new ReplicaContext(
                DataPlaneOptions.of(1),
                new SimNode(new SimScheduler(1), "broker").newDataLoop("data"),
                null,
                null,
                () -> 0,
                id -> LeaderHint.UNKNOWN,
                new Counters(),
                new LargePushes());
        private PushTarget target;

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
                        assertEquals("startOffset", method.getName());
                        return 0L;
                    });
        }

        @Override
        public long highWatermark() {
            return 0;
        }

        @Override
        public boolean isInSync() {
            return true;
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
