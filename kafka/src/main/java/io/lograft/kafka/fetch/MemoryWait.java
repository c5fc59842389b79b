package io.lograft.kafka.fetch;

import io.lograft.base.EventLoop;
import io.lograft.broker.memory.MemoryPool;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A session's place in the queue for response memory. It outlasts a request that reaches its maximum wait, because a large batch would
 * starve if each request queued again. Owned by the connection's loop.
 */
final class MemoryWait {
    /** How long memory that is granted between two requests is kept for the next one. */
    static final long UNCLAIMED_MS = 250;

    private final MemoryPool pool;
    private final EventLoop loop;
    private MemoryPool.@Nullable Reservation queued;
    private int queuedBytes;
    private @Nullable Consumer<MemoryPool.Reservation> receiver;

    MemoryWait(MemoryPool pool, EventLoop loop) {
        this.pool = pool;
        this.loop = loop;
    }

    /** Passes a reservation of at least this size to {@code granted}, within this call if the memory is free. */
    void await(int bytes, Consumer<MemoryPool.Reservation> granted) {
        if (queued == null || queuedBytes < bytes) {
            cancel();
            MemoryPool.Reservation memory = pool.newReservation();
            queued = memory;
            queuedBytes = bytes;
            memory.reserve(bytes, () -> loop.execute(() -> onGranted(memory)));
        }
        receiver = granted;
        if (queued.bytes() > 0) {
            onGranted(queued);
        }
    }

    private void onGranted(MemoryPool.Reservation memory) {
        if (queued != memory) {
            return;
        }
        Consumer<MemoryPool.Reservation> granted = receiver;
        if (granted == null) {
            loop.schedule(UNCLAIMED_MS, () -> {
                if (queued == memory) {
                    cancel();
                }
            });
            return;
        }
        queued = null;
        receiver = null;
        granted.accept(memory);
    }

    boolean isAwaited() {
        return receiver != null;
    }

    /** The request stops waiting, and the session keeps its place. */
    void detach() {
        receiver = null;
    }

    void cancel() {
        detach();
        if (queued != null) {
            queued.release();
            queued = null;
        }
    }
}
