package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.bench.results.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Runs cells, the contestants in a rotating order, so that a change in the machine's speed affects all of them. */
@NullMarked
final class Comparison {
    private static final long FIO_MS_MIN = 1_000;

    /** Each variant of fio runs for this fraction of a round. */
    private static final int FIO_DIVISOR = 10;

    private final List<Contestant> contestants;
    private final Pace pace;
    private final Path directory;
    private final Clock clock;
    private final Consumer<String> progress;
    private final Map<String, Long> warmedUpMs = new HashMap<>();

    Comparison(List<Contestant> contestants, Pace pace, Path directory, Clock clock, Consumer<String> progress) {
        this.contestants = contestants;
        this.pace = pace;
        this.directory = directory;
        this.clock = clock;
        this.progress = progress;
    }

    /** Returns the summaries of the contestants that take part in the cell, followed by those of the disk. */
    List<Summary> run(Cell cell) throws IOException, InterruptedException {
        List<Trial> trials = new ArrayList<>();
        for (Contestant contestant : contestants) {
            if (cell.load() != Cell.Load.PUBLISH || contestant.gateway().isPresent()) {
                trials.add(new Trial(contestant, cell, clock, new Meter(contestant, nodesBeside(contestant), clock)));
            }
        }
        warmUp(cell, trials);
        if (cell.load() == Cell.Load.HALF) {
            halve(trials);
            warmUp(cell, trials);
        }
        DiskLimit disk = new DiskLimit(directory);
        for (int i = 1; i <= pace.rounds(); i++) {
            List<Trial> order = new ArrayList<>(trials);
            Collections.rotate(order, 1 - i);
            for (Trial trial : order) {
                progress.accept(cell + ": round " + i + " of " + pace.rounds() + ", "
                        + trial.contestant().name());
                trial.round(pace.roundMs());
            }
            if (cell.hasDiskLimit()) {
                progress.accept(cell + ": fio");
                disk.measure(Math.max(FIO_MS_MIN, pace.roundMs() / FIO_DIVISOR));
            }
        }
        List<Summary> summaries = new ArrayList<>();
        for (Trial trial : trials) {
            summaries.add(trial.end());
        }
        summaries.addAll(disk.summaries(cell));
        return summaries;
    }

    private void warmUp(Cell cell, List<Trial> trials) throws IOException, InterruptedException {
        for (Trial trial : trials) {
            String name = trial.contestant().name();
            progress.accept(cell + ": " + name + " warms up");
            WarmUp warmUp = new WarmUp(
                    Math.max(0, minimumMs(trial.contestant()) - warmedUpMs.getOrDefault(name, 0L)), pace.extensionMs());
            trial.warmUp(warmUp, pace.roundMs());
            warmedUpMs.merge(name, warmUp.elapsedMs(), Long::sum);
        }
    }

    /** Contestants that share a cluster warm it up for each other, so one with a cluster of its own gets as much as they together. */
    private long minimumMs(Contestant contestant) {
        return pace.warmUpMs()
                * contestants.stream().mapToLong(this::sharers).max().orElseThrow()
                / sharers(contestant);
    }

    private long sharers(Contestant contestant) {
        return contestants.stream()
                .filter(other -> other.directory().equals(contestant.directory()))
                .count();
    }

    private void halve(List<Trial> trials) {
        double most = trials.stream()
                .filter(trial -> !trial.hasGivenUp())
                .mapToDouble(Trial::warmPerSecond)
                .min()
                .orElse(0);
        progress.accept("half of the lowest maximum: " + Value.format(most / 2) + " records/s");
        trials.forEach(trial -> trial.pace(most / 2));
    }

    /** Of other clusters only: two contestants may differ in their topics alone. */
    private List<ProcessHandle> nodesBeside(Contestant contestant) {
        return contestants.stream()
                .flatMap(other -> other.nodes().stream())
                .distinct()
                .filter(node -> !contestant.nodes().contains(node))
                .toList();
    }
}
