package io.lograft.torture.sim.kafka;

import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A producer's unfinished batches for one partition, and their sequence numbers. New batches are pipelined; a retry waits until it is
 * the oldest. Unlike the Java client, it never gets further ahead of its oldest batch than a leader remembers, even after a leader change.
 */
final class PartitionQueue {
    static final int WINDOW = 5;

    /** A batch has no sequence before its first attempt. */
    static final class Batch {
        final ByteBuffer bytes;
        final Delivery delivery;
        final long deadlineMs;
        int sequence = -1;
        long ordinal;
        short epoch;
        boolean inFlight;
        long retryAtMs;

        /** Whether an attempt was lost with its connection, and may arrive at any time. */
        boolean stray;

        Batch(ByteBuffer bytes, Delivery delivery, long deadlineMs) {
            this.bytes = bytes;
            this.delivery = delivery;
            this.deadlineMs = deadlineMs;
        }

        int records() {
            return RecordBatch.of(bytes).recordCount();
        }
    }

    private final List<Batch> batches = new ArrayList<>();
    private short epoch;
    private long numbered;
    private int nextSequence;
    private int acknowledgedEnd;

    /** The sequence after the newest batch that timed out, while it is unknown whether the leader has that batch; else -1. */
    private int unresolvedEnd = -1;

    void add(Batch batch) {
        batches.add(batch);
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    boolean holds(Batch batch) {
        return batches.contains(batch);
    }

    /** The batch that may be sent now, with its sequence; null if there is none. */
    @Nullable
    Batch take(short producerEpoch, long nowMs) {
        for (int i = 0; i < batches.size(); i++) {
            Batch batch = batches.get(i);
            if (!batch.inFlight) {
                batch.inFlight =
                        batch.sequence < 0 ? tryNumber(batch, producerEpoch) : i == 0 && nowMs >= batch.retryAtMs;
                return batch.inFlight ? batch : null;
            }
        }
        return null;
    }

    /** A partition moves to a newer epoch only when its batches of the old one are done. */
    private boolean tryNumber(Batch batch, short producerEpoch) {
        if (epoch != producerEpoch && !hasNumbered()) {
            renumber(producerEpoch);
        }
        boolean full = hasNumbered() && numbered - batches.get(0).ordinal >= WINDOW;
        if (full || epoch != producerEpoch || unresolvedEnd >= 0) {
            return false;
        }
        number(batch);
        return true;
    }

    private void number(Batch batch) {
        batch.ordinal = numbered++;
        batch.epoch = epoch;
        batch.sequence = nextSequence;
        nextSequence += batch.records();
    }

    private boolean hasNumbered() {
        return !batches.isEmpty() && batches.get(0).sequence >= 0;
    }

    /** Starts again at sequence 0, also for the batches that were sent. */
    void renumber(short newEpoch) {
        epoch = newEpoch;
        nextSequence = 0;
        acknowledgedEnd = 0;
        unresolvedEnd = -1;
        batches.stream().filter(batch -> batch.sequence >= 0).forEach(this::number);
    }

    /** Returns false if the batch had timed out. */
    boolean onAcknowledged(Batch batch) {
        if (batch.epoch == epoch) {
            acknowledgedEnd = Math.max(acknowledgedEnd, batch.sequence + batch.records());
        }
        if (acknowledgedEnd >= unresolvedEnd) {
            unresolvedEnd = -1;
        }
        return batches.remove(batch);
    }

    void onFailed(Batch batch) {
        batches.remove(batch);
    }

    /**
     * Whether a refusal of this batch's sequence is final, because no retry of an earlier batch can close the gap. After a timeout a
     * stray attempt can still close it, and the Java client's new epoch then writes a duplicate on any broker; here the batch times out.
     */
    boolean isGapFinal(Batch batch) {
        return unresolvedEnd < 0 ? batch.sequence == acknowledgedEnd : batch.sequence == unresolvedEnd && !batch.stray;
    }

    /** Whether batches have timed out, and none is left that could show whether they were written. */
    boolean isUnresolvable() {
        return unresolvedEnd >= 0 && !hasNumbered();
    }

    /** Removes the oldest batch if its delivery timeout has passed. */
    @Nullable
    Batch takeExpired(long nowMs) {
        if (batches.isEmpty() || nowMs < batches.get(0).deadlineMs) {
            return null;
        }
        Batch batch = batches.remove(0);
        if (batch.sequence >= 0 && batch.sequence + batch.records() > acknowledgedEnd) {
            unresolvedEnd = batch.sequence + batch.records();
        }
        return batch;
    }
}
