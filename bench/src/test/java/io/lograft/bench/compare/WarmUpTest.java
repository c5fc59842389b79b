package io.lograft.bench.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class WarmUpTest {
    private static final long WINDOW_MS = 5_000;

    /** Feeds windows until the warm-up is over, and returns its seconds. */
    private static long run(WarmUp warmUp, IntFunction<Double> rate, IntFunction<Double> cpu) {
        for (int window = 0; !warmUp.isOver(); window++) {
            warmUp.add(WINDOW_MS, rate.apply(window), cpu.apply(window));
        }
        return warmUp.elapsedMs() / 1_000;
    }

    @Test
    void aSteadyLoadStillLastsForTheMinimum() {
        assertEquals(120, run(new WarmUp(120_000, 40_000), window -> 100.0, window -> 9.0));
    }

    @Test
    void withoutAMinimumItTakesFourWindows() {
        WarmUp warmUp = new WarmUp(0, 40_000);
        assertEquals(20, run(warmUp, window -> 100.0 + window % 2 * 20, window -> 9.0));
        assertTrue(warmUp.isSettled());
    }

    @Test
    void itContinuesUntilTheRateStopsRising() {
        WarmUp warmUp = new WarmUp(0, 60_000);
        assertEquals(40, run(warmUp, window -> Math.min(100.0, 20 + 20 * window), window -> 9.0));
        assertTrue(warmUp.isSettled());
    }

    /** Two percent per window is within the tolerance between neighbours, but not between quarters. */
    @Test
    void slowlyFallingCpuEndsAtTheCapUnsettled() {
        WarmUp warmUp = new WarmUp(120_000, 40_000);
        assertEquals(160, run(warmUp, window -> 100.0, window -> 20 * Math.pow(0.98, window)));
        assertFalse(warmUp.isSettled());
    }
}
