package io.lograft.dataplane.log;

/**
 * A sealed segment.
 *
 * @param baseOffset offset of its first record; its name
 * @param endOffset offset after its last record
 * @param sizeBytes of its header and batches
 * @param largestTimestampMs largest time stamp in it; the time of its last append if it has none
 * @param writtenMs time of its last append by the broker's clock; an estimate after a restart
 */
record Segment(long baseOffset, long endOffset, int sizeBytes, long largestTimestampMs, long writtenMs) {
    /** The time from which its age counts. */
    long agedFromMs(long nowMs) {
        return Retention.agedFromMs(largestTimestampMs, writtenMs, nowMs);
    }
}
