package io.lograft.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class AdaptiveTimeoutTest {
    private final AdaptiveTimeout timeout = new AdaptiveTimeout(1_000, 4_000);

    @Test
    void itRisesToTwiceTheSilenceAndHalvesBack() {
        assertTrue(timeout.survived(1_500, 0));
        assertEquals(3_000, timeout.ms(9_999));
        assertEquals(1_500, timeout.ms(10_000));
        assertEquals(1_000, timeout.ms(20_000));
        assertEquals(1_000, timeout.ms(640_000));
    }

    @Test
    void ordinarySilencesAndRealOutagesChangeNothing() {
        assertFalse(timeout.survived(500, 0));
        assertFalse(timeout.survived(4_000, 0));
        assertEquals(1_000, timeout.ms(0));
    }

    @Test
    void itNeverExceedsItsMaximum() {
        timeout.survived(3_999, 0);
        assertEquals(4_000, timeout.ms(0));
    }

    @Test
    void aPauseThatRecursEveryMinuteSoonStopsCausingAlarms() {
        int alarms = 0;
        for (long now = 0; now < 3_600_000; now += 60_000) {
            alarms += timeout.ms(now) < 1_200 ? 1 : 0;
            timeout.survived(1_200, now);
        }
        assertEquals(3, alarms);
    }

    @Test
    void silencesWithinTheTimeoutDoNotSlowItsFall() {
        for (long now = 0; now <= 600_000; now += 20_000) {
            timeout.survived(600, now);
        }
        timeout.survived(1_900, 600_000);
        assertEquals(1_000, timeout.ms(620_000));
    }

    @Test
    void afterALongCalmItFallsQuicklyAgain() {
        timeout.survived(1_500, 0);
        timeout.survived(1_500, 60_000);
        timeout.survived(1_500, 3_600_000);
        assertEquals(1_500, timeout.ms(3_610_000));
    }
}
