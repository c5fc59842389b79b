package io.lograft.features.queues.delivery;

import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.coordinator.ShareStates;
import io.lograft.broker.request.Messages;
import io.lograft.dataplane.api.FetchSubscription;
import io.lograft.proto.internal.v1.ShareState;
import java.util.function.Consumer;

/** One queue's partition under one leader epoch of this node, until its window closes. Owned by the partition's loop. */
final class QueueLeadership {
    final LoopQueues here;
    final String group;
    final TopicIdPartition id;
    final int leaderEpoch;
    private final long wallAheadMs;
    private boolean over;
    private boolean pagesFull;

    QueueLeadership(LoopQueues here, String group, TopicIdPartition id, int leaderEpoch) {
        this.here = here;
        this.group = group;
        this.id = id;
        this.leaderEpoch = leaderEpoch;
        this.wallAheadMs = loop().clock().wallMs() - loop().clock().monotonicMs();
    }

    QueueNode node() {
        return here.node();
    }

    EventLoop loop() {
        return here.loop();
    }

    /** Wall-clock time without jumps, which would end all locks at once. */
    long nowMs() {
        return wallAheadMs + loop().clock().monotonicMs();
    }

    boolean isOver() {
        return over;
    }

    /** Whether the formats and the memory of this node and of the coordinator allow more parked records. */
    boolean mayPark() {
        return !pagesFull && node().hasPullFormats() && node().hasSpareMemory();
    }

    void end() {
        over = true;
        node().starts().endTurn(this);
    }

    /** Runs the task later, unless the window has closed by then. */
    Timer schedule(long delayMs, Runnable task) {
        return loop().schedule(delayMs, () -> {
            if (!over) {
                task.run();
            }
        });
    }

    FetchSubscription subscribe(long offset, boolean readCommitted) {
        return node().dataPlane().subscribe(id, leaderEpoch, offset, -1, readCommitted);
    }

    /** Sends a claim or a write to the group's coordinator. There is no reply once the window has closed. */
    void send(ShareState.Builder state, Consumer<ShareStates.Reply> reply) {
        state.setGroup(group).setTopicId(Messages.bytes(id.topicId())).setPartition(id.partition());
        node().states().store(state.build(), loop(), response -> {
            if (!over) {
                ShareState stored = response.stored();
                pagesFull = response.failed() || (stored != null && stored.getPagesFull());
                reply.accept(response);
            }
        });
    }
}
