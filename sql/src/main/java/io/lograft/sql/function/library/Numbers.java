package io.lograft.sql.function.library;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.LongStream;

/** Functions of numbers that Flink lacks, or defines otherwise. */
public final class Numbers {
    private static final int SERIES_LENGTH_MAX = 100_000;
    private static final int SCALE_MAX = 400;

    private Numbers() {}

    public static double cbrt(double value) {
        return Math.cbrt(value);
    }

    public static double log(double base, double value) {
        return base <= 0 || base == 1 ? Double.NaN : Math.log(value) / Math.log(base);
    }

    /** A half is rounded towards positive infinity. */
    public static <T extends Number> T round(T value, long scale) {
        return scaled(value, scale, value.doubleValue() < 0 ? RoundingMode.HALF_DOWN : RoundingMode.HALF_UP);
    }

    public static <T extends Number> T trunc(T value, long scale) {
        return scaled(value, scale, RoundingMode.DOWN);
    }

    private static <T extends Number> T scaled(T value, long scale, RoundingMode mode) {
        if (!Double.isFinite(value.doubleValue())) {
            return value;
        }
        return like(
                value,
                new BigDecimal(value.toString())
                        .setScale((int) Math.max(-SCALE_MAX, Math.min(SCALE_MAX, scale)), mode));
    }

    public static <T extends Number> List<T> generateSeries(T first, T last) {
        return generateSeries(first, last, last.longValue() < first.longValue() ? -1 : 1);
    }

    public static <T extends Number> List<T> generateSeries(T first, T last, long step) {
        long distance = Math.subtractExact(last.longValue(), first.longValue());
        // The quotient of the smallest distance and -1 overflows, but is right as an unsigned number.
        if (Long.signum(distance) == -Long.signum(step)
                || Long.compareUnsigned(distance / step, SERIES_LENGTH_MAX) >= 0) {
            throw new IllegalArgumentException("the step must lead to the end within " + SERIES_LENGTH_MAX + " values");
        }
        return LongStream.rangeClosed(0, distance / step)
                .mapToObj(i -> like(first, BigDecimal.valueOf(first.longValue() + i * step)))
                .toList();
    }

    @SuppressWarnings("unchecked") // The conversion is to the model's own class.
    private static <T extends Number> T like(T model, BigDecimal value) {
        return (T) Casts.number(value, model.getClass());
    }
}
