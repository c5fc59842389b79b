package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Compares a batch whose sequence the log knows with the batch that it stored for that sequence, because other records under a
 * used sequence must not be confirmed. A producer's later batches are answered after the comparison, so its answers keep their
 * order. Owned by the partition's loop.
 *
 * <p>A {@linkplain RecordBatch#isResuming resuming} batch comes from an application that carries its producer's state, and is
 * confirmed only if it is the same. Any other comes from a client library, and is refused only if a key or value differs: a
 * library's retry can have other timestamps and headers, and refusing it would make the library write it again.
 */
@NullMarked
final class RepeatCheck {
    private final ReplicaLog log;
    private final AdmissionQueue.Budget budget;
    private final BiConsumer<PendingProduce, AppendResult> answer;

    /** By producer id, in order of arrival. The first of each waits for a read. */
    private final Map<Long, Deque<Held>> held = new LinkedHashMap<>();

    /** {@code answer} gets each batch's result, in which a repeat with other records has become a refusal. */
    RepeatCheck(ReplicaLog log, AdmissionQueue.Budget budget, BiConsumer<PendingProduce, AppendResult> answer) {
        this.log = log;
        this.budget = budget;
        this.answer = answer;
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    /** Removes the batches that wait for a read. */
    List<PendingProduce> drain() {
        List<PendingProduce> waiting =
                held.values().stream().flatMap(Deque::stream).map(Held::produce).toList();
        held.clear();
        return waiting;
    }

    /** Passes on what the log said of a batch. */
    void check(PendingProduce produce, AppendResult result) {
        if (held.isEmpty() && !result.duplicate()) {
            answer.accept(produce, result);
            return;
        }
        long producerId = RecordBatch.of(produce.batch()).producerId();
        boolean idle = !held.containsKey(producerId);
        Deque<Held> line = held.computeIfAbsent(producerId, id -> new ArrayDeque<>());
        line.add(new Held(produce, result));
        if (idle) {
            advance(producerId, line);
        }
    }

    /** Answers the line up to a repeat whose comparison has to wait for the disk. */
    private void advance(long producerId, Deque<Held> line) {
        while (!line.isEmpty() && held.get(producerId) == line) {
            Held next = line.getFirst();
            if (!next.isRepeatedBatch()) {
                answer.accept(line.removeFirst().produce(), next.result());
            } else if (!budget.tryTake(next.produce().batch().remaining())) {
                answer.accept(line.removeFirst().produce(), next.unproven(notCompared("too many batches are waiting")));
            } else if (new Comparison(producerId, line).start()) {
                return;
            }
        }
        held.remove(producerId, line);
    }

    private static boolean isSame(RecordBatch sent, RecordBatch stored) {
        boolean timed =
                sent.isResuming() && sent.hasOwnTimestamps() && !sent.isLogAppendTime() && !stored.isLogAppendTime();
        RecordCursor again = new RecordCursor().reset(sent);
        RecordCursor first = new RecordCursor().reset(stored);
        while (again.next() && first.next()) {
            boolean same = sent.isResuming() ? again.hasSameContent(first) : again.hasSameKeyAndValue(first);
            if (!same || (timed && again.timestamp() != first.timestamp())) {
                return false;
            }
        }
        return true;
    }

    private static AppendResult used(AppendResult earlier) {
        return AppendResult.refused(
                ErrorCode.OUT_OF_ORDER_SEQUENCE,
                "the producer state was already used for other records, which are at offset " + earlier.baseOffset()
                        + ", so these records were not written; send them with a new producer, and after"
                        + " an unknown outcome repeat the same request before you send the next one");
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

    private record Held(PendingProduce produce, AppendResult result) {
        /** A repeated marker has no stored batch of its own: its result names the end of the log. */
        boolean isRepeatedBatch() {
            return result.duplicate() && produce.marker() == null;
        }

        /** The result of a repeat that could not be compared. */
        AppendResult unproven(AppendResult refusal) {
            return RecordBatch.of(produce.batch()).isResuming() ? refusal : result;
        }
    }

    private final class Comparison implements ReplicaLog.ReadCallback {
        private final long producerId;
        private final Deque<Held> line;
        private final Held repeat;
        private final AppendResult earlier;

        /** For the stored batch, which has the size of a true retry. */
        private final int chargedBytes;

        private final boolean localOnly;
        private boolean ended;
        private boolean waits;

        Comparison(long producerId, Deque<Held> line) {
            this.producerId = producerId;
            this.line = line;
            this.repeat = line.getFirst();
            this.earlier = repeat.result();
            this.localOnly = !RecordBatch.of(repeat.produce().batch()).isResuming();
            this.chargedBytes = repeat.produce().batch().remaining();
        }

        /** Returns whether the read is still in progress. */
        boolean start() {
            log.read(earlier.baseOffset(), earlier.endOffset(), 1, this);
            waits = !ended;
            return waits;
        }

        /** A library's later batches must not wait for the object store. */
        @Override
        public boolean isLocalOnly() {
            return localOnly;
        }

        @Override
        public void onBatches(List<ByteBuffer> batches, long nextOffset) {
            end(() -> batches.isEmpty() ? repeat.unproven(removed(earlier)) : compareWith(batches.get(0)));
        }

        private AppendResult compareWith(ByteBuffer bytes) {
            try {
                RecordBatch sent = RecordBatch.of(repeat.produce().batch());
                RecordBatch stored = RecordBatch.of(bytes);
                if (stored.baseOffset() != earlier.baseOffset() || stored.recordCount() != sent.recordCount()) {
                    return repeat.unproven(removed(earlier));
                }
                return isSame(sent, stored) ? earlier : used(earlier);
            } catch (LograftException unreadable) {
                return repeat.unproven(notCompared(String.valueOf(unreadable.getMessage())));
            }
        }

        @Override
        public void onError(ErrorCode code, String message) {
            end(() -> repeat.unproven(
                    earlier.baseOffset() < log.logStartOffset() ? removed(earlier) : notCompared(message)));
        }

        /** A batch that was drained meanwhile has been answered, and its bytes may be in other use. */
        private void end(Supplier<AppendResult> result) {
            budget.release(chargedBytes);
            ended = true;
            if (held.get(producerId) == line) {
                answer.accept(line.removeFirst().produce(), result.get());
            }
            if (waits) {
                advance(producerId, line);
            }
        }
    }
}
