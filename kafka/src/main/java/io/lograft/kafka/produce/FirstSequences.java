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
 * <p>The Java client can send a batch to a new leader while the one before it is in flight to the former leader. It retries a batch only
 * when all earlier ones are done, so there its batch may start the state at the second attempt.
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

    /** Whether a batch may start its producer's state. */
    enum Start {
        YES,
        WHEN_RETRIED,
        NO
    }

    private record Position(long producerId, short epoch, int sequence, long arrivedMs) {}

    private final InFlightBudget memory;
    private final Map<Key, Position> oldest = new HashMap<>();
    private boolean zeroOnly;

    FirstSequences(InFlightBudget memory) {
        this.memory = memory;
    }

    /**
     * Takes each batch in the order of arrival.
     *
     * @param mayOvertake whether an earlier batch may be in flight to another broker
     */
    Start mayStart(Key id, RecordBatch batch, boolean mayOvertake, long nowMs) {
        if (!batch.hasProducerId()) {
            return Start.NO;
        }
        Position known = oldest.get(id);
        if (!zeroOnly && known == null && !memory.tryTake(id.bytes())) {
            close();
        }
        if (zeroOnly) {
            return batch.baseSequence() == 0 ? Start.YES : Start.NO;
        }
        int unacknowledged = known != null
                        && known.producerId() == batch.producerId()
                        && known.epoch() == batch.producerEpoch()
                        && nowMs - known.arrivedMs() < EXPIRY_MS
                ? known.sequence()
                : -1;
        if (unacknowledged >= 0 && unacknowledged < batch.baseSequence()) {
            return Start.NO;
        }
        oldest.put(id, new Position(batch.producerId(), batch.producerEpoch(), batch.baseSequence(), nowMs));
        return mayOvertake && batch.baseSequence() != 0 && unacknowledged != batch.baseSequence()
                ? Start.WHEN_RETRIED
                : Start.YES;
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
