package io.lograft.torture.release;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a step's command showed. A scenario, simulation or test passes only on a report that says so, never on its exit status alone.
 *
 * @param notes the violations, or the reason why the step did not run
 */
record Outcome(Status status, List<String> notes, Map<String, Long> measurements) {
    enum Status {
        PASSED,
        FAILED,
        NOT_RUN;

        String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    private static final String VIOLATIONS = "violations";
    private static final String ROUNDS = "rounds";
    private static final String RECORDS = "records acknowledged";
    private static final String GAP_P50 = "gap p50, ms";
    private static final String GAP_WORST = "worst gap, ms";
    private static final String FULL_ISR = "slowest full ISR, ms";

    /** The exit status of {@code torture/run} on a machine that lacks what the scenario needs. */
    private static final int UNSUPPORTED = 3;

    private static final int NOTE_CHARS_MAX = 200;

    private static final Pattern TEST_CLASS =
            Pattern.compile("Tests run: (\\d+), Failures: \\d+, Errors: \\d+, Skipped: (\\d+), Time elapsed");

    static Outcome of(Status status, String... notes) {
        return new Outcome(status, List.of(notes), Map.of());
    }

    static Outcome read(Step step, int exit, String stdout, String stderr) {
        if (step.kind() == Step.Kind.MAVEN_TEST) {
            return ofMaven(exit, stdout);
        }
        if (step.kind() == Step.Kind.SCRIPT) {
            return exit == 0 ? unlessSkipped(stdout) : of(Status.FAILED, "exit status " + exit);
        }
        if (step.runsScenario() && exit == UNSUPPORTED) {
            return of(Status.NOT_RUN, stderr.strip().lines().reduce("", (earlier, later) -> later));
        }
        Outcome noReport = of(Status.FAILED, "exit status " + exit + " without a valid report");
        if (exit > 1) {
            return noReport;
        }
        JsonObject report;
        try {
            report = JsonParser.parseString(stdout).getAsJsonObject();
        } catch (JsonParseException | IllegalStateException notAReport) {
            return noReport;
        }
        return step.runsScenario()
                ? ofScenario(step, report.getAsJsonArray("scenarios").get(0).getAsJsonObject())
                : ofSimulation(report);
    }

    private static Outcome ofScenario(Step step, JsonObject report) {
        Map<String, Long> measurements = new LinkedHashMap<>();
        if (report.has("history")) {
            JsonObject history = report.getAsJsonObject("history");
            Map<String, Long> anomalies = new LinkedHashMap<>();
            addNumbers(history.getAsJsonObject("anomalies"), anomalies);
            measurements.put(RECORDS, history.get("acknowledged").getAsLong());
            measurements.put(
                    "records lost", anomalies.getOrDefault("lost-write", 0L) + anomalies.getOrDefault("unseen", 0L));
        }
        List<JsonElement> table = report.getAsJsonArray("table").asList();
        JsonObject all = table.get(table.size() - 1).getAsJsonObject();
        if (all.get("rounds").getAsLong() > 0) {
            measurements.put(ROUNDS, all.get("rounds").getAsLong());
            measurements.put(GAP_P50, all.get("gapP50Ms").getAsLong());
            measurements.put(GAP_WORST, all.get("gapWorstMs").getAsLong());
            measurements.put(FULL_ISR, all.get("fullIsrWorstMs").getAsLong());
        }
        addNumbers(report.getAsJsonObject("figures"), measurements);
        List<String> violations = new ArrayList<>();
        report.getAsJsonArray("violations").forEach(violation -> violations.add(shortened(violation.getAsString())));
        measurements.put(VIOLATIONS, (long) violations.size());
        boolean passed = step.kind() == Step.Kind.REFERENCE ? measurements.containsKey(ROUNDS) : violations.isEmpty();
        return new Outcome(passed ? Status.PASSED : Status.FAILED, violations, measurements);
    }

    /** A violation may quote a node's log; the step's output keeps all of it. */
    private static String shortened(String note) {
        return note.length() <= NOTE_CHARS_MAX ? note : note.substring(0, NOTE_CHARS_MAX) + "…";
    }

    private static Outcome ofSimulation(JsonObject report) {
        Map<String, Long> measurements = new LinkedHashMap<>();
        for (String name : List.of("seeds", "countingSeeds", "events")) {
            measurements.put(name, report.get(name).getAsLong());
        }
        addNumbers(report.getAsJsonObject("coverage"), measurements);
        List<String> violations = violations(report);
        measurements.put(VIOLATIONS, (long) violations.size());
        return new Outcome(violations.isEmpty() ? Status.PASSED : Status.FAILED, violations, measurements);
    }

    private static Outcome ofMaven(int exit, String output) {
        if (exit != 0) {
            return of(Status.FAILED, "Maven exited with status " + exit);
        }
        Matcher tests = TEST_CLASS.matcher(output);
        if (!tests.find() || tests.group(1).equals("0")) {
            return of(Status.FAILED, "Maven ran no test");
        }
        return unlessSkipped(output);
    }

    /** Maven succeeds although it skips the tests whose programs are missing. */
    private static Outcome unlessSkipped(String output) {
        return TEST_CLASS
                .matcher(output)
                .results()
                .filter(tests -> !tests.group(2).equals("0"))
                .findFirst()
                .map(tests -> of(Status.NOT_RUN, tests.group(2) + " of " + tests.group(1) + " tests were skipped"))
                .orElse(of(Status.PASSED));
    }

    private static List<String> violations(JsonObject simulation) {
        return simulation.getAsJsonArray("violations").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .map(violation -> "seed " + violation.get("seed").getAsLong() + ": "
                        + violation.get("invariant").getAsString())
                .toList();
    }

    private static void addNumbers(JsonObject source, Map<String, Long> measurements) {
        source.asMap().forEach((name, value) -> {
            if (value.isJsonPrimitive()) {
                measurements.put(name, value.getAsLong());
            }
        });
    }
}
