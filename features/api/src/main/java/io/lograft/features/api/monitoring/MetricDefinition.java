package io.lograft.features.api.monitoring;

import java.util.List;

/**
 * One metric, declared once.
 *
 * @param fullName the name in Prometheus, without what the series of a histogram or a summary add to it
 * @param labels the names of its labels
 */
public record MetricDefinition(MetricKind kind, String fullName, String description, List<String> labels) {
    public static MetricDefinition gauge(String fullName, String description, String... labels) {
        return new MetricDefinition(MetricKind.GAUGE, fullName, description, List.of(labels));
    }

    public static MetricDefinition counter(String fullName, String description, String... labels) {
        return new MetricDefinition(MetricKind.COUNTER, fullName, description, List.of(labels));
    }
}
