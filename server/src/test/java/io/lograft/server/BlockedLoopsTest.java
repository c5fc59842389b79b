package io.lograft.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BlockedLoopsTest {
    private final SimScheduler scheduler = new SimScheduler(1);
    private long cpuTime;
    private final BlockedLoops loops =
            new BlockedLoops(List.of(new SimNode(scheduler, "node").newDataLoop("data")), thread -> cpuTime);

    @BeforeEach
    void theLoopRuns() {
        assertFalse(loops.check());
        scheduler.runFor(10);
    }

    @Test
    void aLoopThatUsesNoCpuWhileATaskWaitsIsBlockedUntilItRuns() {
        assertEquals(3, checksUntilBlocked(0));

        scheduler.runFor(10);

        assertFalse(loops.check());
    }

    @Test
    void aBusyLoopGetsHalfAMinute() {
        assertEquals(30_000, checksUntilBlocked(1) * BlockedLoops.CHECK_INTERVAL_MS);
    }

    private int checksUntilBlocked(long cpuPerCheck) {
        int checks = 0;
        while (!loops.check() && checks < 1_000) {
            cpuTime += cpuPerCheck;
            checks++;
        }
        return checks;
    }
}
