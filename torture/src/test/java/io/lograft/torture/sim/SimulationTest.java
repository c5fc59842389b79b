package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A few seeds in every build; more with {@code torture/sim}. */
class SimulationTest {
    private static final long FIRST_SEED = Long.getLong("lograft.sim.first", 2);
    private static final int SEEDS = Integer.getInteger("lograft.sim.whole.seeds", 7);

    @Test
    void whateverHappensTheInvariantsHold() {
        Coverage total = Coverage.NONE;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            Simulation.Outcome outcome = Simulation.run(seed, Simulation.plan(seed), null);
            assertNull(outcome.violation(), () -> outcome.violation().text());
            total = total.plus(outcome.coverage());
        }
        System.out.printf("%d seeds: %s%n", SEEDS, total);
        assertTrue(total.counts(), total::toString);
        assertTrue(total.leaderChanges() > 10 && total.deduplicatedRetries() > 0, total::toString);
    }

    /**
     * Seeds that once showed something: 31 a reader that was told of a cut that had not been (LeaderReadsTest), 142 a move that
     * was cancelled for replicas that lacked what was committed (AlterPartitionReassignmentsTest), 945 a client that took a
     * deleted topic for alive (ClusterViewTest), 1441 a replica that was gone and came back as a whole one (RecoveryTest), 1458 a
     * follower that nobody answered (ParkedOffersTest), 2222 a file name that was never synced (RecoveryTest), 4735 a late
     * request that deleted a topic made anew (TopicOperationsTest), the others mistakes of the simulation. What a seed does
     * changes with everything that shifts its events.
     */
    @ParameterizedTest
    @ValueSource(longs = {11, 17, 31, 142, 209, 214, 679, 945, 1441, 1458, 2048, 2222, 4735})
    void seedsThatOnceFailedAreClean(long seed) {
        Simulation.Violation violation =
                Simulation.run(seed, Simulation.plan(seed), null).violation();
        assertNull(violation, () -> violation.text());
    }

    @Test
    void transactionsKeepTheirInvariantsAndRepeatExactly() {
        assertEquals(0, SimMain.run("--transactions", "--seeds", "1..8", "--twice", "--no-shrink"));
    }

    @Test
    void aSeedRunTwiceGivesTheSameEvents() {
        List<Fault> some = Simulation.plan(7).subList(0, 10);
        assertEquals(
                Simulation.run(7, some, null).digest(),
                Simulation.run(7, some, null).digest());
    }

    @Test
    void aFailureThatNeedsNoFaultCanBeRepeated() {
        List<Fault> plan = Simulation.plan(7);
        assertEquals("", SimMain.choosing(plan, plan));
        assertEquals(" --faults 2,5", SimMain.choosing(List.of(plan.get(1), plan.get(4)), plan));
        assertEquals(" --no-faults", SimMain.choosing(List.of(), plan));
        assertEquals(0, SimMain.run("--seeds", "7", "--no-faults"));
    }

    /** Order that a process draws by lot, as that of {@code Set.of}, must not matter. */
    @Test
    void aSeedGivesTheSameEventsInAnotherProcess() throws Exception {
        assertEquals(digestInProcess(), digestInProcess());
    }

    private static String digestInProcess() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        SimMain.class.getName(),
                        "--seeds",
                        "7",
                        "--faults",
                        "1,2,3,4,5,6,7,8",
                        "--output",
                        "json")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String report = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), report);
        return report.lines()
                .filter(line -> line.contains("\"digest\""))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aRangeOfSeedsIsReadAsItIsWritten() {
        assertEquals(new SeedRange(3, 9), SeedRange.parse("3..9"));
        assertEquals(new SeedRange(5, 5), SeedRange.parse("5"));
        assertNull(SeedRange.parse("9..3"));
        assertNull(SeedRange.parse("-1..3"));
        assertNull(SeedRange.parse("a"));
    }
}
