package io.lograft.bench.security;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import java.util.concurrent.TimeUnit;

/**
 * The rate of a load after its warm-up, as the least-squares slope of its running total over time. A throttled load arrives in bursts, so
 * the difference of two totals would depend on where the interval ends. Thread-safe.
 */
final class RateMeter {
    private static final long SAMPLE_MS = 10;

    private final Clock clock = new SystemClock();
    private final long fromNs;
    private final double[] totals;
    private int samples;
    private long total;

    RateMeter(int warmUpSeconds, int seconds) {
        this.fromNs = clock.monotonicNs() + TimeUnit.SECONDS.toNanos(warmUpSeconds);
        this.totals = new double[Math.toIntExact(TimeUnit.SECONDS.toMillis(seconds) / SAMPLE_MS)];
    }

    synchronized void add(long amount) {
        sample();
        total += amount;
    }

    /** The total when the measured interval ended. */
    synchronized double total() {
        return totals[totals.length - 1];
    }

    synchronized boolean isRunning() {
        sample();
        return samples < totals.length;
    }

    private void sample() {
        long due = Math.min(totals.length, TimeUnit.NANOSECONDS.toMillis(clock.monotonicNs() - fromNs) / SAMPLE_MS);
        while (samples < due) {
            totals[samples++] = (double) total;
        }
    }

    synchronized double perSecond() {
        double covariance = 0;
        double variance = 0;
        for (int i = 0; i < samples; i++) {
            double offset = i - (samples - 1) / 2.0;
            covariance += offset * totals[i];
            variance += offset * offset;
        }
        return covariance / variance * 1_000 / SAMPLE_MS;
    }
}
