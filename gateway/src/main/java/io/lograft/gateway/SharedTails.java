package io.lograft.gateway;

import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.broker.memory.InFlightBudget;
import io.lograft.client.core.ConsumerCore;
import io.lograft.client.core.Fetched;
import io.lograft.client.core.TopicView;
import io.lograft.client.core.WaitListener;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the ends of a topic's partitions once for the subscribers of one identity that have caught up. A tail never waits for a
 * subscriber, and reports no errors: when it fails, each subscriber fetches for itself and gets the error for its own position. Owned
 * by the subscribers' loop.
 */
@NullMarked
final class SharedTails {
    /** Beginning or ending a tail takes time in proportion to their number. */
    private static final int TAILS_MAX = 1_000;

    /** What subscribers must have in common, beside their identity. */
    record Key(String topic, boolean readCommitted, String rack) {}

    interface Subscriber extends WaitListener {
        boolean reads(TopicPartition partition);

        /** Must not join or leave. The subscriber releases the piece once. */
        void onPiece(TopicPartition partition, SharedPiece piece);

        void onTailFailed(TopicPartition partition);
    }

    private static final class Tail {
        private final TopicIdPartition id;
        private final PartitionReading end;
        private final Set<Subscriber> subscribers = new LinkedHashSet<>();

        private Tail(TopicIdPartition id, PartitionReading end) {
            this.id = id;
            this.end = end;
        }
    }

    private final Key key;
    private final LoopGateway here;
    private final InFlightBudget budget;
    private final Runnable onUnused;
    private final Map<TopicPartition, Tail> tails = new LinkedHashMap<>();

    /** For each partition without a tail, the subscriber that reached its end last. A tail begins with the second. */
    private final Map<TopicPartition, Subscriber> alone = new HashMap<>();

    private final SharedPiece.Encoded encoded = new SharedPiece.Encoded();
    private @Nullable ConsumerCore consumer;
    private int users;
    private long seeks;
    private boolean takePlanned;

    SharedTails(Key key, LoopGateway here, InFlightBudget budget, Runnable onUnused) {
        this.key = key;
        this.here = here;
        this.budget = budget;
        this.onUnused = onUnused;
    }

    void retain() {
        users++;
    }

    /** The subscriber has left all tails, and does not come back. */
    void release(Subscriber subscriber) {
        alone.values().removeIf(subscriber::equals);
        if (--users == 0) {
            onUnused.run();
        }
    }

    /**
     * Adds the subscriber to the partition's tail if both stand at the same offset and leader epoch. Only then does the tail's check
     * for a truncation hold for the subscriber too.
     *
     * @param caughtUp whether the subscriber has read all that there was, so that a tail may begin at its position
     */
    boolean join(Subscriber subscriber, PartitionReading reading, boolean caughtUp) {
        TopicPartition partition = reading.partition();
        Tail tail = tails.get(partition);
        TopicView topic = tail != null || caughtUp ? here.metadata().view().topic(key.topic()) : null;
        if (topic == null) {
            return false;
        }
        if (tail == null) {
            Subscriber other = alone.put(partition, subscriber);
            if (other == null || other.equals(subscriber) || !other.reads(partition) || tails.size() == TAILS_MAX) {
                return false;
            }
            alone.remove(partition);
            tail = begin(new TopicIdPartition(topic.id(), partition.partition()), reading);
        }
        return tail.id.topicId().equals(topic.id())
                && tail.end.next() == reading.next()
                && tail.end.lastEpoch() == reading.lastEpoch()
                && tail.subscribers.add(subscriber);
    }

    /** Harmless if the subscriber has not joined. */
    void leave(Subscriber subscriber, TopicPartition partition) {
        Tail tail = tails.get(partition);
        if (tail != null && tail.subscribers.remove(subscriber) && tail.subscribers.isEmpty()) {
            end(partition);
        }
    }

    private Tail begin(TopicIdPartition id, PartitionReading from) {
        TopicPartition partition = from.partition();
        PartitionReading end =
                new PartitionReading(partition, from.next(), PartitionReading.NEVER, PartitionReading.NEVER);
        end.setLastEpoch(from.lastEpoch());
        end.setGeneration(++seeks);
        Tail tail = new Tail(id, end);
        tails.put(partition, tail);
        if (consumer == null) {
            consumer = here.newConsumer(key.readCommitted(), key.rack(), this::onWaiting);
            consumer.queue().onAdded(this::takeSoon);
        }
        consumer.assign(tails.keySet());
        // The tail never moves to another topic of this name. Its subscribers' own consumers report the deletion.
        consumer.identify(Map.of(partition, id));
        consumer.seek(partition, end.generation(), end.next(), end.lastEpoch());
        return tail;
    }

    private void end(TopicPartition partition) {
        tails.remove(partition);
        if (consumer != null && tails.isEmpty()) {
            consumer.close();
            consumer = null;
        } else if (consumer != null) {
            consumer.assign(tails.keySet());
        }
    }

    private void onWaiting(TopicPartition partition, long waitedMs, String why) {
        Tail tail = tails.get(partition);
        if (tail != null) {
            List.copyOf(tail.subscribers).forEach(subscriber -> subscriber.onWaiting(partition, waitedMs, why));
        }
    }

    /** Comes from within the consumer: what follows must not disturb it. */
    private void takeSoon() {
        if (!takePlanned) {
            takePlanned = true;
            here.loop().execute(this::take);
        }
    }

    private void take() {
        takePlanned = false;
        for (Fetched piece = poll(); piece != null; piece = poll()) {
            Tail tail = tails.get(piece.partition());
            if (tail != null && piece.generation() == tail.end.generation()) {
                distribute(tail, piece);
            }
            piece.release().run();
        }
    }

    private @Nullable Fetched poll() {
        return consumer == null ? null : consumer.queue().poll();
    }

    private void distribute(Tail tail, Fetched piece) {
        TopicPartition partition = piece.partition();
        if (piece.failure() != null) {
            end(partition);
            tail.subscribers.forEach(subscriber -> subscriber.onTailFailed(partition));
            return;
        }
        ByteBuffer batches = piece.batches();
        if (batches == null || !batches.hasRemaining()) {
            return;
        }
        SharedPiece shared = new SharedPiece(piece, tail.end.next(), tail.subscribers.size(), budget, encoded);
        RecordBatch batch = new RecordBatch();
        for (int at = batches.position(); at < batches.limit(); at = batch.endPosition()) {
            batch.wrap(batches, at);
            tail.end.moveTo(batch.nextOffset(), batch.leaderEpoch());
        }
        tail.subscribers.forEach(subscriber -> subscriber.onPiece(partition, shared));
    }
}
