package io.lograft.broker.memory;

import io.lograft.proto.batch.BatchSizes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A number of bytes that callers reserve before they allocate, and wait for when there are none. Thread-safe.
 *
 * <p>Waiters are served by fair queuing on bytes: a small request overtakes larger ones, but cannot starve them. Small and large
 * reservations wait in separate lanes, each limited to three quarters of the pool, so that neither kind can block the other. While the
 * pool is within its limit, an empty lane admits one reservation of any size, so the pool can exceed its limit by that one.
 */
public final class MemoryPool {
    private static final long SMALL_BYTES_MAX = 2 << 20;

    private final Object lock = new Object();
    private final Lane small = new Lane();
    private final Lane large = new Lane();
    private volatile long limitBytes;
    private volatile long usedBytes;

    private long arrivals;

    private record Waiter(Reservation reservation, long bytes, long finishTime, long arrival, Runnable granted) {}

    private static final class Lane {
        final NavigableSet<Waiter> waiters =
                new TreeSet<>(Comparator.comparingLong(Waiter::finishTime).thenComparingLong(Waiter::arrival));
        long usedBytes;
        long stalledBytes;

        /** Whether the latest grant was larger than any that a small heap allows. */
        boolean oversized;

        /** The bytes that each waiter would have received if all were served at the same time. */
        long virtualTime;

        void served(long bytes) {
            virtualTime += 1 + bytes / (1 + waiters.size());
        }
    }

    public MemoryPool(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** A reservation of no bytes. */
    public Reservation newReservation() {
        return new Reservation();
    }

    /** Changes the limit. Existing reservations stay valid. */
    public void limitTo(long bytes) {
        List<Runnable> granted;
        synchronized (lock) {
            limitBytes = bytes;
            granted = grantWaiters();
        }
        granted.forEach(Runnable::run);
    }

    public long limitBytes() {
        return limitBytes;
    }

    public long usedBytes() {
        return usedBytes;
    }

    /** The number of reservations that wait for memory. */
    public int waiters() {
        synchronized (lock) {
            return small.waiters.size() + large.waiters.size();
        }
    }

    private Lane laneOf(long bytes) {
        return bytes > SMALL_BYTES_MAX ? large : small;
    }

    /** Returns the callbacks, which must run outside the lock. */
    private List<Runnable> grantWaiters() {
        if (waiters() == 0) {
            return List.of();
        }
        List<Runnable> granted = new ArrayList<>();
        for (Lane lane : List.of(large, small)) {
            while (!lane.waiters.isEmpty()) {
                Waiter next = lane.waiters.first();
                if (!next.reservation().fits(next.bytes())) {
                    break;
                }
                next.reservation().stopWaiting();
                next.reservation().grant(next.bytes());
                granted.add(next.granted());
            }
        }
        return granted;
    }

    /** One holder's part of the pool. It can be used again after {@link #release}. Thread-safe. */
    public final class Reservation {
        private volatile long bytes;
        private boolean stalled;
        private @Nullable Waiter waiter;

        private Reservation() {}

        public long bytes() {
            return bytes;
        }

        /** Grows to at least this size, if that needs no waiting. */
        public boolean tryGrowTo(long totalBytes) {
            synchronized (lock) {
                if (totalBytes <= bytes) {
                    return true;
                }
                Lane lane = laneOf(totalBytes);
                boolean first = lane.waiters.isEmpty()
                        || lane.virtualTime + totalBytes < lane.waiters.first().finishTime();
                if (!first || !fits(totalBytes)) {
                    return false;
                }
                grant(totalBytes);
                return true;
            }
        }

        /**
         * Reserves this many bytes, now or later. The reservation must be empty: holders that wait for each other would deadlock.
         *
         * @param granted runs on any thread when the wait ends; it may still run after a concurrent {@link #release}
         * @return true if the bytes are reserved now, in which case {@code granted} does not run
         */
        public boolean reserve(long totalBytes, Runnable granted) {
            synchronized (lock) {
                if (bytes != 0 || waiter != null) {
                    throw new IllegalStateException("the reservation is in use: " + bytes + " bytes");
                }
                if (tryGrowTo(totalBytes)) {
                    return true;
                }
                Lane lane = laneOf(totalBytes);
                waiter = new Waiter(this, totalBytes, lane.virtualTime + totalBytes, arrivals++, granted);
                lane.waiters.add(waiter);
                return false;
            }
        }

        /** Counts bytes that are already allocated, whether they fit or not. */
        public void charge(long moreBytes) {
            synchronized (lock) {
                resize(bytes + moreBytes);
            }
        }

        /** Whether releasing this reservation would help another caller. */
        public boolean isNeeded() {
            synchronized (lock) {
                Lane lane = laneOf(bytes);
                boolean limitsOtherLane = waiters() > 0 && lane.usedBytes > limitBytes / 2;
                return bytes > 0 && (usedBytes > limitBytes || !lane.waiters.isEmpty() || limitsOtherLane);
            }
        }

        /** Whether stalled reservations of this one's lane hold more than an eighth of the pool. */
        public boolean isLaneClogged() {
            synchronized (lock) {
                return laneOf(bytes).stalledBytes > limitBytes / 8;
            }
        }

        /** Records whether the holder has stopped making progress. */
        public void setStalled(boolean now) {
            synchronized (lock) {
                if (now != stalled) {
                    stalled = now;
                    laneOf(bytes).stalledBytes += now ? bytes : -bytes;
                }
            }
        }

        /** Returns all bytes, and cancels a wait. */
        public void release() {
            release(Long.MAX_VALUE);
        }

        /** Returns up to this many bytes, and cancels a wait. */
        public void release(long bytesMax) {
            List<Runnable> granted;
            synchronized (lock) {
                stopWaiting();
                setStalled(false);
                resize(Math.max(0, bytes - bytesMax));
                granted = grantWaiters();
            }
            granted.forEach(Runnable::run);
        }

        private boolean fits(long totalBytes) {
            Lane lane = laneOf(totalBytes);
            long othersInLane = lane.usedBytes - (lane == laneOf(bytes) ? bytes : 0);
            long laneBytesMax = limitBytes - limitBytes / 4;
            // One large reservation beyond its lane's share does not take the rest of the pool from small ones.
            long others = usedBytes
                    - bytes
                    - (lane == small && large.oversized ? Math.max(0, large.usedBytes - laneBytesMax) : 0);
            return (othersInLane == 0 && others <= limitBytes)
                    || (othersInLane + totalBytes <= laneBytesMax && others + totalBytes <= limitBytes);
        }

        private void grant(long totalBytes) {
            laneOf(totalBytes).served(totalBytes - bytes);
            laneOf(totalBytes).oversized = totalBytes > BatchSizes.BYTES_PORTABLE + BatchSizes.ENVELOPE_BYTES;
            resize(totalBytes);
        }

        private void resize(long totalBytes) {
            laneOf(bytes).usedBytes -= bytes;
            laneOf(totalBytes).usedBytes += totalBytes;
            if (stalled) {
                laneOf(bytes).stalledBytes -= bytes;
                laneOf(totalBytes).stalledBytes += totalBytes;
            }
            bytes = totalBytes;
            usedBytes = small.usedBytes + large.usedBytes;
        }

        private void stopWaiting() {
            if (waiter != null) {
                laneOf(waiter.bytes()).waiters.remove(waiter);
                waiter = null;
            }
        }
    }
}
