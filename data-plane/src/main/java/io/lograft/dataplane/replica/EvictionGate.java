package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.OffsetRange;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.producer.ProducerEntry;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Holds a batch that would start the state of an evicted producer, until the log has been searched for it. Kafka's producers answer a
 * refusal by sending the batch again under a new epoch, so only the log can tell a retry from a new batch. Only that producer waits.
 * Owned by the partition's loop.
 */
@NullMarked
final class EvictionGate {
    private static final int READ_BYTES = 256 << 10;

    private final ReplicaContext context;
    private final ReplicaLog log;
    private final Consumer<PendingProduce> append;
    private final BiConsumer<PendingProduce, AppendResult> answer;
    private final Map<Long, Search> searches = new LinkedHashMap<>();

    /** Each batch is passed either to {@code append}, or with its result to {@code answer}. */
    EvictionGate(
            ReplicaContext context,
            ReplicaLog log,
            Consumer<PendingProduce> append,
            BiConsumer<PendingProduce, AppendResult> answer) {
        this.context = context;
        this.log = log;
        this.append = append;
        this.answer = answer;
    }

    boolean isEmpty() {
        return searches.isEmpty();
    }

    /** Ends the searches, and removes the batches that wait. */
    List<PendingProduce> drain() {
        return List.copyOf(searches.values()).stream()
                .flatMap(search -> search.end().stream())
                .toList();
    }

    void admit(PendingProduce produce) {
        RecordBatch batch = RecordBatch.of(produce.batch());
        // A producer with an open transaction is never evicted, so a transactional batch without state is no retry.
        if (batch.isTransactional()) {
            append.accept(produce);
            return;
        }
        Search running = searches.isEmpty() ? null : searches.get(batch.producerId());
        if (running != null) {
            running.waiting.add(produce);
            return;
        }
        OffsetRange range = batch.isStarting() ? log.producers().evictedBatches(batch.producerId()) : null;
        if (range == null) {
            append.accept(produce);
            return;
        }
        Search search = new Search(batch, range);
        search.waiting.add(produce);
        searches.put(batch.producerId(), search);
        search.start();
    }

    /** A retry has the timestamps of the original, so for a new batch with the current time only the log's tail is read. */
    private final class Search implements ReplicaLog.TimestampCallback, ReplicaLog.ReadCallback {
        private final RecordBatch wanted;
        private final OffsetRange range;
        private final List<PendingProduce> waiting = new ArrayList<>(2);
        private final List<RecordBatch> lastHeaders = new ArrayList<>();
        private boolean found;
        private boolean ended;
        private int chargedBytes;

        Search(RecordBatch wanted, OffsetRange range) {
            this.wanted = wanted;
            this.range = range;
        }

        void start() {
            if (!context.admissionBudget().tryTake(READ_BYTES)) {
                onError(ErrorCode.THROTTLED, "too many searches are running");
                return;
            }
            chargedBytes = READ_BYTES;
            if (wanted.isLogAppendTime() || wanted.maxTimestamp() < 0) {
                readFrom(range.start());
            } else {
                log.offsetForTimestamp(wanted.maxTimestamp(), log.endOffset(), this);
            }
        }

        @Override
        public void onOffset(long offset, long timestampMs, int leaderEpoch) {
            readFrom(offset < 0 ? Long.MAX_VALUE : Math.max(offset, range.start()));
        }

        private void readFrom(long offset) {
            if (ended) {
                return;
            }
            long from = Math.max(offset, log.startOffset());
            if (from < Math.min(range.end(), log.endOffset())) {
                log.read(from, log.endOffset(), READ_BYTES, this);
                return;
            }
            List<PendingProduce> held = end();
            if (found && log.producers().epochOf(wanted.producerId()) < 0) {
                log.restoreProducer(lastHeaders);
            } else {
                append.accept(held.remove(0));
            }
            held.forEach(EvictionGate.this::admit);
        }

        @Override
        public void onBatches(List<ByteBuffer> buffers, long nextOffset) {
            if (ended) {
                return;
            }
            RecordBatch batch = new RecordBatch();
            for (ByteBuffer buffer : buffers) {
                for (int at = buffer.position(); at < buffer.limit(); at = batch.endPosition()) {
                    if (batch.wrap(buffer, at).producerId() == wanted.producerId() && !batch.isTransactional()) {
                        remember(batch);
                    }
                }
            }
            context.loop().execute(() -> readFrom(nextOffset));
        }

        private void remember(RecordBatch batch) {
            found |= batch.producerEpoch() == wanted.producerEpoch() && batch.baseSequence() == wanted.baseSequence();
            lastHeaders.add(RecordBatch.of(ByteBuffer.allocate(BatchLayout.RECORDS)
                    .put(0, batch.buffer(), batch.position(), BatchLayout.RECORDS)
                    .putInt(BatchLayout.LENGTH, BatchLayout.RECORDS - BatchLayout.LENGTH_OVERHEAD)));
            if (lastHeaders.size() > ProducerEntry.BATCHES) {
                lastHeaders.remove(0);
            }
        }

        @Override
        public void onError(ErrorCode code, String message) {
            AppendResult refusal = AppendResult.refused(
                    ErrorCode.THROTTLED,
                    "the state of producer " + wanted.producerId()
                            + " was evicted, and the log could not be searched for its batch (" + message
                            + "); retry, and consider raising producer.state.bytes.max");
            end().forEach(produce -> answer.accept(produce, refusal));
        }

        /** Returns the batches that waited; none when repeated. */
        List<PendingProduce> end() {
            if (ended) {
                return List.of();
            }
            ended = true;
            searches.remove(wanted.producerId());
            context.admissionBudget().release(chargedBytes);
            return waiting;
        }
    }
}
