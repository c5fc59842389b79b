package io.lograft.dataplane.log;

import org.jspecify.annotations.NullMarked;

/** Serves the offsets that a log has evicted, as {@link ReplicaLog} serves the others. Called on the partition's loop. */
@NullMarked
public interface RemoteLog {
    void read(long offset, long boundOffset, int maxBytes, boolean committed, ReplicaLog.ReadCallback callback);

    /** Where the first later epoch begins, by what is known without a request; {@link Long#MAX_VALUE} if nothing is. */
    long endOfEpoch(int epoch);

    /** Where an epoch ended before a compacted log was loaded from its backup; 0 if that is unknown, and -1 while it is being read. */
    long endOfLoadedEpoch(int epoch);

    /** The bound is at most the local start offset. */
    void offsetForTimestamp(long timestampMs, long boundOffset, ReplicaLog.TimestampCallback callback);
}
