package io.lograft.bench.results;

import java.math.RoundingMode;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One measured quantity. For a ratio of {@code bench/compare}, it is a geometric mean and its 95% interval.
 *
 * @param value the only measurement, or the median of several; null if only their range was recorded
 * @param min the lowest of several measurements, otherwise null
 * @param max the highest of several measurements, otherwise null
 */
public record Value(
        @Nullable Double value,
        @Nullable Double min,
        @Nullable Double max) {
    /** Summarizes at least one measurement. */
    public static Value of(double... rounds) {
        double[] sorted = Arrays.stream(rounds).sorted().toArray();
        double median = (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
        return sorted.length == 1
                ? new Value(median, null, null)
                : new Value(median, sorted[0], sorted[sorted.length - 1]);
    }

    public double highest() {
        return max == null ? Objects.requireNonNull(value) : max;
    }

    /** The value, followed by the range if there is one. */
    public String withRange() {
        if (min == null) {
            return format(highest());
        }
        String range = format(min) + " to " + format(highest());
        return value == null ? range : format(value) + " (" + range + ")";
    }

    /** Formats a number with all its whole digits, and with up to three significant ones below 100. */
    public static String format(double number) {
        double size = Math.abs(number);
        String pattern = size >= 100 ? "#,##0" : size >= 10 ? "0.#" : size >= 0.1 ? "0.##" : "0.###";
        DecimalFormat format = new DecimalFormat(pattern, DecimalFormatSymbols.getInstance(Locale.ROOT));
        format.setRoundingMode(RoundingMode.HALF_UP);
        return format.format(number);
    }
}
