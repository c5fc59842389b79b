package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Compares a batch whose sequence the log knows with the batch that it stored for that sequence. An application that carries its
 * producer's state can send other records under a used one, and those must not be confirmed. Owned by the partition's loop.
 */
@NullMarked
final class RepeatCheck {
    private final ReplicaLog log;
    private final AdmissionQueue.Budget budget;
    private final BiConsumer<PendingProduce, AppendResult> answer;
    private final List<Comparison> running = new ArrayList<>();

    /** {@code answer} gets the stored batch's offsets for a true retry, and otherwise a refusal. */
    RepeatCheck(ReplicaLog log, AdmissionQueue.Budget budget, BiConsumer<PendingProduce, AppendResult> answer) {
        this.log = log;
        this.budget = budget;
        this.answer = answer;
    }

    boolean isEmpty() {
        return running.isEmpty();
    }

    /** Removes the batches that wait for a read. */
    List<PendingProduce> drain() {
        List<PendingProduce> waiting =
                running.stream().map(comparison -> comparison.produce).toList();
        running.clear();
        return waiting;
    }

    void check(PendingProduce produce, AppendResult earlier) {
        Comparison comparison = new Comparison(produce, earlier);
        if (!budget.tryTake(comparison.chargedBytes)) {
            answer.accept(produce, notCompared("too many batches are waiting"));
            return;
        }
        running.add(comparison);
        log.read(earlier.baseOffset(), earlier.endOffset(), 1, comparison);
    }

    /** {@code earlier} if both batches have the same records, and otherwise a refusal. */
    static AppendResult compare(RecordBatch sent, RecordBatch stored, AppendResult earlier) {
        if (stored.baseOffset() != earlier.baseOffset() || stored.recordCount() != sent.recordCount()) {
            return removed(earlier);
        }
        boolean timed = sent.hasOwnTimestamps() && !sent.isLogAppendTime() && !stored.isLogAppendTime();
        RecordCursor again = new RecordCursor().reset(sent);
        RecordCursor first = new RecordCursor().reset(stored);
        while (again.next() && first.next()) {
            if (!again.hasSameContent(first) || (timed && again.timestamp() != first.timestamp())) {
                return AppendResult.refused(
                        ErrorCode.OUT_OF_ORDER_SEQUENCE,
                        "the producer state was already used for other records, which are at offset "
                                + earlier.baseOffset()
                                + ", so these records were not written; send them with a new producer, and after"
                                + " an unknown outcome repeat the same request before you send the next one");
            }
        }
        return earlier;
    }

    private static AppendResult removed(AppendResult earlier) {
        return AppendResult.refused(
                ErrorCode.DUPLICATE_SEQUENCE,
                "the producer state was already used for records at offset " + earlier.baseOffset()
                        + ", which retention or compaction has removed since; if this request is a retry, it was"
                        + " written then, and otherwise it was not; continue with a new producer");
    }

    private static AppendResult notCompared(String why) {
        return AppendResult.refused(
                ErrorCode.UNKNOWN_OUTCOME,
                "the producer state was already used, and the records that it wrote could not be compared with these ("
                        + why + "); repeat the request");
    }

    private final class Comparison implements ReplicaLog.ReadCallback {
        private final PendingProduce produce;
        private final AppendResult earlier;

        /** For the stored batch, which has the size of a true retry. */
        private final int chargedBytes;

        Comparison(PendingProduce produce, AppendResult earlier) {
            this.produce = produce;
            this.earlier = earlier;
            this.chargedBytes = produce.batch().remaining();
        }

        @Override
        public void onBatches(List<ByteBuffer> batches, long nextOffset) {
            end(batches.isEmpty() ? removed(earlier) : compareWith(batches.get(0)));
        }

        private AppendResult compareWith(ByteBuffer stored) {
            try {
                return compare(RecordBatch.of(produce.batch()), RecordBatch.of(stored), earlier);
            } catch (LograftException unreadable) {
                return notCompared(String.valueOf(unreadable.getMessage()));
            }
        }

        @Override
        public void onError(ErrorCode code, String message) {
            end(earlier.baseOffset() < log.startOffset() ? removed(earlier) : notCompared(message));
        }

        private void end(AppendResult result) {
            budget.release(chargedBytes);
            if (running.remove(this)) {
                answer.accept(produce, result);
            }
        }
    }
}
