package io.lograft.server.grpc;

import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.memory.StallTimer;
import io.lograft.client.grpc.GrpcLimits;
import org.jspecify.annotations.NullMarked;

/** Charges the responses of one stream to a pool until the socket has taken them. Owned by the connection's loop. */
@NullMarked
final class ResponseFlow {
    /** The buffer, promise and queue entries of a message. */
    private static final int MESSAGE_OVERHEAD_BYTES = 512;

    /** What a stream may queue while the pool is more than half full. */
    private static final int CONTENDED_READY_BYTES = 16 << 10;

    private final TransportStream stream;
    private final MemoryPool pool;
    private final MemoryPool.Reservation queued;
    private final StallTimer stall;
    private boolean ready = true;
    private long windowUpdates;

    ResponseFlow(TransportStream stream, MemoryPool pool) {
        this.stream = stream;
        this.pool = pool;
        this.queued = pool.newReservation();
        this.stall = new StallTimer(queued);
    }

    /**
     * Whether a message may be queued. Senders of records reserve first and stay below this limit. It stops the other responses,
     * except small ones such as acknowledgements.
     */
    boolean admits(int bytes) {
        return queued.bytes() + bytes <= CONTENDED_READY_BYTES / 4
                || pool.usedBytes() - bytes <= pool.limitBytes() * 3 / 2;
    }

    void onQueued(int bytes) {
        queued.charge((long) bytes + MESSAGE_OVERHEAD_BYTES);
        boolean contended = pool.usedBytes() > pool.limitBytes() / 2;
        ready &= queued.bytes() < (contended ? CONTENDED_READY_BYTES : GrpcLimits.READY_BYTES);
    }

    /** Nothing is queued any more. */
    void onDrained() {
        ready = true;
        stall.reset();
        if (holdsMemory()) {
            queued.release();
        }
    }

    void onWindowUpdate() {
        windowUpdates++;
    }

    boolean isReady() {
        return ready;
    }

    boolean holdsMemory() {
        return queued.bytes() > 0;
    }

    /** Samples progress, and returns whether the stream must be ended to free its memory. */
    boolean checkStalled() {
        if (!holdsMemory()) {
            return false;
        }
        stall.check(stream.sendProgress() + windowUpdates);
        return stall.mustYield();
    }
}
