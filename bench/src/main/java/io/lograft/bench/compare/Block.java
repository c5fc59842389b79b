package io.lograft.bench.compare;

import io.lograft.base.Clock;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The warm-up and the pairs of two sides on one set of clusters. A step with unacknowledged records is voided and repeated. */
@NullMarked
final class Block {
    private static final int ATTEMPTS = 3;

    private final int index;
    private final Cell cell;
    private final Schedule schedule;
    private final List<Trial> trials;
    private final Clock clock;
    private final Consumer<String> notes;

    /** The index counts from 0. The trials are the subject's and the peer's. */
    Block(int index, Cell cell, Schedule schedule, List<Trial> trials, Clock clock, Consumer<String> notes) {
        this.index = index;
        this.cell = cell;
        this.schedule = schedule;
        this.trials = trials;
        this.clock = clock;
        this.notes = notes;
    }

    void warmUp() throws IOException, InterruptedException {
        for (int turn = 0; turn < schedule.warmUpTurns(); turn++) {
            for (Trial trial : Schedule.order(trials, index, turn)) {
                long endMs = clock.monotonicMs() + schedule.sliceMs();
                attempt("a turn of the warm-up", () -> trial.warmUp(schedule.warmUpLoadMs()));
                TimeUnit.MILLISECONDS.sleep(endMs - clock.monotonicMs());
            }
        }
        double perSecond = cell.load() == Cell.Load.HALF
                ? trials.stream().mapToDouble(Trial::warmPerSecond).min().orElseThrow() / 2
                : cell.perSecond();
        for (Trial trial : trials) {
            trial.endWarmUp(perSecond);
        }
    }

    /** Measures pairs for as long as the schedule allows a block that began to start its clusters at this time. */
    void measure(long startMs) throws IOException, InterruptedException {
        long firstMs = clock.monotonicMs();
        int pairs = 0;
        while (schedule.continues(pairs, clock.monotonicMs() - startMs, clock.monotonicMs() - firstMs)) {
            List<Trial> order = Schedule.order(trials, index, pairs++);
            attempt("pair " + pairs, () -> measurePair(order.get(0), order.get(1)));
        }
        notes.accept(pairs + " pairs of " + schedule.sliceMs() / 1_000 + " s"
                + (pairs < schedule.pairs() ? ", because " + schedule.pairs() + " would exceed the time limit" : ""));
    }

    private void measurePair(Trial first, Trial second) throws IOException, InterruptedException {
        Slice slice = first.measure(schedule.sliceMs());
        second.keep(second.measure(schedule.sliceMs()));
        first.keep(slice);
    }

    private interface Step {
        void take() throws IOException, InterruptedException;
    }

    private void attempt(String name, Step step) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                step.take();
                return;
            } catch (UnacknowledgedException missing) {
                notes.accept("voided " + name + ": " + missing.getMessage());
                if (attempt == ATTEMPTS) {
                    throw missing;
                }
                for (Trial trial : trials) {
                    trial.release();
                }
            }
        }
    }
}
