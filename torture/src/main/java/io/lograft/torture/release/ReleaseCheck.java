package io.lograft.torture.release;

import io.lograft.torture.release.Outcome.Status;
import io.lograft.torture.scenario.harness.Report.Limit;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the steps that have no result yet, and saves each result as soon as its step ends. */
record ReleaseCheck(SourceTree tree, Results results, Runner runner, Listener listener, PrintWriter out) {
    static final int FAILED = 1;
    static final int REFUSED = 2;
    static final int INCOMPLETE = 3;

    interface Runner {
        Outcome run(Step step) throws IOException, InterruptedException;
    }

    interface Listener {
        void onSaved(List<Result> results) throws IOException;
    }

    /** Which of the steps that have a result run again. */
    enum Repeat {
        /** Those that failed on other product sources. */
        FIXED,
        /** All that ran on other product sources. */
        OUTDATED,
        ALL;

        /** Whether the step runs; one without a result always does. */
        boolean includes(Result result, Sources sources) {
            return this == ALL
                    || result.status() == Status.NOT_RUN
                    || (result.isOutdatedBy(sources.of(result.step()))
                            && (this == OUTDATED || result.status() == Status.FAILED));
        }
    }

    /** Returns the exit status for the selected steps, including those that had a result already. */
    int run(List<Step> selected, Repeat repeat) throws IOException, InterruptedException {
        String commit = tree.commit();
        tree.requireCleanAt(commit);
        Sources sources = tree.sources();
        for (Step step : selected) {
            if (repeat.includes(results.of(step), sources)) {
                out.println(step.name() + ": running " + String.join(" ", step.command()));
                String date = LocalDate.now(ZoneOffset.UTC).toString();
                long beganNs = System.nanoTime();
                Outcome outcome = runner.run(step);
                long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNs);
                // The launchers rebuild changed sources, so an edit during the run would be tested instead.
                tree.requireCleanAt(commit);
                results.save(step, new Result.Origin(commit, sources.of(step), date, machine()), seconds, outcome);
                listener.onSaved(results.all());
            }
            print(results.of(step));
        }
        List<Status> statuses =
                selected.stream().map(step -> results.of(step).status()).toList();
        for (Status status : Status.values()) {
            out.println(status.label() + ": "
                    + statuses.stream().filter(status::equals).count());
        }
        out.println("from other product sources: "
                + selected.stream()
                        .filter(step -> results.of(step).isOutdatedBy(sources.of(step)))
                        .count());
        if (statuses.contains(Status.FAILED)) {
            return FAILED;
        }
        return statuses.contains(Status.NOT_RUN) ? INCOMPLETE : 0;
    }

    private void print(Result result) {
        out.println(result.step().name() + ": " + result.status().label() + ", " + result.seconds() + " s");
        result.outcome().notes().forEach(note -> out.println("  " + note));
        result.outcome().limits().stream().filter(Limit::missed).forEach(limit -> out.println("  missed: " + limit));
    }

    private static String machine() {
        return System.getProperty("os.name") + " " + System.getProperty("os.arch") + ", "
                + Runtime.getRuntime().availableProcessors() + " cores, Java "
                + Runtime.version().feature();
    }
}
