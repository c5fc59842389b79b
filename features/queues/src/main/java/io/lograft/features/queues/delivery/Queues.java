package io.lograft.features.queues.delivery;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.coordinator.ShareStates;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestChain;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.group.GroupNames;
import io.lograft.features.queues.window.Window;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.op.InternalTopics;
import io.lograft.proto.QueueDecision;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The queues of the partitions that this node leads. Thread-safe. */
public final class Queues {
    private final RequestChain chain;
    private final QueueNode node;
    private final Map<EventLoop, LoopQueues> loops = new ConcurrentHashMap<>();

    /** The list keeps the simulation deterministic. */
    private final List<LoopQueues> inOrder = new CopyOnWriteArrayList<>();

    /** {@code net} reaches node ports as this node. */
    public Queues(RequestChain chain, DataPlane dataPlane, MetadataView view, ShareStates states, Net net) {
        this.chain = chain;
        this.node = new QueueNode(
                dataPlane,
                view,
                states,
                net,
                chain.memory(),
                new AtomicInteger(),
                new AtomicLong(),
                new AtomicLong(),
                new QueueStarts());
        view.watch(delta -> inOrder.forEach(LoopQueues::reviewSoon), from -> {});
    }

    /**
     * A session on the caller's loop. Throws {@link LograftException} for an invalid name.
     *
     * @param workerId what the worker gives every leader; 0 for none
     */
    public ShareSession open(String group, long workerId, EventLoop loop) {
        if (group.isEmpty() || group.length() > GroupNames.CHARACTERS_MAX) {
            throw new LograftException(ErrorCode.INVALID_GROUP, GroupNames.refusal(group));
        }
        return new ShareSession(this, group, workerId, loop);
    }

    Request admit(Caller caller, RequestKind kind, String group, EventLoop loop) {
        return chain.admit(caller, kind, Resource.group(group), 0, loop);
    }

    Request admitUncounted(Caller caller, String group, EventLoop loop) {
        return chain.admitUncounted(caller, RequestKind.COMMIT_OFFSETS, new Resource.Group(group), loop);
    }

    /** Why the partition cannot be read now; null if it can. A fetch can wait for long, so its rights are checked each time. */
    @Nullable
    Refusal refusal(Request request, String group, TopicIdPartition id) {
        Refusal denied =
                Optional.ofNullable(request.denial(new Resource.Group(group))).orElseGet(() -> request.refusal(id));
        ClusterImage image = node.image();
        if (denied != null) {
            return denied;
        }
        if (image.level().number() < FeatureLevel.QUEUES) {
            // Retriable: the coordinator refuses members below that level, so this node is only behind.
            return new Refusal(
                    ErrorCode.NOT_LEADER,
                    "queues need feature level " + FeatureLevel.QUEUES + ", and this node has seen "
                            + image.level().number() + "; retry, and check: lograft feature describe");
        }
        if (image.partition(id) == null) {
            return new Refusal(
                    image.topic(id.topicId()) == null ? ErrorCode.UNKNOWN_TOPIC : ErrorCode.UNKNOWN_PARTITION,
                    "this node does not know partition " + id + "; refresh the metadata");
        }
        String topic = image.topic(id.topicId()).name();
        if (InternalTopics.isInternal(topic)) {
            return new Refusal(
                    ErrorCode.NOT_ALLOWED,
                    "topic '" + topic + "' is internal, and no queue can read it; choose another topic");
        }
        return node.leaderEpoch(id) >= 0
                ? null
                : new Refusal(
                        ErrorCode.NOT_LEADER,
                        "this node does not lead " + topic + "-" + id.partition() + "; refresh the metadata");
    }

    /** Whether delays, reasons and lock IDs are honoured. */
    public boolean takesDetails() {
        return node.hasPullFormats();
    }

    /** Why a decision is refused for any record; null if it is not. */
    public @Nullable String problem(QueueDecision decision) {
        if (!decision.hasDetails()) {
            return null;
        }
        return takesDetails() ? decision.problem() : QueueDecision.DETAILS_UNSUPPORTED;
    }

    /** The error for a code that {@link ShareSession#acknowledge} gave for this decision. */
    public Refusal explain(ErrorCode code, TopicId topic, QueueDecision decision) {
        if (code == Window.OUTLASTS_RETENTION) {
            return new Refusal(
                    ErrorCode.INVALID_REQUEST,
                    "the delay is " + decision.delayMs().orElse(0)
                            + " ms, and the record may be deleted before it ends,"
                            + " retention.ms=" + node.retentionMs(topic)
                            + " after its timestamp; shorten the delay, or raise that setting");
        }
        String problem = code == ErrorCode.INVALID_REQUEST ? problem(decision) : null;
        return new Refusal(code, problem == null ? ShareSession.explain(code) : problem);
    }

    /** Keeps a fetch to an eighth of the pool, and to its caller's quota. */
    int fetchBytesMax(Caller caller) {
        return (int) Math.min(
                chain.quotas().fetchBytesMax(caller), memory().responses().limitBytes() / 8);
    }

    NodeMemory memory() {
        return chain.memory();
    }

    LoopQueues ofPartition(TopicIdPartition id) {
        return ofLoop(node.dataPlane().loopOf(id));
    }

    LoopQueues ofLoop(EventLoop loop) {
        return loops.computeIfAbsent(loop, absent -> {
            LoopQueues created = new LoopQueues(node, loop);
            inOrder.add(created);
            return created;
        });
    }
}
