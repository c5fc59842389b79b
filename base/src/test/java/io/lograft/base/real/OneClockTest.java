package io.lograft.base.real;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class OneClockTest {
    @Test
    void aClockThatIsMadeLaterContinuesTheSameTime() {
        SystemClock first = new SystemClock();
        long readMs = await().until(first::monotonicMs, ms -> ms > 50);
        assertTrue(new SystemClock().monotonicMs() >= readMs);
    }
}
