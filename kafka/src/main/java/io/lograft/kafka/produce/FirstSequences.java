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
 * <p>A client can send a batch to a new leader before it retries the one that went to the former leader. If the later one succeeds, librdkafka
 * reports both as delivered. Clients retry in order, so such a batch may start the state only at its second attempt in one leader epoch.
 * That includes epoch 0, because a recreated topic can have another leader.
 */
final class FirstSequences {
    /** A refused batch may have been written through another leader. By this time, the batches pipelined behind it have timed out. */
    static final long EXPIRY_MS = 300_000;

    /** A partition as requests name it, and one of the producers that share the connection. */
    record Key(TopicRef topic, int partition, long producerId) {
        long bytes() {
            return 192 + 2L * topic.name().length();
        }
    }

    /** Whether a batch may start its producer's state. */
    enum Start {
        YES,
        /** No, and a gap before it is a retriable error: after a sequence error clients renumber their batches, which can duplicate some. */
        NOT_YET,
        NO
    }

    /** A partition's unacknowledged batches: the first sequence of the oldest, and of the newest. */
    private static final class Position {
        final short epoch;
        int sequence;
        int newestSequence;
        int leaderEpoch;
        long sinceMs;

        Position(RecordBatch batch, long nowMs) {
            this.epoch = batch.producerEpoch();
            this.sequence = batch.baseSequence();
            this.newestSequence = batch.baseSequence();
            this.sinceMs = nowMs;
        }

        boolean isOf(RecordBatch batch) {
            return epoch == batch.producerEpoch();
        }
    }

    private final InFlightBudget memory;
    private final Map<Key, Position> oldest = new HashMap<>();
    private boolean zeroOnly;
    private long sweptMs;

    FirstSequences(InFlightBudget memory) {
        this.memory = memory;
    }

    /**
     * Takes each batch in the order of arrival.
     *
     * @param mayOvertake whether an earlier batch may be in flight to another broker
     */
    Start mayStart(Key id, RecordBatch batch, boolean mayOvertake, int leaderEpoch, long nowMs) {
        if (!batch.hasProducerId()) {
            return Start.NO;
        }
        forgetExpired(nowMs);
        Position known = oldest.get(id);
        if (!zeroOnly && known == null && !memory.tryTake(id.bytes())) {
            close();
        }
        if (zeroOnly) {
            return batch.baseSequence() == 0 ? Start.YES : Start.NO;
        }
        int sequence = batch.baseSequence();
        if (known == null || !known.isOf(batch) || nowMs - known.sinceMs >= EXPIRY_MS) {
            known = new Position(batch, nowMs);
            oldest.put(id, known);
        } else if (precedes(known.sequence, sequence)) {
            if (precedes(known.newestSequence, sequence)) {
                known.newestSequence = sequence;
                return mayOvertake ? Start.NOT_YET : Start.NO;
            }
            return Start.NO;
        } else if (known.sequence == sequence && known.leaderEpoch == leaderEpoch) {
            known.sinceMs = nowMs;
            return Start.YES;
        }
        known.sequence = sequence;
        known.leaderEpoch = leaderEpoch;
        known.sinceMs = nowMs;
        if (!mayOvertake || sequence == 0) {
            return Start.YES;
        }
        // The batches behind it come again, and count as first attempts too.
        known.newestSequence = sequence;
        return Start.NOT_YET;
    }

    /** Producers that give up their batches would accumulate. */
    private void forgetExpired(long nowMs) {
        if (Math.abs(nowMs - sweptMs) >= EXPIRY_MS) {
            sweptMs = nowMs;
            long before = bytes();
            oldest.values().removeIf(position -> nowMs - position.sinceMs >= EXPIRY_MS);
            memory.release(before - bytes());
        }
    }

    private long bytes() {
        return oldest.keySet().stream().mapToLong(Key::bytes).sum();
    }

    /** Sequences wrap from the highest integer to 0. */
    private static boolean precedes(int earlier, int later) {
        return ((earlier - later) & Integer.MAX_VALUE) >= 1 << 30;
    }

    /** The batch behind this one is the oldest now: the log can forget the producer again, and refuse it. */
    void onAcknowledged(Key id, RecordBatch batch, long nowMs) {
        Position known = oldest.get(id);
        if (known == null || !known.isOf(batch)) {
            return;
        }
        if (!precedes(batch.baseSequence(), known.newestSequence)) {
            oldest.remove(id);
            memory.release(id.bytes());
        } else if (!precedes(batch.baseSequence(), known.sequence)) {
            known.sequence = (batch.lastSequence() + 1) & Integer.MAX_VALUE;
            known.sinceMs = nowMs;
        }
    }

    void close() {
        zeroOnly = true;
        memory.release(bytes());
        oldest.clear();
    }
}
