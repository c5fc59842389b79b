package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds out whether a log ends with a transaction marker, by reading its last batch. Owned by the partition's loop. */
@NullMarked
record TrailingMarker(ReplicaLog.TimestampCallback callback) implements ReplicaLog.ReadCallback {
    /** Answers with the marker's offset, or with -1. */
    static void find(ReplicaLog log, long boundOffset, ReplicaLog.TimestampCallback callback) {
        if (boundOffset <= log.logStartOffset()) {
            callback.onOffset(-1, -1, -1);
            return;
        }
        log.read(boundOffset - 1, boundOffset, 1, new TrailingMarker(callback));
    }

    @Override
    public void onBatches(List<ByteBuffer> batches, long nextOffset) {
        boolean isMarker = !batches.isEmpty() && RecordBatch.of(batches.get(0)).isControl();
        callback.onOffset(isMarker ? nextOffset - 1 : -1, -1, -1);
    }

    @Override
    public void onError(ErrorCode code, String message) {
        callback.onError(code, message);
    }
}
