package io.lograft.server.service;

import io.lograft.broker.memory.MemoryPool;
import org.jspecify.annotations.NullMarked;

/**
 * The memory of one fetch stream's reads, from before they allocate until their response is queued. A read may start while the
 * stream's other reads hold less than the window. Thread-safe: reads reserve on partition loops and disk threads.
 */
@NullMarked
final class FetchWindow {
    private final MemoryPool pool;
    private final Object lock = new Object();
    private long sizeBytes;
    private long heldBytes;

    FetchWindow(MemoryPool pool) {
        this.pool = pool;
    }

    /** Sets how much the stream can send now. */
    void resize(long bytes) {
        synchronized (lock) {
            sizeBytes = bytes;
        }
    }

    boolean hasSpace() {
        synchronized (lock) {
            return heldBytes < sizeBytes;
        }
    }

    Lease newLease() {
        return new Lease();
    }

    /** The memory of one read. */
    final class Lease {
        private final MemoryPool.Reservation reservation = pool.newReservation();
        private long bytes;
        private boolean closed;

        /** Grows to at least this size, if the window and the pool allow it now. */
        boolean tryGrowTo(int totalBytes) {
            synchronized (lock) {
                if (totalBytes <= bytes) {
                    return true;
                }
                if (closed || heldBytes - bytes >= sizeBytes || !reservation.tryGrowTo(totalBytes)) {
                    return false;
                }
                count(totalBytes);
                return true;
            }
        }

        /** As {@link MemoryPool.Reservation#reserve}. The bytes count against the window while they are awaited. */
        boolean reserve(int totalBytes, Runnable granted) {
            synchronized (lock) {
                count(totalBytes);
                return reservation.reserve(totalBytes, granted);
            }
        }

        /** Returns the memory, and whether there was any. */
        boolean release() {
            synchronized (lock) {
                if (bytes == 0) {
                    return false;
                }
                count(0);
                reservation.release();
                return true;
            }
        }

        /** Returns the memory, and refuses a read that is still in progress. */
        void close() {
            synchronized (lock) {
                closed = true;
                release();
            }
        }

        private void count(long totalBytes) {
            heldBytes += totalBytes - bytes;
            bytes = totalBytes;
        }
    }
}
