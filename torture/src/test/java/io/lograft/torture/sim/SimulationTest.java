package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A few seeds in every build; more with {@code torture/sim}. */
@Tag("integration")
class SimulationTest {
    private static final long FIRST_SEED = Long.getLong("lograft.sim.first", 2);
    private static final int SEEDS = Integer.getInteger("lograft.sim.whole.seeds", 7);
    private static final long MERGING_SEED = 9;

    @Test
    void whateverHappensTheInvariantsHold() {
        Coverage total = Coverage.NONE;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            Simulation.Outcome outcome = Simulation.PLAIN.run(seed, Simulation.PLAIN.plan(seed), null);
            assertNull(outcome.violation(), () -> outcome.violation().text());
            total = total.plus(outcome.coverage());
        }
        System.out.printf("%d seeds: %s%n", SEEDS, total);
        assertTrue(total.counts(), total::toString);
        assertTrue(total.leaderChanges() > 10 && total.deduplicatedRetries() > 0, total::toString);
    }

    @Test
    void theMergedBatchesOfWritersKeepTheInvariants() {
        assertMergesAndHolds(Simulation.PLAIN);
    }

    @Test
    void theMergedBatchesOfTransactionsKeepTheInvariants() {
        assertMergesAndHolds(Simulation.TRANSACTIONS);
    }

    private static void assertMergesAndHolds(Simulation simulation) {
        Simulation.Outcome outcome = simulation.run(MERGING_SEED, simulation.plan(MERGING_SEED), null);

        assertNull(outcome.violation(), () -> outcome.violation().text());
        assertTrue(outcome.coverage().mergedBatches() > 0, outcome.coverage()::toString);
    }

    @Test
    void aJournalStartsWhileAFollowerCatchesUpAfterAFullDisk() {
        assertEquals(0, SimMain.run("--seeds", "961", "--no-shrink"));
    }

    @Test
    void transactionsKeepTheirInvariantsAndRepeatExactly() {
        assertEquals(0, SimMain.run("--transactions", "--seeds", "1..8", "--twice", "--no-shrink"));
    }

    @Test
    void linkedClustersKeepTheirInvariantsAndRepeatExactly() {
        assertEquals(0, SimMain.run("--links", "--seeds", "1..6", "--twice", "--no-shrink"));
    }

    @Test
    void aLinkStopsAtARecreatedAndCompactedTopicWithoutAnId() {
        assertEquals(0, SimMain.run("--links", "--seeds", "308", "--no-shrink"));
    }

    @Test
    void aFailbackContinuesALocalTransactionUnderItsOwnProducerId() {
        assertEquals(0, SimMain.run("--links", "--seeds", "661", "--no-shrink"));
    }

    @Test
    void tieredStorageKeepsItsInvariantsAndRepeatsExactly() {
        assertEquals(0, SimMain.run("--tiered", "--seeds", "1..6", "--twice", "--no-shrink"));
    }

    @Test
    void gracefulShutdownsRepeatExactly() {
        assertEquals(0, SimMain.run("--operations", "--seeds", "2", "--twice", "--no-shrink"));
    }

    @Test
    void aRangeOfSeedsIsReadAsItIsWritten() {
        assertEquals(new SeedRange(3, 9), SeedRange.parse("3..9"));
        assertEquals(new SeedRange(5, 5), SeedRange.parse("5"));
        assertNull(SeedRange.parse("9..3"));
        assertNull(SeedRange.parse("-1..3"));
        assertNull(SeedRange.parse("a"));
    }

    @Test
    void queuesKeepTheirInvariantsAndRepeatExactly() {
        assertEquals(0, SimMain.run("--queues", "--seeds", "1..6", "--twice", "--no-shrink"));
    }
}
