package io.lograft.dataplane.log.store;

import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.segment.Segment;
import io.lograft.dataplane.log.segment.SegmentIndex;

/** What a topic's settings still keep of a log. Pure; whole segments below the last stable offset only. */
final class Retention {
    private Retention() {}

    /** Where the log may start now. */
    static long startOf(LogState state, LogConfig config, long nowMs) {
        long total = state.totalBytes();
        long start = state.startOffset;
        for (Segment segment : state.sealed) {
            boolean tooOld = config.retentionMs() >= 0 && segment.agedFromMs(nowMs) < nowMs - config.retentionMs();
            boolean tooMuch = config.retentionBytes() >= 0 && total - segment.sizeBytes() >= config.retentionBytes();
            if ((!tooOld && !tooMuch) || segment.endOffset() > state.lastStableOffset(state.highWatermark)) {
                break;
            }
            total -= segment.sizeBytes();
            start = segment.endOffset();
        }
        return start;
    }

    /** Whether all of the newest segment is too old: nothing is appended any more, or it would have been rolled. */
    static boolean isNewestExpired(LogState state, LogConfig config, long nowMs) {
        SegmentIndex newest = state.newestIndex();
        return config.retentionMs() >= 0
                && newest != null
                && newest.blocks() > 0
                && Segment.agedFromMs(newest.largestTimestamp(), state.newestWrittenMs, nowMs)
                        < nowMs - config.retentionMs()
                && state.endOffset <= state.lastStableOffset(state.highWatermark);
    }
}
