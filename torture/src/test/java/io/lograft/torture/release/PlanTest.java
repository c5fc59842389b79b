package io.lograft.torture.release;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.torture.TortureMain;
import io.lograft.torture.scenario.Scenarios;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class PlanTest {
    private static final Path ROOT = Path.of("..");

    private final List<Step> gate;
    private final List<Step> reports;

    PlanTest() throws IOException, InterruptedException {
        Plan plan = new Plan(ROOT, () -> List.of("a", "b"));
        gate = plan.steps("gate");
        reports = plan.steps("reports");
    }

    @Test
    void theGateIsPlannedToFitIntoThreeHours() {
        int lanes = 2;
        Duration planned =
                Duration.ofSeconds(gate.stream().mapToLong(Step::seconds).sum() / lanes);
        assertTrue(planned.compareTo(Duration.ofHours(3)) <= 0, planned::toString);
    }

    @Test
    void everyScenarioIsInAPlanAndEveryRowInTheGate() {
        assertEquals(Set.copyOf(Scenarios.ALL), scenarios(Stream.concat(gate.stream(), reports.stream())));
        Set<Scenario> gated = scenarios(gate.stream());
        Scenarios.ALL.forEach(
                scenario -> assertTrue(scenario.row().isEmpty() || gated.contains(scenario), scenario.name()));
    }

    @Test
    void theClientsAlternateInTheMatrix() {
        List<Step> rows = gate.stream()
                .filter(step -> step.runsScenario()
                        && scenario(step) instanceof BenchScenario
                        && scenario(step).row().isPresent())
                .toList();
        for (int i = 1; i < rows.size(); i++) {
            assertNotEquals(
                    usesKafkasClient(rows.get(i - 1)),
                    usesKafkasClient(rows.get(i)),
                    rows.get(i).name());
        }
    }

    @Test
    void theGateRunsEverySuiteAndUpgradesFromEveryRelease() throws IOException {
        List<String> commands = gate.stream().map(Step::commandLine).toList();
        assertTrue(commands.containsAll(List.of(".ci/run --suite a", ".ci/run --suite b")));
        for (String release : Files.readAllLines(ROOT.resolve(".ci/releases"))) {
            assertTrue(commands.contains("torture/run rolling-upgrade --old " + release), release);
        }
    }

    @Test
    void aGateWithoutSuitesIsRefused() {
        assertThrows(IOException.class, () -> new Plan(ROOT, List::of).steps("gate"));
    }

    @Test
    void kafkaIsMeasuredInEveryScenarioThatSupportsIt() {
        assertEquals(
                Scenarios.ALL.stream().filter(Scenario::breaksAnyBroker).collect(toSet()),
                scenarios(reports.stream().filter(step -> step.kind() == Step.Kind.REFERENCE)));
    }

    @Test
    void stepsAreDistinctAndTheirOptionsExist() {
        for (List<Step> plan : List.of(gate, reports)) {
            assertEquals(plan.size(), plan.stream().map(Step::name).distinct().count());
            assertEquals(
                    plan.size(), plan.stream().map(Step::command).distinct().count());
            plan.stream()
                    .filter(Step::runsScenario)
                    .forEach(step -> new CommandLine(new TortureMain())
                            .parseArgs(step.command().stream().skip(1).toArray(String[]::new)));
        }
    }

    @Test
    void quotesKeepAnArgumentTogether() {
        assertTrue(reports.stream()
                .anyMatch(step -> step.command().contains("-Dtest.jvm.tuning=-XX:+UseParallelGC -Xmx8g")));
    }

    private static boolean usesKafkasClient(Step step) {
        return step.commandLine().contains("--client kafka");
    }

    private static Set<Scenario> scenarios(Stream<Step> steps) {
        return steps.filter(Step::runsScenario).map(PlanTest::scenario).collect(toSet());
    }

    private static Scenario scenario(Step step) {
        return Scenarios.find(step.command().get(1)).get(0);
    }
}
