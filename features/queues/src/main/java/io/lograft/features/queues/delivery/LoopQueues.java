package io.lograft.features.queues.delivery;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.batch.RecordScanner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** The open windows of one data loop. Owned by that loop. */
final class LoopQueues {
    private record Key(String group, TopicIdPartition id) {}

    private final QueueNode node;
    private final EventLoop loop;
    private final Map<Key, SharePartition> open = new LinkedHashMap<>();
    private final AtomicBoolean reviewDue = new AtomicBoolean();
    private final RecordScanner scanner;
    private final RecordCursor cursor;

    LoopQueues(QueueNode node, EventLoop loop) {
        this.node = node;
        this.loop = loop;
        this.scanner = new RecordScanner(
                Math.max(RecordScanner.BLOCK_BYTES_MAX, node.memory().batchBytesMax()));
        this.cursor = new RecordCursor(node.memory().batchBytesMax());
    }

    QueueNode node() {
        return node;
    }

    EventLoop loop() {
        return loop;
    }

    RecordScanner scanner() {
        return scanner;
    }

    RecordCursor cursor() {
        return cursor;
    }

    /** Opens the window if need be. Throws {@link LograftException} if it cannot be open here. */
    SharePartition partition(String group, TopicIdPartition id) {
        Key key = new Key(group, id);
        SharePartition known = open.get(key);
        if (known != null && known.review()) {
            return known;
        }
        int leaderEpoch = node.leaderEpoch(id);
        if (leaderEpoch < 0) {
            throw new LograftException(
                    ErrorCode.NOT_LEADER, "this node does not lead " + id + "; refresh the metadata");
        }
        if (!node.memory().connections().tryTake(QueueNode.WINDOW_BYTES)) {
            throw new LograftException(ErrorCode.THROTTLED, node.memory().connectionsFull());
        }
        node.windows().incrementAndGet();
        SharePartition opened = new SharePartition(new QueueLeadership(this, group, id, leaderEpoch), () -> {
            open.remove(key);
            node.windows().decrementAndGet();
            node.memory().connections().release(QueueNode.WINDOW_BYTES);
        });
        open.put(key, opened);
        opened.load();
        return opened;
    }

    /** The metadata has changed. From any thread. */
    void reviewSoon() {
        if (!reviewDue.getAndSet(true)) {
            loop.execute(() -> {
                reviewDue.set(false);
                List.copyOf(open.values()).forEach(SharePartition::review);
            });
        }
    }
}
