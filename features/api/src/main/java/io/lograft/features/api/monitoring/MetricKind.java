package io.lograft.features.api.monitoring;

/** What a metric's values mean, in Prometheus' terms. */
public enum MetricKind {
    /** Goes up and down. */
    GAUGE,
    /** Only grows while the node runs; its name ends with {@code _total}. */
    COUNTER,
    /** Durations: {@code _count}, {@code _sum}, and {@code _bucket} with the label {@code le}. */
    HISTOGRAM,
    /** Durations: {@code _count} and {@code _sum}. */
    SUMMARY
}
