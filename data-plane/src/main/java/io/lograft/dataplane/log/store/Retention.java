package io.lograft.dataplane.log.store;

import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.Tiering;
import io.lograft.dataplane.log.segment.Segment;
import io.lograft.dataplane.log.segment.SegmentIndex;
import org.jspecify.annotations.NullMarked;

/** What a topic's settings still keep of a log. Pure; whole segments below the last stable offset only. */
@NullMarked
final class Retention {
    private Retention() {}

    /** Where the log may start now. While it has evicted records, which come first, its leader decides by their age. */
    static long startOf(LogState state, LogConfig config, long nowMs) {
        long retentionMs = state.hasEvicted() ? -1 : config.retentionMs();
        return Math.max(
                state.logStartOffset(), expiredEnd(state, retentionMs, config.retentionBytes(), Long.MAX_VALUE, nowMs));
    }

    /** Below which offset the segments may be evicted now; 0 if none may. */
    static long localStartOf(LogState state, Tiering tiering, long nowMs) {
        return expiredEnd(state, tiering.localRetentionMs(), tiering.localRetentionBytes(), state.uploadedEnd, nowMs);
    }

    private static long expiredEnd(LogState state, long retentionMs, long retentionBytes, long bound, long nowMs) {
        long total = state.totalBytes();
        long end = 0;
        for (Segment segment : state.sealed) {
            boolean tooOld = retentionMs >= 0 && segment.agedFromMs(nowMs) < nowMs - retentionMs;
            boolean tooMuch = retentionBytes >= 0 && total - segment.sizeBytes() >= retentionBytes;
            if ((!tooOld && !tooMuch)
                    || segment.endOffset() > Math.min(bound, state.lastStableOffset(state.highWatermark))) {
                break;
            }
            total -= segment.sizeBytes();
            end = segment.endOffset();
        }
        return end;
    }

    /** Whether all of the newest segment is too old: nothing is appended any more, or it would have been rolled. */
    static boolean isNewestExpired(LogState state, long retentionMs, long nowMs) {
        SegmentIndex newest = state.newestIndex();
        return retentionMs >= 0
                && newest != null
                && newest.blocks() > 0
                && Segment.agedFromMs(newest.largestTimestamp(), state.newestWrittenMs, nowMs) < nowMs - retentionMs
                && state.endOffset <= state.lastStableOffset(state.highWatermark);
    }
}
