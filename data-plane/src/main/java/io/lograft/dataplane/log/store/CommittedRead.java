package io.lograft.dataplane.log.store;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.log.ReplicaLog;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces the aborted batches of one read by empty ones. Runs on the partition's loop.
 *
 * @param retry repeats the read
 */
@NullMarked
record CommittedRead(LogState state, AbortedIndex aborted, long offset, ReplicaLog.ReadCallback reader, Runnable retry)
        implements ReplicaLog.ReadCallback {
    @Override
    public void onBatches(List<ByteBuffer> batches, long nextOffset) {
        int generation = state.generation;
        int layout = state.layout;
        aborted.find(offset, nextOffset, found -> {
            // A page that was rebuilt meanwhile lacks the transactions whose records were removed.
            if (generation != state.generation || layout != state.layout || offset < state.localLogStartOffset) {
                retry.run();
            } else if (found.isEmpty()) {
                onError(
                        ErrorCode.NOT_READY,
                        "the aborted transactions of partition " + state.id + " could not be loaded; retry");
            } else {
                reader.onBatches(found.get().filter(batches), nextOffset);
            }
        });
    }

    @Override
    public boolean reserve(int bytes) {
        return reader.reserve(bytes);
    }

    @Override
    public boolean yieldsToProducers() {
        return reader.yieldsToProducers();
    }

    @Override
    public ByteBuffer allocate(int bytes) {
        return reader.allocate(bytes);
    }

    @Override
    public void onWaiting() {
        reader.onWaiting();
    }

    @Override
    public boolean readsAgain(long nextOffset) {
        return reader.readsAgain(nextOffset);
    }

    @Override
    public void onNoMemory() {
        reader.onNoMemory();
    }

    @Override
    public void onError(ErrorCode code, String message) {
        reader.onError(code, message);
    }
}
