package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A seed and its faults determine the whole run. */
@Tag("integration")
@Tag("long")
class ReplayTest {
    @Test
    void aSeedRunTwiceGivesTheSameEvents() {
        List<Fault> some = Simulation.PLAIN.plan(7).subList(0, 10);
        assertEquals(
                Simulation.PLAIN.run(7, some, null).digest(),
                Simulation.PLAIN.run(7, some, null).digest());
    }

    @Test
    void aFailureThatNeedsNoFaultCanBeRepeated() {
        List<Fault> plan = Simulation.PLAIN.plan(7);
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
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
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
}
