package io.lograft.dataplane.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PaceTest {
    private static final long NOW_MS = 5_000;

    @Test
    void aReadIsPaidForByThePauseAfterIt() {
        Pace pace = new Pace(1_000_000);
        assertTrue(pace.waitMs(NOW_MS) <= 0);
        pace.charge(250_000, NOW_MS);
        assertEquals(250, pace.waitMs(NOW_MS));
        pace.charge(250_000, NOW_MS + 100);
        assertEquals(400, pace.waitMs(NOW_MS + 100));
        assertTrue(pace.waitMs(NOW_MS + 500) <= 0);
    }

    @Test
    void manySmallReadsAddUp() {
        Pace pace = new Pace(1_000_000);
        for (int i = 0; i < 1_000; i++) {
            pace.charge(100, NOW_MS);
        }
        assertEquals(100, pace.waitMs(NOW_MS));
    }

    @Test
    void anIdleTimeIsNotMadeUpFor() {
        Pace pace = new Pace(1_000);
        pace.charge(1_000, NOW_MS);
        pace.charge(1_000, NOW_MS + 60_000);
        assertEquals(1_000, pace.waitMs(NOW_MS + 60_000));
    }

    @Test
    void aNewRateForgetsThePausesOfTheFormerOne() {
        Pace pace = new Pace(1);
        pace.charge(1_000_000, NOW_MS);
        pace.limit(Pace.UNLIMITED);
        assertTrue(pace.waitMs(NOW_MS) <= 0);
        pace.charge(1_000_000, NOW_MS);
        assertTrue(pace.waitMs(NOW_MS) <= 0);
    }
}
