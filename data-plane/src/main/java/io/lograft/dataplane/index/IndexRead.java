package io.lograft.dataplane.index;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One read of a log for an index. Unless it is served from memory, it waits for a turn. Owned by the partition's loop. */
abstract class IndexRead implements ReplicaLog.ReadCallback {
    private @Nullable Turns held;

    /** Gets whole batches in order, and returns false if it needs no further one. */
    abstract boolean accept(RecordBatch batch);

    /** The last call. The failure is null if the read succeeded. */
    abstract void onEnd(@Nullable LograftException failure);

    /** The task is one call of {@link ReplicaLog#read} or {@link ReplicaLog#readCommitted}, with this callback. */
    final void start(boolean inMemory, Turns turns, Runnable task) {
        if (inMemory) {
            task.run();
            return;
        }
        turns.take(() -> {
            held = turns;
            task.run();
        });
    }

    /** An outage of the object store must not keep other partitions from their disks. */
    @Override
    public final void onWaiting() {
        release();
    }

    @Override
    public final void onBatches(List<ByteBuffer> batches, long nextOffset) {
        release();
        LograftException failure = null;
        try {
            visit(batches);
        } catch (LograftException unreadable) {
            failure = unreadable;
        }
        onEnd(failure);
    }

    private void visit(List<ByteBuffer> batches) {
        RecordBatch batch = new RecordBatch();
        for (ByteBuffer buffer : batches) {
            for (int at = buffer.position(); at < buffer.limit(); at = batch.endPosition()) {
                if (!accept(batch.wrap(buffer, at))) {
                    return;
                }
            }
        }
    }

    @Override
    public final void onError(ErrorCode code, String message) {
        release();
        onEnd(new LograftException(code, message));
    }

    private void release() {
        if (held != null) {
            held.release();
            held = null;
        }
    }
}
