package io.lograft.cli.load;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Percentiles of a latency, in ms. All 0 if there was none. */
public record Latencies(double p50, double p95, double p99, double p999, double max) {
    private static final double P50 = 50;
    private static final double P95 = 95;
    private static final double P99 = 99;
    private static final double P999 = 99.9;

    public static Latencies of(Histogram nanos) {
        return new Latencies(at(nanos, P50), at(nanos, P95), at(nanos, P99), at(nanos, P999), ms(nanos.getMaxValue()));
    }

    private static double at(Histogram nanos, double percentile) {
        return ms(nanos.getValueAtPercentile(percentile));
    }

    static double ms(long nanos) {
        return (double) nanos / TimeUnit.MILLISECONDS.toNanos(1);
    }
}
