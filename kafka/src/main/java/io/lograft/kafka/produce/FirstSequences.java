package io.lograft.kafka.produce;

import io.lograft.broker.memory.InFlightBudget;
import io.lograft.kafka.request.TopicRef;
import io.lograft.proto.batch.RecordBatch;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides which batches may start a producer's state in a log that does not know the producer, after expiry or in a recreated topic.
 * Kafka lets any batch do that, so a batch can overtake one that was refused. Here only a connection's oldest unacknowledged batch for
 * the partition may. Owned by the connection's loop.
 *
 * <p>The Java client can send a batch to a new leader while the one before it is in flight to the old leader, so it must start at
 * sequence 0. It does that by itself after OUT_OF_ORDER_SEQUENCE_NUMBER, which is fatal to other clients.
 */
final class FirstSequences {
    /** A refused batch may have been written through another leader. By this time, the batches pipelined behind it have timed out. */
    static final long EXPIRY_MS = 300_000;

    /** A partition as requests name it. */
    record Key(TopicRef topic, int partition) {
        long bytes() {
            return 192 + 2L * topic.name().length();
        }
    }

    private record Position(long producerId, short epoch, int sequence, long arrivedMs) {}

    private final InFlightBudget memory;
    private final Map<Key, Position> oldest = new HashMap<>();
    private boolean zeroOnly;

    FirstSequences(InFlightBudget memory, boolean zeroOnly) {
        this.memory = memory;
        this.zeroOnly = zeroOnly;
    }

    /** Takes each batch in the order of arrival. */
    boolean mayStart(Key id, RecordBatch batch, long nowMs) {
        if (!batch.hasProducerId()) {
            return false;
        }
        Position known = oldest.get(id);
        if (!zeroOnly && known == null && !memory.tryTake(id.bytes())) {
            close();
        }
        if (zeroOnly) {
            return batch.baseSequence() == 0;
        }
        if (known != null
                && known.producerId() == batch.producerId()
                && known.epoch() == batch.producerEpoch()
                && nowMs - known.arrivedMs() < EXPIRY_MS
                && known.sequence() < batch.baseSequence()) {
            return false;
        }
        oldest.put(id, new Position(batch.producerId(), batch.producerEpoch(), batch.baseSequence(), nowMs));
        return true;
    }

    /** The log knows the producer now, and checks its sequences. */
    void onAcknowledged(Key id, RecordBatch batch) {
        Position known = oldest.get(id);
        if (known != null && known.producerId() == batch.producerId()) {
            oldest.remove(id);
            memory.release(id.bytes());
        }
    }

    void close() {
        zeroOnly = true;
        memory.release(oldest.keySet().stream().mapToLong(Key::bytes).sum());
        oldest.clear();
    }
}
