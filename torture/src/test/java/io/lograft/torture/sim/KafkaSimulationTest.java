package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** A few seeds of {@code torture/sim --kafka}. */
final class KafkaSimulationTest {
    @Test
    void pipelinedProducesAndFetchSessionsKeepTheirInvariants() {
        Simulation.Outcome outcome = Simulation.KAFKA.run(1, Simulation.KAFKA.plan(1), null);

        assertNull(outcome.violation(), () -> outcome.violation().text());
        Coverage coverage = outcome.coverage();
        assertTrue(coverage.readRecords() > 0 && coverage.deduplicatedRetries() > 0, coverage::toString);
    }

    @Test
    void transactionsOfVersionOneKeepTheirInvariantsAndRepeatExactly() {
        assertEquals(0, SimMain.run("--kafka", "--transactions", "--seeds", "7", "--twice", "--no-shrink"));
    }

    @Test
    void aFetchMayWaitWhileTheHighWatermarkIsInsideACompactedGap() {
        assertEquals(0, SimMain.run("--kafka", "--transactions", "--seeds", "350", "--no-shrink"));
    }
}
