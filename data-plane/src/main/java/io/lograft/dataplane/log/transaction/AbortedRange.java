package io.lograft.dataplane.log.transaction;

import io.lograft.proto.batch.EmptyBatch;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The aborted transactions that overlap a range of offsets. Filled by one thread, then only read. */
public final class AbortedRange {
    private final NavigableSet<AbortedTransaction> aborted =
            new TreeSet<>(Comparator.comparingLong(AbortedTransaction::producerId)
                    .thenComparingLong(AbortedTransaction::firstOffset));
    private final long startOffset;
    private final long endOffset;

    public AbortedRange(long startOffset, long endOffset) {
        this.startOffset = startOffset;
        this.endOffset = endOffset;
    }

    /** Nothing is known from this offset on. */
    public long endOffset() {
        return endOffset;
    }

    /** Adds those that overlap the range. */
    public void addAll(List<AbortedTransaction> candidates) {
        for (AbortedTransaction candidate : candidates) {
            if (candidate.markerOffset() >= startOffset && candidate.firstOffset() < endOffset) {
                aborted.add(candidate);
            }
        }
    }

    public boolean contains(RecordBatch batch) {
        if (aborted.isEmpty() || !batch.hasTransactionalRecords()) {
            return false;
        }
        AbortedTransaction latest = aborted.floor(new AbortedTransaction(batch.producerId(), batch.baseOffset(), 0));
        return latest != null
                && latest.producerId() == batch.producerId()
                && batch.baseOffset() < latest.markerOffset();
    }

    /** The same offsets, with an empty batch in place of each aborted one. Copies no records. */
    public List<ByteBuffer> filter(List<ByteBuffer> buffers) {
        if (aborted.isEmpty()) {
            return buffers;
        }
        List<ByteBuffer> filtered = new ArrayList<>();
        RecordBatch batch = new RecordBatch();
        for (ByteBuffer buffer : buffers) {
            int keptFrom = buffer.position();
            for (int at = keptFrom; at < buffer.limit(); at = batch.endPosition()) {
                if (contains(batch.wrap(buffer, at))) {
                    filtered.add(buffer.slice(keptFrom, at - keptFrom));
                    filtered.add(EmptyBatch.of(batch.baseOffset(), batch.nextOffset(), batch.leaderEpoch()));
                    keptFrom = batch.endPosition();
                }
            }
            filtered.add(buffer.slice(keptFrom, buffer.limit() - keptFrom));
        }
        filtered.removeIf(buffer -> !buffer.hasRemaining());
        return filtered;
    }
}
