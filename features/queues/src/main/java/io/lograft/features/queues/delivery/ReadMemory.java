package io.lograft.features.queues.delivery;

import io.lograft.broker.memory.MemoryPool;

/** A reservation whose reads give up their parts while they wait, as they do for tiered storage. Thread-safe. */
final class ReadMemory {
    private final MemoryPool.Reservation reservation;
    private boolean closed;

    ReadMemory(MemoryPool pool) {
        this.reservation = pool.newReservation();
    }

    MemoryPool.Reservation reservation() {
        return reservation;
    }

    synchronized void release(int bytes) {
        reservation.release(bytes);
    }

    /** Does not wait. */
    synchronized boolean takeBack(int bytes) {
        return !closed && reservation.tryGrowTo(reservation.bytes() + bytes);
    }

    /** Releases all of it, and refuses the reads that are still in progress. */
    synchronized void close() {
        closed = true;
        reservation.release();
    }
}
