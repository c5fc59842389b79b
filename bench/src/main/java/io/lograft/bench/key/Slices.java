package io.lograft.bench.key;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;

/** Compares sides in alternating short slices, so that the machine's changes of speed affect all of them. */
final class Slices {
    private Slices() {}

    /** Runs each side this many times, and returns the logarithms of its results. Each follows each of the others equally often. */
    static double[][] run(List<DoubleSupplier> sides, int rounds) {
        double[][] logs = new double[sides.size()][rounds];
        List<Integer> order =
                new ArrayList<>(IntStream.range(0, sides.size()).boxed().toList());
        for (int round = 0; round < rounds; round++) {
            Collections.swap(order, order.size() - 2, order.size() - 1);
            for (int side : order) {
                logs[side][round] = Math.log(sides.get(side).getAsDouble());
            }
        }
        return logs;
    }

    static double mean(double[] logs) {
        return Math.exp(Arrays.stream(logs).sum() / logs.length);
    }

    /** The geometric mean of the rounds' ratios, and its 95% interval for many rounds. */
    static String ratio(double[] logs, double[] baseLogs) {
        double[] differences = IntStream.range(0, logs.length)
                .mapToDouble(i -> logs[i] - baseLogs[i])
                .toArray();
        double mean = Math.log(mean(differences));
        double squares = Arrays.stream(differences)
                .map(each -> (each - mean) * (each - mean))
                .sum();
        double error = 2 * Math.sqrt(squares / (logs.length - 1) / logs.length);
        return String.format(
                Locale.ROOT, "%.2f (%.2f to %.2f)", Math.exp(mean), Math.exp(mean - error), Math.exp(mean + error));
    }
}
