package io.lograft.broker.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MemoryPoolTest {
    private static final int MIB = 1 << 20;

    private final MemoryPool pool = new MemoryPool(32 * MIB);
    private final ArrayDeque<MemoryPool.Reservation> granted = new ArrayDeque<>();

    @Test
    void largeReservationsLeaveRoomForSmallOnes() {
        for (int i = 0; i < 100; i++) {
            reserve(8 * MIB);
        }

        assertEquals(24 * MIB, pool.usedBytes());
        assertEquals(MIB, reserve(MIB).bytes());
    }

    @Test
    void aSmallWaiterOvertakesLargerOnes() {
        for (int i = 0; i < 1_000; i++) {
            reserve(MIB);
        }
        granted.remove().release();
        MemoryPool.Reservation small = reserve(100);
        assertEquals(0, small.bytes());

        granted.remove().release();

        assertEquals(100, small.bytes());
    }

    @Test
    void aStreamOfSmallRequestsDoesNotStarveALargerOne() {
        for (int i = 0; i < 400; i++) {
            reserve(64 << 10);
        }
        MemoryPool.Reservation larger = reserve(2 * MIB);

        for (int i = 0; i < 2_000 && larger.bytes() == 0; i++) {
            granted.remove().release();
            reserve(64 << 10);
        }

        assertEquals(2 * MIB, larger.bytes());
    }

    @Test
    void aRequestLargerThanThePoolIsServedAlone() {
        MemoryPool.Reservation first = reserve(40 * MIB);
        MemoryPool.Reservation second = reserve(40 * MIB);
        assertEquals(0, second.bytes());

        first.release();

        assertEquals(40 * MIB, second.bytes());
    }

    @Test
    void remaindersOfLargeReservationsCannotPileUp() {
        for (int i = 0; i < 100; i++) {
            reserve(3 * MIB).release(MIB);
        }

        assertEquals(34 * MIB, pool.usedBytes());
    }

    @Test
    void aSmallHolderIsNotBlamedForAQueueOfLargeRequests() {
        MemoryPool.Reservation small = reserve(MIB);
        MemoryPool.Reservation large = reserve(20 * MIB);
        small.setStalled(true);
        large.setStalled(true);
        assertFalse(large.isNeeded());

        reserve(8 * MIB);

        assertTrue(large.isNeeded() && large.isLaneClogged());
        assertFalse(small.isNeeded() || small.isLaneClogged());
    }

    @Test
    void aHigherLimitServesWaiters() {
        for (int i = 0; i < 40; i++) {
            reserve(MIB);
        }

        pool.limitTo(64 * MIB);

        assertEquals(40, granted.size());
    }

    @Test
    void randomUseStaysWithinTheLimitAndLeaksNothing() {
        for (long seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            List<MemoryPool.Reservation> open = new ArrayList<>();
            for (int step = 0; step < 500; step++) {
                if (open.isEmpty() || random.nextInt(5) < 3) {
                    open.add(reserve(1 + random.nextInt(random.nextBoolean() ? MIB : 8 * MIB)));
                } else {
                    open.remove(random.nextInt(open.size())).release();
                }
                assertEquals(
                        open.stream().mapToLong(MemoryPool.Reservation::bytes).sum(), pool.usedBytes(), "seed " + seed);
                assertTrue(pool.usedBytes() <= pool.limitBytes(), "seed " + seed);
            }
            open.forEach(MemoryPool.Reservation::release);
            assertEquals(0, pool.usedBytes() + pool.waiters(), "seed " + seed);
        }
    }

    private MemoryPool.Reservation reserve(int bytes) {
        MemoryPool.Reservation reservation = pool.newReservation();
        if (reservation.reserve(bytes, () -> granted.add(reservation))) {
            granted.add(reservation);
        }
        return reservation;
    }
}
