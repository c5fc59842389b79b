package io.lograft.features.api.monitoring;

import java.util.List;

/**
 * A section of the reference page of the metrics.
 *
 * @param note what holds for all of its metrics; may be empty
 */
public record MetricGroup(String title, String note, List<MetricDefinition> metrics) {}
