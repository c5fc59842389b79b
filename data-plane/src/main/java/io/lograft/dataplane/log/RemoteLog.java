package io.lograft.dataplane.log;

import org.jspecify.annotations.NullMarked;

/** Serves the offsets that a log has evicted, as {@link ReplicaLog} serves the others. Called on the partition's loop. */
@NullMarked
public interface RemoteLog {
    void read(long offset, long boundOffset, int maxBytes, boolean committed, ReplicaLog.ReadCallback callback);

    /** The bound is at most the local start offset. */
    void offsetForTimestamp(long timestampMs, long boundOffset, ReplicaLog.TimestampCallback callback);
}
