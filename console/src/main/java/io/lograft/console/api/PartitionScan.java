package io.lograft.console.api;

import io.lograft.proto.v1.PartitionStart;
import io.lograft.proto.v1.Position;
import org.jspecify.annotations.NullMarked;

/**
 * How far a search has read one partition, forward or backward. Compaction and transactions leave offsets without records, so it reads
 * growing windows of offsets until the page is full. The page holds an unbroken run of the partition's matches, so that one offset says
 * where the next page begins.
 */
@NullMarked
final class PartitionScan {
    private static final long FIRST_WINDOW = 16;
    private static final long GROWTH = 8;

    private final int partition;
    private final boolean backward;
    private final long origin;
    private final long goal;

    // A border lies just below the offset that it names.
    private long readTo;
    private long fullAt;

    private long windowOffsets;
    private long windowBytes;
    private long windowEnd;
    private long highestTimeMs = Long.MIN_VALUE;
    private long lowestTimeMs = Long.MAX_VALUE;
    private long ceilingTimeMs = Long.MAX_VALUE;

    /** Reads the offsets from {@code first} to before {@code end}. */
    PartitionScan(int partition, long first, long end, boolean backward) {
        this.partition = partition;
        this.backward = backward;
        this.origin = backward ? end : first;
        this.readTo = origin;
        this.goal = backward ? first : end;
        this.fullAt = goal;
    }

    int partition() {
        return partition;
    }

    /** Where the next page begins. */
    long position() {
        return nearer(readTo, fullAt);
    }

    /** How many offsets the page does not cover. */
    long remaining() {
        return Math.abs(goal - position());
    }

    boolean hasAdvanced() {
        return position() != origin;
    }

    boolean wantsMore() {
        return fullAt == goal && readTo != goal;
    }

    /**
     * @param offsetsMax for a first window
     * @param bytesLeft how much more the search may read from this partition
     */
    PartitionStart nextWindow(long offsetsMax, long bytesLeft) {
        long grown = Math.max(Math.min(FIRST_WINDOW, offsetsMax), windowOffsets * GROWTH);
        windowOffsets = Math.min(remaining(), backward ? Math.min(grown, offsetsWithin(bytesLeft)) : grown);
        windowBytes = 0;
        windowEnd = backward ? readTo - windowOffsets : readTo + windowOffsets;
        if (backward) {
            ceilingTimeMs = lowestTimeMs;
            highestTimeMs = Long.MIN_VALUE;
        }
        return PartitionStart.newBuilder()
                .setPartition(partition)
                .setStart(Position.newBuilder().setOffset(Math.min(readTo, windowEnd)))
                .setStop(Position.newBuilder().setOffset(Math.max(readTo, windowEnd)))
                .build();
    }

    /** A backward window counts only if it is read to its end. So the first has one offset, and each tells the next how large records are. */
    private long offsetsWithin(long bytes) {
        return Math.max(1, (long) ((double) windowOffsets * bytes / Math.max(1, windowBytes)));
    }

    /** The time by which a record is merged with other partitions. Unlike timestamps, it never falls as offsets rise. */
    long mergeTimeMs(long timestampMs) {
        highestTimeMs = Math.min(ceilingTimeMs, Math.max(highestTimeMs, timestampMs));
        lowestTimeMs = Math.min(lowestTimeMs, highestTimeMs);
        return highestTimeMs;
    }

    void onRead(long offset, int bytes) {
        windowBytes += bytes;
        if (!backward) {
            readTo = offset + 1;
        }
    }

    void onWindowRead() {
        readTo = windowEnd;
    }

    /** The page has no space for this match, and so for none beyond it. */
    void onDropped(long offset) {
        fullAt = nearer(fullAt, backward ? offset + 1 : offset);
    }

    boolean hasSpaceFor(long offset) {
        return isBefore(offset, fullAt);
    }

    /** False also in a backward window that was not read to its end, because newer records are missing. */
    boolean covers(long offset) {
        return isBefore(offset, position());
    }

    private boolean isBefore(long offset, long border) {
        return backward ? offset >= border : offset < border;
    }

    private long nearer(long border, long other) {
        return backward ? Math.max(border, other) : Math.min(border, other);
    }
}
