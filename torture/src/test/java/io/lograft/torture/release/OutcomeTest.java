package io.lograft.torture.release;

import static io.lograft.torture.release.Examples.outcomeOf;
import static io.lograft.torture.release.Examples.scenario;
import static io.lograft.torture.release.Examples.withGap;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.torture.history.Checker;
import io.lograft.torture.history.SendEvent;
import io.lograft.torture.release.Outcome.Status;
import io.lograft.torture.scenario.harness.Report;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OutcomeTest {
    @Test
    void aSlowRecoveryPasses() throws IOException {
        assertEquals(Status.PASSED, outcomeOf(withGap(60_000)).status());
    }

    @Test
    void aViolationOrAForbiddenEventFails() throws IOException {
        Report violated = withGap(1_001);
        violated.violated("lost-write");
        assertEquals(Status.FAILED, outcomeOf(violated).status());
        Report fenced = withGap(10);
        fenced.atMost("brokers fenced", 1, 0);
        assertEquals(Status.FAILED, outcomeOf(fenced).status());
    }

    @Test
    void withoutAReportNothingPasses() {
        for (String output : List.of("", "Exception in thread main", "{\"scenarios\": [")) {
            assertEquals(
                    Status.FAILED,
                    Outcome.read(scenario("kills"), 0, output, "").status(),
                    output);
        }
        assertEquals(
                Outcome.of(Status.NOT_RUN, "needs root"),
                Outcome.read(scenario("kills"), 3, "", "began\nneeds root\n"));
    }

    @Test
    void kafkasAnomaliesAreMeasuredButARunWithoutRoundsFails() throws IOException {
        Step step = new Step("reference", "k", 1, List.of("torture/run", "power-cut-all", "--broker", "kafka"));
        Checker checker = new Checker();
        checker.accept(new SendEvent(1, 1, io.lograft.torture.history.Outcome.INVOKE, 0, 5, -1));
        checker.accept(new SendEvent(2, 1, io.lograft.torture.history.Outcome.OK, 0, 5, 0));
        Report lossy = withGap(10);
        lossy.verdict(checker.verdict());

        assertEquals(Status.PASSED, outcomeOf(step, lossy).status());
        assertEquals(1, outcomeOf(step, lossy).measurements().get("records lost"));
        assertEquals(Status.FAILED, outcomeOf(step, new Report("kills")).status());
    }

    @Test
    void aScriptIsJudgedByItsExitStatus() {
        Step step = new Step("canaries", "s", 1, List.of("torture/sim", "--find-canaries"));
        assertEquals(Status.PASSED, Outcome.read(step, 0, "", "").status());
        assertEquals(Status.FAILED, Outcome.read(step, 1, "passed", "").status());
    }

    @Test
    void aSuiteWithASkippedTestHasNotRun() {
        Step step = new Step("suites", "s", 1, List.of(".ci/run", "--suite", "s"));
        String ran = "[INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: %d, Time elapsed: 9 s -- in SomeIT\n";

        assertEquals(Status.PASSED, Outcome.read(step, 0, ran.formatted(0), "").status());
        assertEquals(
                Status.NOT_RUN,
                Outcome.read(step, 0, ran.formatted(0) + ran.formatted(1), "").status());
    }

    @Test
    void aMavenTestPassesOnlyIfItRan() {
        Step step = new Step("canaries", "t", 1, List.of("torture/maven-test"));
        String ran = "[INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: %d, Time elapsed: 9 s -- in SomeIT";
        assertEquals(Status.PASSED, Outcome.read(step, 0, ran.formatted(0), "").status());
        assertEquals(Status.NOT_RUN, Outcome.read(step, 0, ran.formatted(1), "").status());
        assertEquals(Status.FAILED, Outcome.read(step, 1, ran.formatted(0), "").status());
        assertEquals(Status.FAILED, Outcome.read(step, 0, "BUILD SUCCESS", "").status());
    }
}
