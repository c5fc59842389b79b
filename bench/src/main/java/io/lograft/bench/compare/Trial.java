package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.cli.load.LoadFigures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** One contestant in one cell: its warm-up and its rounds. A round whose records are not acknowledged is voided and repeated. */
@NullMarked
final class Trial {
    private static final long LEAD_IN_MS = 1_500;
    private static final long WINDOW_MS = 5_000;

    /** A warm-up moves to a new topic after this long, which bounds the disk space. */
    static final long TOPIC_MS = 30_000;

    private static final int ATTEMPTS = 3;

    private final Contestant contestant;
    private final Cell cell;
    private final Meter meter;
    private final Workloads workloads;
    private final List<Map<Figure, Double>> rounds = new ArrayList<>();
    private final List<String> voided = new ArrayList<>();
    private double perSecond;
    private double warmPerSecond;
    private long warmUpMs;
    private boolean settled;
    private boolean givenUp;

    Trial(Contestant contestant, Cell cell, Clock clock, Meter meter) throws IOException {
        this.contestant = contestant;
        this.cell = cell;
        this.meter = meter;
        this.workloads = new Workloads(contestant, cell, clock);
        this.perSecond = cell.perSecond();
    }

    Contestant contestant() {
        return contestant;
    }

    /** Whether a step was voided three times in a row; the trial takes no further steps then. */
    boolean hasGivenUp() {
        return givenUp;
    }

    /** The rate in the last window of the warm-up. */
    double warmPerSecond() {
        return warmPerSecond;
    }

    /** Sets the rate, for a cell in which it depends on the other contestants. */
    void pace(double recordsPerSecond) {
        perSecond = recordsPerSecond;
    }

    void warmUp(WarmUp warmUp, long roundMs) throws IOException, InterruptedException {
        long windowMs = Math.min(WINDOW_MS, roundMs);
        while (!givenUp && !warmUp.isOver()) {
            attempt("warm-up", cell.warmUpPerSecond(perSecond), workload -> {
                for (long ms = 0; ms < TOPIC_MS && !warmUp.isOver(); ms += windowMs) {
                    double cpuBefore = meter.nodeCpuSeconds();
                    LoadFigures window = workload.run(windowMs);
                    warmPerSecond = window.recordsPerSecond();
                    warmUp.add(windowMs, warmPerSecond, (meter.nodeCpuSeconds() - cpuBefore) / window.gib());
                }
            });
        }
        warmUpMs += warmUp.elapsedMs();
        settled = warmUp.isSettled();
    }

    void round(long ms) throws IOException, InterruptedException {
        attempt("round " + (rounds.size() + 1), perSecond, workload -> rounds.add(meter.measure(workload, cell, ms)));
    }

    private interface Step {
        void take(Workload workload) throws IOException, InterruptedException;
    }

    private void attempt(String name, double rate, Step step) throws IOException, InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS && !givenUp; attempt++) {
            try {
                Workload workload = workloads.open(rate);
                workload.run(LEAD_IN_MS);
                step.take(workload);
                workloads.release();
                return;
            } catch (UnacknowledgedException missing) {
                voided.add(name + ": " + missing.getMessage());
                workloads.release();
            }
        }
        givenUp = true;
    }

    /** Deletes the trial's topics, and returns its result. */
    Summary end() throws IOException, InterruptedException {
        workloads.end();
        return new Summary(
                cell.toString(), contestant.name(), rounds, TimeUnit.MILLISECONDS.toSeconds(warmUpMs), settled, voided);
    }
}
