package io.lograft.features.links.copy;

import io.lograft.broker.memory.MemoryPool;

/** The part of the produce pool that all links of a broker share: a quarter for what is being fetched, and a quarter until its commit. */
final class FetchBudget {
    private static final int FETCH_BYTES_MIN = 16 << 10;
    private static final int FETCH_BYTES_MAX = 16 << 20;

    private final MemoryPool pool;
    private long heldBytes;
    private int streams;

    FetchBudget(MemoryPool pool) {
        this.pool = pool;
    }

    void addStream() {
        streams++;
    }

    void removeStream() {
        streams--;
    }

    boolean hasSpace() {
        return heldBytes < pool.limitBytes() / 4 && pool.usedBytes() < pool.limitBytes();
    }

    int fetchBytes() {
        return (int) Math.max(FETCH_BYTES_MIN, Math.min(FETCH_BYTES_MAX, pool.limitBytes() / 4 / Math.max(1, streams)));
    }

    /** What one partition may fetch at once, and have uncommitted before it does. */
    int partitionBytes() {
        return fetchBytes() / 4;
    }

    /** Charges bytes that have arrived, until the result is run. */
    Runnable hold(int bytes) {
        if (bytes == 0) {
            return () -> {};
        }
        MemoryPool.Reservation reservation = pool.newReservation();
        reservation.charge(bytes);
        heldBytes += bytes;
        return () -> {
            heldBytes -= bytes;
            reservation.release();
        };
    }
}
