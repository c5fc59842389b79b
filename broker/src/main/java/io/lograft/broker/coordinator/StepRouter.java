package io.lograft.broker.coordinator;

import io.lograft.base.Address;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Net;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.metadata.InternalTopicCreation;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.RunStepsRequest;
import io.lograft.proto.internal.v1.RunStepsResponse;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.internal.v1.TransactionStep;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Takes steps to the leaders of their partitions, and follows leader changes for a few seconds. One per loop, which owns it. */
final class StepRouter {
    private static final long TIMEOUT_MS = 4_000;
    private static final long TICK_MS = 25;
    private static final long PENDING_BYTES_MAX = 16 << 20;
    private static final int STEP_OVERHEAD_BYTES = 512;

    /** A step without a result. Each attempt has its own correlation id. */
    private static final class Pending {
        final TransactionStep step;
        final StepTarget target;
        final long deadlineMs;
        final Consumer<TransactionResponse> reply;
        /** Of the attempt in flight; -1 between attempts. */
        int leaderEpoch = -1;

        @Nullable
        PeerStream stream;

        @Nullable
        TransactionResponse lastFailure;

        Pending(TransactionStep step, long deadlineMs, Consumer<TransactionResponse> reply) {
            this.step = step;
            this.target = StepTarget.of(step);
            this.deadlineMs = deadlineMs;
            this.reply = reply;
        }

        long bytes() {
            return STEP_OVERHEAD_BYTES + (long) step.getSerializedSize();
        }
    }

    private final EventLoop loop;
    private final LocalSteps local;
    private final Net net;
    private final InternalTopicCreation topics;
    private final Map<Long, Pending> pending = new LinkedHashMap<>();
    private final Map<Address, PeerStream> streams = new HashMap<>();
    private final Map<String, Long> creationDueMs = new HashMap<>();
    private long pendingBytes;
    private long lastId;
    private boolean ticking;

    StepRouter(EventLoop loop, LocalSteps local, Net net, InternalTopicCreation topics) {
        this.loop = loop;
        this.local = local;
        this.net = net;
        this.topics = topics;
    }

    void send(TransactionStep step, Consumer<TransactionResponse> reply) {
        // Steps that wait for markers must leave room for them.
        boolean marker = step.hasPartitionMarker() || step.hasGroupMarker();
        if (pendingBytes > (marker ? PENDING_BYTES_MAX : PENDING_BYTES_MAX / 2)) {
            TransactionResponse refused = TransactionResponses.refused(
                    ErrorCode.THROTTLED, pending.size() + " transaction requests are waiting on this node; retry");
            loop.execute(() -> reply.accept(refused));
            return;
        }
        Pending added = new Pending(step, nowMs() + TIMEOUT_MS, reply);
        pendingBytes += added.bytes();
        pending.put(++lastId, added);
        attempt(lastId, added);
        scheduleTick();
    }

    private void attempt(long id, Pending one) {
        ClusterImage image = local.view().image();
        TopicIdPartition home = one.target.find(image);
        if (home == null) {
            onMissing(id, one);
            return;
        }
        PartitionImage partition = image.partition(home);
        BrokerImage leader = image.broker(partition.leader());
        if (leader == null) {
            return;
        }
        if (leader.id() == local.brokerId()) {
            one.leaderEpoch = partition.leaderEpoch();
            local.run(one.step, response -> loop.execute(() -> onResult(id, response)));
            return;
        }
        PeerStream stream = streams.computeIfAbsent(leader.nodeAddress(), PeerStream::new);
        one.stream = stream;
        if (stream.link.isReady()) {
            one.leaderEpoch = partition.leaderEpoch();
            stream.steps.add(one.step.toBuilder().setCorrelationId(id).build());
        }
    }

    private void onMissing(long id, Pending one) {
        String topic = one.target.internalTopic();
        if (one.step.hasPartitionMarker()) {
            loop.execute(() -> onResult(id, TransactionResponses.DONE)); // The topic was deleted.
        } else if (nowMs() >= creationDueMs.getOrDefault(topic, Long.MIN_VALUE)) {
            creationDueMs.put(topic, nowMs() + TIMEOUT_MS / 8);
            topics.create(
                    topic,
                    loop,
                    this::review,
                    (code, message) -> one.lastFailure = TransactionResponses.refused(code, message));
        }
    }

    private void onResult(long id, TransactionResponse response) {
        Pending one = pending.remove(id);
        if (one == null) {
            return;
        }
        if (nowMs() < one.deadlineMs && mayRepeat(one.step, TransactionResponses.code(response))) {
            one.leaderEpoch = -1;
            one.stream = null;
            one.lastFailure = response;
            pending.put(++lastId, one);
        } else {
            pendingBytes -= one.bytes();
            one.reply.accept(response);
        }
    }

    /** A client must learn that an attempt to end or fence may have succeeded: the next one can fail although it did. */
    private static boolean mayRepeat(TransactionStep step, ErrorCode code) {
        if (step.hasShare() && code == ErrorCode.FENCED_LEADER_EPOCH) {
            return false;
        }
        if (code == ErrorCode.UNKNOWN_OUTCOME) {
            return !step.hasInit() && !step.hasEnd() && !step.hasAbort();
        }
        return code == ErrorCode.NOT_READY || (code.retriable() && code.refreshMetadata());
    }

    private void onLost(long id, String why) {
        onResult(
                id,
                TransactionResponses.refused(
                        ErrorCode.UNKNOWN_OUTCOME, why + ", so the request may or may not have taken effect; retry"));
    }

    private void scheduleTick() {
        if (!ticking && !pending.isEmpty()) {
            ticking = true;
            loop.schedule(TICK_MS, () -> {
                ticking = false;
                review();
                scheduleTick();
            });
        }
    }

    private void review() {
        ClusterImage image = local.view().image();
        for (long id : List.copyOf(pending.keySet())) {
            Pending one = pending.get(id);
            if (one == null) {
                continue;
            }
            TopicIdPartition home = one.target.find(image);
            if (nowMs() >= one.deadlineMs) {
                onDeadline(id, one);
            } else if (one.leaderEpoch < 0) {
                attempt(id, one);
            } else if (home == null || image.partition(home).leaderEpoch() != one.leaderEpoch) {
                onLost(id, "the leader changed");
            }
        }
    }

    private void onDeadline(long id, Pending one) {
        PeerStream stream = one.stream;
        if (one.leaderEpoch >= 0) {
            onLost(id, "the leader did not respond within " + TIMEOUT_MS + " ms");
        } else {
            onResult(
                    id,
                    one.lastFailure != null
                            ? one.lastFailure
                            : TransactionResponses.refused(
                                    ErrorCode.NO_LEADER,
                                    "no coordinator or leader was reachable for " + TIMEOUT_MS
                                            + " ms; retry, and check `lograft cluster health`"));
        }
        if (stream != null && nowMs() - stream.heardMs >= TIMEOUT_MS) {
            stream.link.close();
            stream.onClosed(Closed.normally());
        }
    }

    private long nowMs() {
        return loop.clock().monotonicMs();
    }

    /** The stream to one other node. */
    private final class PeerStream implements LinkHandler<RunStepsResponse> {
        private final Address address;
        private final Link<RunStepsRequest> link;
        private final TurnBatch<TransactionStep> steps;
        private long heardMs = nowMs();

        PeerStream(Address address) {
            this.address = address;
            this.link = net.open(address, Rpc.RUN_TRANSACTION_STEPS, this, loop);
            this.steps = new TurnBatch<>(
                    loop,
                    batch -> link.send(
                            RunStepsRequest.newBuilder().addAllSteps(batch).build()));
        }

        @Override
        public void onMessage(RunStepsResponse message) {
            heardMs = nowMs();
            message.getResultsList().forEach(result -> onResult(result.getCorrelationId(), result.getResponse()));
        }

        @Override
        public void onReady() {
            review();
        }

        @Override
        public void onClosed(Closed cause) {
            if (streams.remove(address, this)) {
                steps.close();
                pending.entrySet().stream()
                        .filter(entry -> equals(entry.getValue().stream) && entry.getValue().leaderEpoch >= 0)
                        .map(Map.Entry::getKey)
                        .toList()
                        .forEach(id -> onLost(id, "the connection to " + address + " was lost"));
            }
        }
    }
}
