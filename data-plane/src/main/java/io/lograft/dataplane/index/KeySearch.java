package io.lograft.dataplane.index;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records of one key in a range of offsets. It reads each of the index's hints in the log, so it never returns a record that was
 * deleted, compacted, truncated or aborted. Owned by the partition's loop.
 */
public final class KeySearch {
    /** Gets what a search finds. */
    public interface Visitor {
        /** False ends the search without a further call. */
        boolean isWanted();

        /** Reports each batch that is read, whether or not it has the key. */
        void onBatch(int bytes);

        /** Gets a batch's records in ascending order, and returns false to end the search. */
        boolean onRecord(RecordCursor record);

        /** {@code missed} says that a hint led to nothing, as it does if compaction has just replaced the record by a later one. */
        void onEnd(boolean missed);

        void onFailed(LograftException why);
    }

    private final KeyIndex index;
    private final ReplicaLog log;
    private final byte[] key;
    private final boolean latest;
    private final Visitor visitor;

    /** What is left to search. */
    private long from;

    private long to;
    private KeyTable.@Nullable Hints hints;
    private boolean missed;
    private boolean waiting;
    private boolean running;

    /** With {@code latest}, it searches backwards, and ends with the first batch that has the key. */
    public KeySearch(KeyIndex index, byte[] key, long from, long to, boolean latest, Visitor visitor) {
        this.index = index;
        this.log = index.log;
        this.key = key.clone();
        this.from = from;
        this.to = to;
        this.latest = latest;
        this.visitor = visitor;
    }

    /** Steps that complete at once continue here, so that the stack does not grow with the hints. */
    public void run() {
        waiting = false;
        if (running) {
            return;
        }
        running = true;
        while (!waiting && visitor.isWanted()) {
            waiting = true;
            step();
        }
        running = false;
    }

    private void step() {
        from = Math.max(from, log.logStartOffset());
        while (hints != null) {
            Long offset = hints.offsets().poll();
            if (offset == null) {
                pass(hints.bound(), hints.bound());
                hints = null;
            } else if (offset >= from && offset < to) {
                new Read(offset).begin();
                return;
            }
        }
        if (from >= to) {
            visitor.onEnd(missed);
            return;
        }
        KeyTable table = index.tableUpTo(to);
        if (table == null) {
            visitor.onFailed(new LograftException(ErrorCode.NOT_READY, index.delay() + "; retry"));
            return;
        }
        table.find(
                KeyIndex.hash(key),
                from,
                to,
                latest,
                visitor::isWanted,
                found -> {
                    hints = found;
                    run();
                },
                failure -> visitor.onFailed(new LograftException(
                        ErrorCode.NOT_READY, "the key index could not be read (" + failure.getMessage() + "); retry")));
    }

    /** These offsets, and those before them in the search's direction, are done. */
    private void pass(long startOffset, long endOffset) {
        if (latest) {
            to = Math.min(to, startOffset);
        } else {
            from = Math.max(from, endOffset);
        }
    }

    private final class Read extends IndexRead {
        private final long offset;
        private long stableOffset;
        private boolean read;
        private boolean found;
        private boolean stopped;

        Read(long offset) {
            this.offset = offset;
        }

        void begin() {
            start(log.inTailCache(offset), index.resources.searches, () -> {
                stableOffset = log.lastStableOffset(log.highWatermark());
                if (!visitor.isWanted()) {
                    onBatches(List.of(), offset);
                } else if (offset < stableOffset) {
                    log.readCommitted(offset, stableOffset, 1, this);
                } else {
                    log.read(offset, log.endOffset(), 1, this);
                }
            });
        }

        @Override
        boolean accept(RecordBatch batch) {
            if (!visitor.isWanted()) {
                return false;
            }
            if (batch.nextOffset() <= offset) {
                return true;
            }
            read = true;
            visitor.onBatch(batch.sizeInBytes());
            if (batch.baseOffset() <= offset && !batch.isControl()) {
                visit(batch);
            }
            pass(
                    Math.min(offset, batch.baseOffset()),
                    batch.baseOffset() <= offset ? batch.nextOffset() : batch.baseOffset());
            return false;
        }

        private void visit(RecordBatch batch) {
            RecordCursor cursor = new RecordCursor().reset(batch);
            from = Math.max(from, log.logStartOffset());
            while (!stopped && cursor.next()) {
                if (cursor.offset() >= from
                        && cursor.offset() < to
                        && cursor.keyLength() == key.length
                        && Arrays.equals(cursor.key(), key)) {
                    if (batch.isTransactional() && offset >= stableOffset) {
                        throw new LograftException(
                                ErrorCode.TRANSACTION_PENDING,
                                "the key's record at offset " + cursor.offset()
                                        + " belongs to a transaction, and the partition's transactions are decided only below offset "
                                        + stableOffset + "; retry");
                    }
                    found = true;
                    stopped = !visitor.onRecord(cursor);
                }
            }
        }

        @Override
        void onEnd(@Nullable LograftException failure) {
            if (!visitor.isWanted()) {
                return;
            }
            if (offset >= log.logStartOffset() && (failure != null || !read)) {
                visitor.onFailed(
                        failure != null
                                ? failure
                                : new LograftException(
                                        ErrorCode.NOT_READY, "offset " + offset + " could not be read yet; retry"));
                return;
            }
            missed |= !found;
            if (stopped || (latest && found)) {
                visitor.onEnd(missed);
            } else {
                run();
            }
        }
    }
}
