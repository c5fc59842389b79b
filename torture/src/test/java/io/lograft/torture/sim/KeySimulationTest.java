package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** A few seeds of {@code torture/sim --keys}. */
final class KeySimulationTest {
    /** Seed 4 has compaction, seed 5 tiered storage, and seed 6 transactions and {@code flush=async}. */
    @Test
    void idsConditionsAndReadsByKeyAgreeWithTheLog() {
        assertEquals(0, SimMain.run("--keys", "--seeds", "4..6", "--no-shrink"));
    }
}
