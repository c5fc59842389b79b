package io.lograft.torture.release;

import io.lograft.torture.release.Outcome.Status;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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

    /**
     * Returns the exit status for the steps, including those that had passed already. The first runner takes the steps from
     * the start of the list. A second one works beside it from the end, where the suites are, so each tree builds only what
     * its own steps need.
     */
    int run(List<Step> steps, List<Runner> runners, Listener listener) throws IOException, InterruptedException {
        String commit = tree.commit();
        tree.requireCleanAt(commit);
        steps.stream().filter(step -> !isDue(step)).forEach(this::print);
        Deque<Step> due =
                new ConcurrentLinkedDeque<>(steps.stream().filter(this::isDue).toList());
        List<Callable<Void>> lanes = new ArrayList<>();
        for (Runner runner : runners) {
            Supplier<@Nullable Step> next = lanes.isEmpty() ? due::pollFirst : due::pollLast;
            lanes.add(() -> {
                try {
                    for (Step step = next.get(); step != null; step = next.get()) {
                        run(step, runner, listener, commit);
                    }
                    return null;
                } finally {
                    due.clear();
                }
            });
        }
        runAll(lanes);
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

    private static void runAll(List<Callable<Void>> lanes) throws IOException, InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(lanes.size());
        try {
            for (Future<Void> lane : threads.invokeAll(lanes)) {
                lane.get();
            }
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException refused) {
                throw refused;
            }
            if (failed.getCause() instanceof InterruptedException interrupted) {
                throw interrupted;
            }
            throw new IllegalStateException(failed);
        } finally {
            threads.shutdown();
        }
    }

    private void run(Step step, Runner runner, Listener listener, String commit)
            throws IOException, InterruptedException {
        out.println(step.name() + ": running " + step.commandLine());
        long beganNs = System.nanoTime();
        Outcome outcome = runner.run(step);
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNs);
        synchronized (progress) {
            // The launchers rebuild changed sources, so an edit during the run would be tested instead.
            tree.requireCleanAt(commit);
            listener.onOutcome(step, outcome);
            progress.save(step, progress.of(step).followedBy(outcome, commit, seconds));
            print(step);
        }
    }

    private void print(Step step) {
        out.println(step.name() + ": " + progress.of(step).summary());
        progress.of(step).notes().forEach(note -> out.println("  " + note));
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
