package io.lograft.torture.release;

import static io.lograft.torture.release.Examples.outcomeOf;
import static io.lograft.torture.release.Examples.scenario;
import static io.lograft.torture.release.Examples.withGap;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.torture.release.Outcome.Status;
import io.lograft.torture.scenario.harness.Report;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OutcomeTest {
    @Test
    void aMissedTimeLimitIsNeitherAPassNorAFailure() throws IOException {
        assertEquals(Status.PASSED, outcomeOf(withGap(1_000)).status());
        assertEquals(Status.MISSED, outcomeOf(withGap(1_001)).status());
    }

    @Test
    void aViolationOrAForbiddenEventFails() throws IOException {
        Report violated = withGap(1_001);
        violated.violated("lost-write");
        assertEquals(Status.FAILED, outcomeOf(violated).status());
        Report fenced = withGap(10);
        fenced.limit("brokers fenced", 1, 0);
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
    void aCanaryPassesOnlyIfItsOwnSeedFindsIt() {
        Step step = new Step(Section.CANARIES, "c", "", 1, Step.Kind.CANARY_SEED, List.of("--seeds", "2..202"));
        String found = "{\"violations\": [{\"seed\": %d, \"invariant\": \"Progress\"}]}";
        assertEquals(Outcome.of(Status.PASSED, "seed 2: Progress"), Outcome.read(step, 1, found.formatted(2), ""));
        assertEquals(
                Outcome.of(Status.FAILED, "seed 2 no longer finds it; update its file to seed 21: Progress"),
                Outcome.read(step, 1, found.formatted(21), ""));
        assertEquals(
                Status.FAILED, Outcome.read(step, 0, "{\"violations\": []}", "").status());
        assertEquals(
                Status.FAILED, Outcome.read(step, 3, "", "does not compile").status());
    }

    @Test
    void aScriptIsJudgedByItsExitStatus() {
        Step step = new Step(Section.LONG_TESTS, "s", "", 1, Step.Kind.SCRIPT, List.of("./script"));
        assertEquals(Status.PASSED, Outcome.read(step, 0, "", "").status());
        assertEquals(Status.FAILED, Outcome.read(step, 1, "passed", "").status());
    }

    @Test
    void aMavenTestPassesOnlyIfItRan() {
        Step step = new Step(Section.LONG_TESTS, "t", "", 1, Step.Kind.MAVEN_TEST, List.of("./mvnw"));
        String ran = "[INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: %d, Time elapsed: 9 s -- in SomeIT";
        assertEquals(Status.PASSED, Outcome.read(step, 0, ran.formatted(0), "").status());
        assertEquals(Status.NOT_RUN, Outcome.read(step, 0, ran.formatted(1), "").status());
        assertEquals(Status.FAILED, Outcome.read(step, 1, ran.formatted(0), "").status());
        assertEquals(Status.FAILED, Outcome.read(step, 0, "BUILD SUCCESS", "").status());
    }
}
