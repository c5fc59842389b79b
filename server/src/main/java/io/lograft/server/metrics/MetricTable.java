package io.lograft.server.metrics;

import io.lograft.features.api.FeatureDefinition;
import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.features.api.monitoring.MetricGroup;
import io.lograft.server.feature.Features;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Every metric that a node can show. The reference page is generated from it, and tests hold dashboards, alert rules and running nodes to it. */
@NullMarked
public final class MetricTable {
    private MetricTable() {}

    /** In the order of the reference page. */
    public static List<MetricGroup> groups() {
        List<MetricGroup> groups = new ArrayList<>();
        for (MetricSection section : MetricSection.values()) {
            if (section == MetricSection.GATEWAY) {
                groups.addAll(Features.collect(FeatureDefinition::metrics));
            }
            groups.add(new MetricGroup(
                    section.title(),
                    section.note(),
                    Stream.of(Metric.values())
                            .filter(metric -> metric.section() == section)
                            .map(Metric::definition)
                            .toList()));
        }
        return groups;
    }

    public static List<MetricDefinition> all() {
        return groups().stream().flatMap(group -> group.metrics().stream()).toList();
    }
}
