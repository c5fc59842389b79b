package io.lograft.torture.release;

import io.lograft.torture.release.Outcome.Status;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Runs the steps that have not passed yet, and saves each result as soon as its step ends.
 *
 * @param again whether the steps that have passed run too
 */
record ReleaseCheck(SourceTree tree, Progress progress, boolean again, PrintWriter out) {
    static final int FAILED = 1;
    static final int REFUSED = 2;
    static final int INCOMPLETE = 3;

    interface Runner {
        Outcome run(Step step) throws IOException, InterruptedException;
    }

    interface Listener {
        void onOutcome(Step step, Outcome outcome) throws IOException;
    }

    /** Returns the exit status for the steps, including those that had passed already. */
    int run(List<Step> steps, Runner runner, Listener listener) throws IOException, InterruptedException {
        String commit = tree.commit();
        tree.requireCleanAt(commit);
        for (Step step : steps) {
            if (isDue(step)) {
                out.println(step.name() + ": running " + step.commandLine());
                long beganNs = System.nanoTime();
                Outcome outcome = runner.run(step);
                long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNs);
                // The launchers rebuild changed sources, so an edit during the run would be tested instead.
                tree.requireCleanAt(commit);
                listener.onOutcome(step, outcome);
                progress.save(step, progress.of(step).followedBy(outcome, commit, seconds));
            }
            out.println(step.name() + ": " + progress.of(step).summary());
            progress.of(step).notes().forEach(note -> out.println("  " + note));
        }
        List<Status> statuses =
                steps.stream().map(step -> progress.of(step).status()).toList();
        for (Status status : Status.values()) {
            out.println(status.label() + ": "
                    + statuses.stream().filter(status::equals).count());
        }
        if (statuses.contains(Status.FAILED)) {
            return FAILED;
        }
        return statuses.contains(Status.NOT_RUN) ? INCOMPLETE : 0;
    }

    /** Prints each step with its planned time and its result, and the sums. */
    void list(List<Step> steps) {
        for (String section : steps.stream().map(Step::section).distinct().toList()) {
            List<Step> own = steps.stream()
                    .filter(step -> step.section().equals(section))
                    .toList();
            out.println(section + ": " + total(own));
            own.forEach(step -> out.printf(
                    Locale.ROOT,
                    "  %-36s %5.1f min  %s%n",
                    step.name(),
                    step.seconds() / 60.0,
                    progress.of(step).summary()));
        }
        out.println("total: " + total(steps));
    }

    private boolean isDue(Step step) {
        return again || progress.of(step).status() != Status.PASSED;
    }

    private String total(List<Step> steps) {
        long all = steps.stream().mapToLong(Step::seconds).sum();
        long left = steps.stream().filter(this::isDue).mapToLong(Step::seconds).sum();
        return String.format(
                Locale.ROOT, "%d steps, %.0f min planned, %.0f min left", steps.size(), all / 60.0, left / 60.0);
    }
}
