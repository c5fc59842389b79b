package io.lograft.sql.function;

import java.util.Arrays;
import org.apache.flink.table.functions.AggregateFunction;
import org.jspecify.annotations.Nullable;

/** Pearson's correlation coefficient, by Welford's method, which also holds for large values that vary little. NaN without variation. */
public final class Correlation extends AggregateFunction<Double, double[]> {
    private static final long serialVersionUID = 1L;
    private static final int COUNT = 0;
    private static final int MEAN_X = 1;
    private static final int MEAN_Y = 2;
    private static final int XX = 3;
    private static final int YY = 4;
    private static final int XY = 5;

    @Override
    public double[] createAccumulator() {
        return new double[XY + 1];
    }

    public void accumulate(double[] moments, @Nullable Double x, @Nullable Double y) {
        if (x != null && y != null) {
            add(moments, new double[] {1, x, y, 0, 0, 0});
        }
    }

    public void retract(double[] moments, @Nullable Double x, @Nullable Double y) {
        if (x != null && y != null) {
            add(moments, new double[] {-1, x, y, 0, 0, 0});
        }
    }

    public void merge(double[] moments, Iterable<double[]> others) {
        others.forEach(other -> add(moments, other));
    }

    private static void add(double[] moments, double[] other) {
        double count = moments[COUNT] + other[COUNT];
        if (count == 0) {
            Arrays.fill(moments, 0);
            return;
        }
        double dx = other[MEAN_X] - moments[MEAN_X];
        double dy = other[MEAN_Y] - moments[MEAN_Y];
        double weight = moments[COUNT] * other[COUNT] / count;
        moments[COUNT] = count;
        moments[MEAN_X] += dx * other[COUNT] / count;
        moments[MEAN_Y] += dy * other[COUNT] / count;
        moments[XX] += other[XX] + dx * dx * weight;
        moments[YY] += other[YY] + dy * dy * weight;
        moments[XY] += other[XY] + dx * dy * weight;
    }

    @Override
    public Double getValue(double[] moments) {
        return moments[COUNT] < 2 ? Double.NaN : moments[XY] / Math.sqrt(moments[XX] * moments[YY]);
    }
}
