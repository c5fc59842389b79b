package io.lograft.bench.tier;

import io.lograft.bench.results.Recording;
import io.lograft.testkit.Commands;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.DoubleConsumer;

/** Measures some kinds of work in turns. The processes are those whose CPU time is shown, by name. */
record Rounds(Recording results, int warmUp, int measured, Map<String, List<ProcessHandle>> processes) {
    /** {@code work} returns its MiB. {@code after} is timed apart, and its CPU time counts. */
    record Side(String name, Callable<Double> work, Callable<?> after) {
        Side(String name, Callable<Double> work) {
            this(name, work, () -> true);
        }
    }

    int count() {
        return warmUp + measured;
    }

    void alternate(String what, Side... sides) throws Exception {
        for (int round = 1; round <= count(); round++) {
            for (int turn = 0; turn < sides.length; turn++) {
                Side side = sides[(round + turn) % sides.length];
                System.out.println(String.format(
                        Locale.ROOT,
                        "%-7s %s, %-9s %s",
                        round <= warmUp ? "warm-up" : "round " + (round - warmUp),
                        what,
                        side.name(),
                        measure(
                                side,
                                round > warmUp
                                        ? rate -> results.add(what + ", " + side.name() + ": MiB/s", rate)
                                        : rate -> {})));
            }
        }
    }

    private String measure(Side side, DoubleConsumer onRate) throws Exception {
        Commands.sync();
        Map<String, Double> before = cpuSeconds();
        long startedNs = System.nanoTime();
        double mib = side.work().call();
        long workedNs = System.nanoTime();
        side.after().call();
        double rate = mib * 1e9 / (workedNs - startedNs);
        onRate.accept(rate);
        StringBuilder line = new StringBuilder(String.format(
                Locale.ROOT,
                "%7.1f MiB/s, and %.1f s afterwards; CPU s/GiB:",
                rate,
                (System.nanoTime() - workedNs) / 1e9));
        cpuSeconds()
                .forEach((name, seconds) -> line.append(String.format(
                        Locale.ROOT, " %s %.1f", name, (seconds - before.getOrDefault(name, 0.0)) * 1_024 / mib)));
        return line.toString();
    }

    private Map<String, Double> cpuSeconds() {
        Map<String, Double> seconds = new TreeMap<>();
        processes.forEach((name, group) -> seconds.put(
                name,
                group.stream()
                        .mapToDouble(process ->
                                process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9)
                        .sum()));
        return seconds;
    }
}
