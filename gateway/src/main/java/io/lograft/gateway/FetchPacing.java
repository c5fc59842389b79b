package io.lograft.gateway;

import io.lograft.base.EventLoop;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.client.core.queue.Leases;
import org.jspecify.annotations.NullMarked;

/** Spends a queue worker's credit as far as the pool of responses has room for its records. Owned by the worker's loop. */
@NullMarked
final class FetchPacing {
    private static final long MESSAGE_BYTES = 256 << 10;

    /** What a record is assumed to take before it is seen. The transport charges the real size. */
    private static final long RECORD_BYTES = 16 << 10;

    private final MemoryPool pool;
    private final SendPermit permit;

    /** {@code onGranted} runs when a fetch that had to wait can be made. */
    FetchPacing(MemoryPool pool, EventLoop loop, Runnable onGranted) {
        this.pool = pool;
        this.permit = new SendPermit(pool, loop, onGranted);
    }

    void fetch(Leases leases, long credit) {
        boolean pulls = leases.wouldPull(credit);
        if (!pulls && leases.promised() == 0) {
            permit.release();
        }
        leases.fetch(
                credit,
                pulls && permit.acquire(Math.min(MESSAGE_BYTES, credit * RECORD_BYTES)),
                pool.usedBytes() > pool.limitBytes() / 2);
    }

    void release() {
        permit.release();
    }
}
