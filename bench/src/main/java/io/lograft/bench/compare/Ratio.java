package io.lograft.bench.compare;

import io.lograft.bench.results.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The geometric mean of the pairs' ratios, with its 95% confidence interval from Student's t distribution of their logarithms.
 * Each block has the same weight, so that the advantage of starting first cancels even if one block has fewer pairs.
 *
 * @param blocks the geometric mean of each block
 */
@NullMarked
record Ratio(double mean, double low, double high, List<Double> blocks) {
    private static final double CONFIDENCE = 0.95;
    private static final int STEPS = 2_000;

    /** Takes the ratios of each block. Empty if there are fewer than two, or if one is zero, infinite or unknown. */
    static Optional<Ratio> of(List<double[]> blocks) {
        List<double[]> logs = blocks.stream()
                .map(block -> Arrays.stream(block).map(Math::log).toArray())
                .toList();
        double[] all = logs.stream().flatMapToDouble(Arrays::stream).toArray();
        if (all.length < 2 || !Arrays.stream(all).allMatch(Double::isFinite)) {
            return Optional.empty();
        }
        double mean = average(logs.stream().mapToDouble(Ratio::average).toArray());
        // Around the common mean, so that blocks that disagree widen the interval.
        double variance =
                Arrays.stream(all).map(log -> (log - mean) * (log - mean)).sum() / (all.length - 1);
        double error = Math.sqrt(logs.stream()
                        .mapToDouble(block -> variance / block.length)
                        .sum())
                / logs.size();
        double margin = criticalT(all.length - 1) * error;
        return Optional.of(new Ratio(
                Math.exp(mean),
                Math.exp(mean - margin),
                Math.exp(mean + margin),
                logs.stream().map(block -> Math.exp(average(block))).toList()));
    }

    private static double average(double[] values) {
        return Arrays.stream(values).average().orElseThrow();
    }

    /** With t = sqrt(n) tan(a), the density of the angle a is proportional to cos(a)^(n - 1), which is integrated here. */
    static double criticalT(int degreesOfFreedom) {
        double step = Math.PI / 2 / STEPS;
        double[] density = IntStream.range(0, STEPS)
                .mapToDouble(i -> Math.pow(Math.cos((i + 0.5) * step), degreesOfFreedom - 1))
                .toArray();
        double left = CONFIDENCE * Arrays.stream(density).sum();
        int i = 0;
        while (left > density[i]) {
            left -= density[i++];
        }
        return Math.sqrt(degreesOfFreedom) * Math.tan((i + left / density[i]) * step);
    }

    /** The mean, with the interval as its range. */
    Value value() {
        return new Value(mean, low, high);
    }
}
