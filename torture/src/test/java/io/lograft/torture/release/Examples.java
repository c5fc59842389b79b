package io.lograft.torture.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.ReportPrinter;
import io.lograft.torture.scenario.harness.Round;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;

/** Steps and reports for the tests. */
final class Examples {
    private Examples() {}

    static Step scenario(String name) {
        return new Step("faults", name, 60, List.of("torture/run", name));
    }

    /** A report of one round. */
    static Report withGap(long gapMs) {
        Report report = new Report("kills");
        report.add(new Round("leader", "node 1", gapMs, 4_000));
        return report;
    }

    /** Reads the report as {@code torture/run} prints it. */
    static Outcome outcomeOf(Report report) throws IOException {
        return outcomeOf(scenario("kills"), report);
    }

    static Outcome outcomeOf(Step step, Report report) throws IOException {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        ReportPrinter.json(List.of(report), new PrintStream(json, true, UTF_8));
        return Outcome.read(step, report.passed() ? 0 : 1, json.toString(UTF_8), "");
    }
}
