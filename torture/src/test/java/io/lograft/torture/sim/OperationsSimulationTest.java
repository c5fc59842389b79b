package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

/** A few seeds of {@code torture/sim --operations}. */
final class OperationsSimulationTest {
    /** Seed 5 has Kafka clients, and seed 6 has {@code flush=async}. */
    @Test
    void shutdownsRightsQuotasAndSchemasKeepTheirInvariants() {
        assertEquals(0, SimMain.run("--operations", "--seeds", "5..6", "--no-shrink"));
    }

    @Test
    void otherWorkloadsPlanNoGracefulShutdown() {
        assertFalse(Simulation.PLAIN.plan(1).stream().anyMatch(fault -> fault.kind() == Fault.Kind.SHUT_DOWN));
    }

    @Test
    void twoWorkloadsAreAUsageError() {
        assertEquals(2, SimMain.run("--operations", "--links"));
        assertEquals(2, SimMain.run("--operations", "--canary", "tier-keeps-orphans"));
    }
}
