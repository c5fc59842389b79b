package io.lograft.broker.memory;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StallTimerTest {
    private final MemoryPool pool = new MemoryPool(1_000);
    private final MemoryPool.Reservation held = pool.newReservation();
    private final StallTimer timer = new StallTimer(held);

    private void stallFor(long ms) {
        for (long passed = 0; passed < ms; passed += StallTimer.CHECK_INTERVAL_MS) {
            timer.check(0);
        }
    }

    @Test
    void aStalledStreamKeepsItsMemoryUntilOthersNeedIt() {
        held.charge(700);
        stallFor(600_000);
        assertFalse(timer.mustYield());
        assertFalse(pool.newReservation().reserve(700, () -> {}));
        assertTrue(timer.mustYield());
    }

    @ParameterizedTest
    @CsvSource({"700, 2000", "100, 30000"})
    void aLargeHolderYieldsSoonAndASmallOneLate(long bytes, long limitMs) {
        held.charge(bytes);
        assertFalse(pool.newReservation().reserve(700, () -> {}));
        stallFor(limitMs - StallTimer.CHECK_INTERVAL_MS);
        assertFalse(timer.mustYield());
        stallFor(StallTimer.CHECK_INTERVAL_MS);
        assertTrue(timer.mustYield());
    }

    @Test
    void progressOrAResetEndsTheStallAlsoInThePool() {
        held.charge(700);
        for (Runnable end : List.<Runnable>of(timer::reset, () -> timer.check(1))) {
            stallFor(10_000);
            assertTrue(held.isLaneClogged());
            end.run();
            assertFalse(timer.isStalled());
            assertFalse(held.isLaneClogged());
        }
    }
}
