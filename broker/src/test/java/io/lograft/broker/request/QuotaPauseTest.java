package io.lograft.broker.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.EventLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QuotaPauseTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private final EventLoop loop = new SimNode(scheduler, "node").newLoop("data");
    private int ends;
    private final QuotaPause pause = new QuotaPause(loop, () -> ends++);

    @ParameterizedTest
    @CsvSource({"100, 1000", "900, 1400"})
    void ofTwoPausesTheLaterEndCountsOnce(long secondMs, long endMs) {
        loop.execute(() -> pause.pause(1_000));
        loop.schedule(500, () -> pause.pause(secondMs));
        scheduler.runFor(endMs - 10);
        assertTrue(pause.isActive());
        assertEquals(10, pause.remainingMs(), 2);

        scheduler.runFor(20);
        assertFalse(pause.isActive());
        scheduler.run();
        assertEquals(1, ends);
    }

    @Test
    void aCancelledPauseDoesNotResumeItsConnection() {
        loop.execute(() -> pause.pause(1_000));
        loop.schedule(500, pause::cancel);
        scheduler.run();
        assertFalse(pause.isActive());
        assertEquals(0, ends);
    }
}
