package io.lograft.server.metrics;

import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.features.api.monitoring.MetricGroup;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes the reference page of the metrics. Pure. */
public final class MetricDocuments {
    private MetricDocuments() {}

    /** The page, in Markdown. */
    public static String reference() {
        StringBuilder page = new StringBuilder("""
                # Metrics

                Generated from the code.

                Every node serves `/metrics` on `http.port`, in the Prometheus text format. Counters reset when the node restarts.
                A histogram has `_bucket`, `_count` and `_sum` series; a summary has `_count` and `_sum`. A metric without series is
                omitted. See [Monitoring](../operations/monitoring.md) for dashboards and alerts, and the [Java client](../../client/README.md) for
                client metrics.
                """);
        for (MetricGroup section : MetricTable.groups()) {
            page.append("\n## ").append(section.title()).append("\n\n");
            if (!section.note().isEmpty()) {
                page.append(section.note()).append("\n\n");
            }
            page.append("| Metric | Type | Labels | Description |\n|---|---|---|---|\n");
            section.metrics().forEach(metric -> row(page, metric));
        }
        return page.toString();
    }

    private static void row(StringBuilder page, MetricDefinition metric) {
        String labels = metric.labels().stream().map(label -> "`" + label + "`").collect(Collectors.joining(", "));
        page.append("| `").append(metric.fullName()).append("` | ");
        page.append(metric.kind().name().toLowerCase(Locale.ROOT)).append(" | ").append(labels);
        page.append(labels.isEmpty() ? "| " : " | ")
                .append(metric.description())
                .append(" |\n");
    }
}
