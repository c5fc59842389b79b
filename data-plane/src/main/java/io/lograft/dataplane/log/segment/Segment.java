package io.lograft.dataplane.log.segment;

import org.jspecify.annotations.NullMarked;

/**
 * A sealed segment.
 *
 * @param baseOffset offset of its first record; its name
 * @param endOffset offset after its last record
 * @param sizeBytes of its header and batches
 * @param largestTimestampMs largest time stamp in it; the time of its last append if it has none
 * @param writtenMs time of its last append by the broker's clock; an estimate after a restart
 */
@NullMarked
public record Segment(long baseOffset, long endOffset, int sizeBytes, long largestTimestampMs, long writtenMs) {
    /** Returns the time from which its age counts. */
    public long agedFromMs(long nowMs) {
        return agedFromMs(largestTimestampMs, writtenMs, nowMs);
    }

    /** A segment ages from its largest timestamp or, while that is missing or in the future, from its last append. */
    public static long agedFromMs(long largestTimestampMs, long writtenMs, long nowMs) {
        return isPlausible(largestTimestampMs, nowMs) ? largestTimestampMs : writtenMs;
    }

    public static boolean isPlausible(long timestampMs, long nowMs) {
        return timestampMs >= 0 && timestampMs <= nowMs;
    }
}
