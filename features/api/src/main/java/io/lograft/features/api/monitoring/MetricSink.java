package io.lograft.features.api.monitoring;

import java.util.function.LongSupplier;

/** Takes the sources of metrics, which are read on the monitoring loop for each scrape. Thread-safe. */
public interface MetricSink {
    /** Several sources of one metric must differ in their labels. */
    void bindAll(MetricDefinition metric, Readings.Source source);

    /** For a metric without labels. */
    default void bind(MetricDefinition metric, LongSupplier value) {
        bindAll(metric, into -> into.value((double) value.getAsLong()));
    }

    /** Reports a memory pool beside the node's own. */
    void bindPool(String name, LongSupplier usedBytes, LongSupplier limitBytes);
}
