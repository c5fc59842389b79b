package io.lograft.features.api.monitoring;

import io.lograft.base.Latencies;

/**
 * Takes the values of one metric for one page. Label values come in the order of {@link MetricDefinition#labels}; the last ones may be
 * left out.
 */
public interface Readings {
    /** A gauge's or a counter's value. */
    void value(double value, String... labels);

    /** A histogram. */
    void latencies(Latencies latencies, String... labels);

    /** A summary: how many, and how long all of them took. */
    void total(long count, double seconds, String... labels);

    /** Tells a metric's values when a page is made; on the HTTP thread, must not block. */
    interface Source {
        void read(Readings into);
    }
}
