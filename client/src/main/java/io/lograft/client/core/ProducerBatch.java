package io.lograft.client.core;

import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCompressor;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Records of one partition that travel together. While it is filled it is guarded by the accumulator's lock; once closed
 * it belongs to the worker that compresses it, if there is to be one, and once it is ready and taken to the client's
 * loop. Sequence numbers are given when it is first sent, and stay with it over
 * all attempts.
 *
 * <p>A merged batch stands for several closed ones, its parts. They give up their bytes when it copies them, and get them back if it
 * is {@linkplain #split split}.
 */
final class ProducerBatch {
    /** Of a batch whose producer is not idempotent. */
    static final int NO_SEQUENCE = BatchLayout.NO_SEQUENCE;

    private static final Logger LOG = LogManager.getLogger(ProducerBatch.class);
    private static final int NOT_ON_THE_WAY = -1;

    /** An attempt of a merged batch whose outcome is unknown. Its parts share this, which keeps none of its bytes alive. */
    private static final class WholeAttempt {
        private boolean ruledOut;
    }

    private final PartitionQueue queue;
    private final long order;
    private final long createdMs;
    private final List<ProducerBatch> parts;
    private final List<RecordCallback> callbacks = new ArrayList<>();

    /** Null in a merged batch until it has copied its parts, and from then on in those. */
    private BatchBuilder builder;

    private int uncompressedBytes;
    private long chargedBytes;
    private CompletableFuture<Void> done;
    private boolean ready;
    private boolean over;

    private ByteBuffer bytes;
    private ProducerIdentity identity;
    private int baseSequence = NO_SEQUENCE;
    private long place;
    private long correlationId = NOT_ON_THE_WAY;
    private long sentMs;
    private int sentEpoch;
    private boolean uncertain;

    /** Null unless this is a part of a batch that was uncertain when it was split. */
    private WholeAttempt wholeAttempt;

    /**
     * @param order grows with each batch of a partition
     */
    ProducerBatch(PartitionQueue queue, long order, long createdMs, int initialBytes, int limitBytes) {
        this.queue = queue;
        this.order = order;
        this.createdMs = createdMs;
        this.parts = List.of(this);
        this.builder = new BatchBuilder(initialBytes, limitBytes);
    }

    /**
     * Merges consecutive closed batches. The bytes are copied later, outside the accumulator's lock. The batch is as old as its last
     * part, so that no record expires early.
     *
     * @param bytesMax what the records take at most in one batch
     */
    ProducerBatch(List<ProducerBatch> parts, int bytesMax) {
        this.queue = parts.get(0).queue;
        this.order = parts.get(0).order;
        this.createdMs = parts.get(parts.size() - 1).createdMs;
        this.parts = parts;
        this.uncompressedBytes = bytesMax;
        parts.forEach(part -> callbacks.addAll(part.callbacks));
    }

    // Filling: under the accumulator's lock.

    boolean tryAppend(
            long timestampMs,
            byte[] key,
            byte[] value,
            List<RecordHeader> headers,
            RecordCallback callback,
            long chargeBytes) {
        if (!builder.tryAppend(timestampMs, key, value, headers)) {
            return false;
        }
        callbacks.add(callback);
        chargedBytes += chargeBytes;
        uncompressedBytes = builder.sizeInBytes();
        return true;
    }

    int sizeInBytes() {
        return builder.sizeInBytes();
    }

    /** An upper bound for a merged batch. */
    int uncompressedBytes() {
        return uncompressedBytes;
    }

    /** The most that its records take in a merged batch that begins with {@code first}, behind this many records. */
    long bytesBehind(ProducerBatch first, int recordsBefore) {
        return builder.bytesBehind(first.builder, recordsBefore);
    }

    /** The batches that were filled with its records: itself, unless it is merged. */
    List<ProducerBatch> parts() {
        return parts;
    }

    boolean isMerged() {
        return parts.size() > 1;
    }

    long order() {
        return order;
    }

    long createdMs() {
        return createdMs;
    }

    /** 0 for a merged batch, whose parts keep their charges. */
    long chargedBytes() {
        return chargedBytes;
    }

    int recordCount() {
        return callbacks.size();
    }

    PartitionQueue queue() {
        return queue;
    }

    /** Completes when all its callbacks were told; made under the accumulator's lock. */
    CompletableFuture<Void> done() {
        if (done == null) {
            done = new CompletableFuture<>();
            if (over) {
                done.complete(null);
            }
        }
        return done;
    }

    /** Marks the end; returns what waits for it. Under the accumulator's lock. */
    CompletableFuture<Void> end() {
        over = true;
        return done;
    }

    /** Nothing is left to be done before it is sent. Under the accumulator's lock. */
    void ready() {
        ready = true;
    }

    boolean isReady() {
        return ready;
    }

    /** On a worker's thread, between closing and {@link #ready}. */
    void compress(RecordCompressor compressor) {
        copyParts();
        builder.compress(compressor);
    }

    private void copyParts() {
        if (builder == null) {
            builder = new BatchBuilder(uncompressedBytes, uncompressedBytes);
            for (ProducerBatch part : parts) {
                builder.appendAll(part.builder);
                part.builder = null;
            }
        }
    }

    // Sending: on the loop.

    /** Gives the batch its place in the producer's sequence; called again only if no attempt can have been taken. */
    void assign(ProducerIdentity newIdentity, int sequence) {
        identity = newIdentity;
        baseSequence = sequence;
        if (bytes == null) {
            copyParts();
            bytes = builder.build(newIdentity.id(), newIdentity.epoch(), sequence);
        } else {
            // The bytes of an earlier attempt may still wait for the socket: leave them as they are.
            bytes = ByteBuffer.wrap(
                    Arrays.copyOfRange(bytes.array(), bytes.arrayOffset(), bytes.arrayOffset() + bytes.limit()));
            RecordBatch.of(bytes).setProducer(newIdentity.id(), newIdentity.epoch(), sequence);
        }
    }

    /**
     * Gives the records of a merged batch that was sent back to its parts, which take over its sequence numbers and consecutive
     * places from its own.
     *
     * @param compress applied to each part
     */
    void split(Consumer<ProducerBatch> compress) {
        RecordCursor records = new RecordCursor().reset(RecordBatch.of(bytes));
        int sequence = baseSequence;
        long nextPlace = place;
        WholeAttempt attempt = uncertain ? new WholeAttempt() : null;
        for (ProducerBatch part : parts) {
            part.builder = new BatchBuilder(part.uncompressedBytes, part.uncompressedBytes);
            for (int i = 0; i < part.recordCount(); i++) {
                if (!records.next()
                        || !part.builder.tryAppend(
                                records.timestamp(), records.key(), records.value(), records.headers())) {
                    throw new IllegalStateException(this + " does not split into the batches that it was merged from");
                }
            }
            compress.accept(part);
            part.assign(identity, sequence);
            part.place = nextPlace++;
            part.wholeAttempt = attempt;
            sequence = (sequence + part.recordCount()) & Integer.MAX_VALUE;
        }
    }

    /** Counts the partition's batches in the order in which they were first sent. */
    void takePlace(long newPlace) {
        place = newPlace;
    }

    long place() {
        return place;
    }

    void markTransactional() {
        RecordBatch batch = RecordBatch.of(bytes);
        if (!batch.isTransactional()) {
            batch.setTransactional();
        }
    }

    void unassign() {
        identity = null;
        baseSequence = NO_SEQUENCE;
    }

    boolean isAssigned() {
        return identity != null;
    }

    int baseSequence() {
        return baseSequence;
    }

    ByteBuffer bytes() {
        return bytes;
    }

    /** @param leaderEpoch that it was sent for */
    void sent(long newCorrelationId, int leaderEpoch, long nowMs) {
        correlationId = newCorrelationId;
        sentEpoch = leaderEpoch;
        sentMs = nowMs;
    }

    int sentEpoch() {
        return sentEpoch;
    }

    long correlationId() {
        return correlationId;
    }

    long sentMs() {
        return sentMs;
    }

    /** The attempt ended without an answer that says whether the batch was taken. */
    void lostSight() {
        uncertain = true;
        answered();
    }

    /** The attempt ended. */
    void answered() {
        correlationId = NOT_ON_THE_WAY;
    }

    /** Whether some attempt may have been taken without this client knowing it. */
    boolean isUncertain() {
        return uncertain || (wholeAttempt != null && !wholeAttempt.ruledOut);
    }

    /** The batch is committed. If it is a part, the merged batch is not in the log and never will be: they share sequence numbers. */
    void committed() {
        if (wholeAttempt != null) {
            wholeAttempt.ruledOut = true;
        }
    }

    void acknowledge(long baseOffset) {
        TopicPartition partition = queue.partition();
        for (int i = 0; i < callbacks.size(); i++) {
            try {
                callbacks.get(i).onAcknowledged(partition, baseOffset < 0 ? -1 : baseOffset + i);
            } catch (RuntimeException applications) {
                callbackFailed(applications);
            }
        }
    }

    void fail(LograftException why) {
        for (int i = 0; i < callbacks.size(); i++) {
            try {
                callbacks.get(i).onFailed(why);
            } catch (RuntimeException applications) {
                callbackFailed(applications);
            }
        }
    }

    /** What an application's callback throws must not keep the others from being told, nor end the client. */
    private void callbackFailed(RuntimeException why) {
        LOG.warn(
                "A callback of a record for {} failed; the record's result is unaffected. Fix the callback.",
                queue.partition(),
                why);
    }

    @Override
    public String toString() {
        return queue.partition() + "[" + recordCount() + " records, sequence " + baseSequence + "]";
    }
}
