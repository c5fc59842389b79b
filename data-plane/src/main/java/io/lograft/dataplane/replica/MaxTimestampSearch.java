package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.log.ReplicaLog;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the record with the largest timestamp by bisecting with lookups by time, at most 64 of them. The segments' own maxima cannot
 * answer that: they include deleted and uncommitted records. Owned by the partition's loop.
 */
@NullMarked
final class MaxTimestampSearch implements ReplicaLog.TimestampCallback {
    private final ReplicaLog log;
    private final long boundOffset;
    private final ReplicaLog.TimestampCallback callback;
    private long bestOffset = -1;
    private long bestMs = -1;
    private int bestEpoch = -1;
    private long ceilingMs = Long.MAX_VALUE;
    private long probeMs;

    MaxTimestampSearch(ReplicaLog log, long boundOffset, ReplicaLog.TimestampCallback callback) {
        this.log = log;
        this.boundOffset = boundOffset;
        this.callback = callback;
    }

    void start() {
        log.offsetForTimestamp(probeMs, boundOffset, this);
    }

    @Override
    public void onOffset(long offset, long timestampMs, int leaderEpoch) {
        if (offset < 0) {
            ceilingMs = probeMs - 1;
        } else {
            bestOffset = offset;
            bestMs = timestampMs;
            bestEpoch = leaderEpoch;
        }
        if (bestMs >= ceilingMs) {
            callback.onOffset(bestOffset, bestMs, bestEpoch);
            return;
        }
        probeMs = ceilingMs - (ceilingMs - bestMs) / 2;
        log.offsetForTimestamp(probeMs, boundOffset, this);
    }

    @Override
    public void onError(ErrorCode code, String message) {
        callback.onError(code, message);
    }
}
