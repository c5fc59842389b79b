package io.lograft.dataplane.log.store;

import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.producer.EvictedLookup;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Runs the lookup of an evicted producer on the disk's readers, one step at a time so that fetches can pass. */
@NullMarked
final class ProducerRestore {
    private final LogState state;
    private final LoopLogs loops;
    private final EvictedLookup lookup;
    private final ReplicaLog.RestoreCallback callback;

    ProducerRestore(LogState state, LoopLogs loops, long producerId, ReplicaLog.RestoreCallback callback) {
        this.state = state;
        this.loops = loops;
        this.lookup = state.producers.lookup(
                producerId, loops.nowMs() - loops.context().producers().expirationMs());
        this.callback = callback;
    }

    void step() {
        loops.context().readers().execute(() -> {
            try {
                boolean more = lookup.step();
                loops.loop().execute(() -> onStep(more));
            } catch (IOException failed) {
                loops.loop().execute(() -> callback.onFailed(failed.toString()));
            }
        });
    }

    private void onStep(boolean more) {
        if (!callback.isWanted()) {
            return;
        }
        if (more) {
            step();
            return;
        }
        lookup.restore(loops.nowMs());
        callback.onRestored();
        loops.context().limitProducers(state.producers, loops.nowMs());
    }
}
