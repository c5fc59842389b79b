package io.lograft.dataplane.log.read;

import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The newest batches of one log: a ring of what was appended, each entry one append (one batch or several), offsets
 * without gaps. Owned by the partition's loop.
 */
public final class Tail {
    private static final int INITIAL_ENTRIES = 8;

    /** A log keeps its committed batches for this long after somebody has read one. */
    private static final long READER_ABSENCE_NS = 10_000_000_000L;

    private final TailShard shard;
    private ByteBuffer[] buffers;
    private long[] baseOffsets;
    private int first;
    private int count;
    private long endOffset;

    /** Turns in the shard's order that belong to no entry any more: they were cut off. */
    private int spareTurns;

    private boolean hasReader;
    private long lastReadNs;

    public Tail(TailShard shard) {
        this.shard = shard;
    }

    /** First offset that is held; meaningless while {@link #isEmpty}. */
    long startOffset() {
        return baseOffsets[first];
    }

    boolean isEmpty() {
        return count == 0;
    }

    int entries() {
        return count;
    }

    public boolean holds(long offset) {
        return count > 0 && offset >= startOffset() && offset < endOffset;
    }

    /** Adds what was appended: whole batches from {@code baseOffset} to before {@code nextOffset}. */
    public void add(ByteBuffer batches, long baseOffset, long nextOffset) {
        if (!shard.isEnabled()) {
            return;
        }
        if (count > 0 && baseOffset != endOffset) {
            clear();
        }
        ensureRoom();
        int slot = (first + count) & (buffers.length - 1);
        buffers[slot] = batches;
        baseOffsets[slot] = baseOffset;
        count++;
        endOffset = nextOffset;
        shard.added(this, batches.remaining());
    }

    /** The oldest of its turns in the shard's order has come. */
    void takeTurn() {
        if (spareTurns > 0) {
            spareTurns--;
        } else if (count > 0) {
            removeOldest();
        }
    }

    /** The shard's order has one turn for each entry again. */
    void forgetSpareTurns() {
        spareTurns = 0;
    }

    private void removeOldest() {
        int bytes = buffers[first].remaining();
        buffers[first] = null;
        first = (first + 1) & (buffers.length - 1);
        count--;
        shard.removed(bytes);
    }

    /** Drops every entry that holds anything at or above the offset. */
    public void truncateTo(long offset) {
        while (count > 0 && endOffset > offset) {
            int slot = (first + count - 1) & (buffers.length - 1);
            int bytes = buffers[slot].remaining();
            buffers[slot] = null;
            endOffset = baseOffsets[slot];
            count--;
            spareTurns++;
            shard.removed(bytes);
        }
    }

    /** Drops every entry that holds anything below the offset. */
    public void dropBelow(long offset) {
        while (count > 0 && startOffset() < offset) {
            spareTurns++;
            removeOldest();
        }
    }

    /** Whether somebody had read lately at the last append, or has since. */
    public boolean hasReader() {
        return hasReader;
    }

    /** Somebody reads committed batches, from here or from the disk. */
    public void noteReader() {
        hasReader = true;
        lastReadNs = shard.nowNs();
    }

    /**
     * Drops the committed entries, unless the log has a reader. The in-sync replicas have them, and each young collection would
     * copy them for nobody.
     */
    public void dropUnread(long highWatermark) {
        hasReader = hasReader && shard.nowNs() - lastReadNs < READER_ABSENCE_NS;
        while (!hasReader && count > 0 && endOf(0) <= highWatermark) {
            spareTurns++;
            removeOldest();
        }
    }

    private long endOf(int index) {
        return index + 1 < count ? baseOffsets[(first + index + 1) & (buffers.length - 1)] : endOffset;
    }

    public void clear() {
        truncateTo(Long.MIN_VALUE);
    }

    /**
     * Adds views of whole batches to {@code target}, from the one that contains {@code offset} on, ending at or before
     * {@code bound}: at most {@code maxBytes}, but at least one batch if one ends at or before the bound. Returns the
     * offset after the last one, {@code offset} if there is none.
     */
    public long read(long offset, long bound, int maxBytes, RecordBatch view, List<ByteBuffer> target) {
        long next = offset;
        int left = maxBytes;
        for (int i = indexOf(offset); i < count && left > 0; i++) {
            ByteBuffer entry = buffers[(first + i) & (buffers.length - 1)];
            long entryEnd = endOf(i);
            boolean whole = baseOffsets[(first + i) & (buffers.length - 1)] >= offset
                    && entryEnd <= bound
                    && entry.remaining() <= left;
            ByteBuffer part =
                    whole ? entry.duplicate() : BatchRange.within(entry, offset, bound, left, target.isEmpty(), view);
            if (part.hasRemaining()) {
                target.add(part);
                next = whole ? entryEnd : BatchRange.nextOffset(part, view);
                left -= part.remaining();
            }
            if (next != entryEnd) {
                return next;
            }
        }
        return next;
    }

    private int indexOf(long offset) {
        int low = 0;
        int high = count - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (baseOffsets[(first + middle) & (buffers.length - 1)] <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private void ensureRoom() {
        if (buffers == null) {
            buffers = new ByteBuffer[INITIAL_ENTRIES];
            baseOffsets = new long[INITIAL_ENTRIES];
        } else if (count == buffers.length) {
            grow();
        }
    }

    private void grow() {
        ByteBuffer[] moreBuffers = new ByteBuffer[2 * count];
        long[] moreOffsets = new long[2 * count];
        for (int i = 0; i < count; i++) {
            int slot = (first + i) & (count - 1);
            moreBuffers[i] = buffers[slot];
            moreOffsets[i] = baseOffsets[slot];
        }
        buffers = moreBuffers;
        baseOffsets = moreOffsets;
        first = 0;
    }
}
