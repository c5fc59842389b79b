package io.lograft.distribution;

import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.features.api.monitoring.MetricKind;
import io.lograft.server.metrics.MetricTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Series that the dashboards and alert rules of the distribution ask for, and those that nodes have by their table. */
final class WatchedMetrics {
    private static final Pattern SERIES = Pattern.compile("\\b(?:lograft|jvm|process|system)_[a-z0-9_]+\\b");

    private WatchedMetrics() {}

    /** Every series that a node may have. */
    static Set<String> known() {
        Set<String> series = new TreeSet<>();
        for (MetricDefinition metric : MetricTable.all()) {
            if (metric.kind() == MetricKind.GAUGE || metric.kind() == MetricKind.COUNTER) {
                series.add(metric.fullName());
                continue;
            }
            series.add(metric.fullName() + "_count");
            series.add(metric.fullName() + "_sum");
            if (metric.kind() == MetricKind.HISTOGRAM) {
                series.add(metric.fullName() + "_bucket");
            }
        }
        return series;
    }

    /** What the rules ask for; {@code up}, which Prometheus has of itself, is left out. */
    static Set<String> ofRules(Path monitoring) throws IOException {
        return in(Files.readString(monitoring.resolve("alerts.yml")));
    }

    /** What one dashboard asks for, in its panels and its variables. */
    static Set<String> ofDashboard(Path dashboard) throws IOException {
        return in(String.join(" ", queries(dashboard)));
    }

    /** The queries of one dashboard's panels and variables. */
    static Set<String> queries(Path dashboard) throws IOException {
        Set<String> queries = new TreeSet<>();
        collect(JsonDocument.object(Files.readString(dashboard)), queries);
        // The variable that selects the data source.
        queries.remove("prometheus");
        return queries;
    }

    private static void collect(Object part, Set<String> queries) {
        if (part instanceof Map<?, ?> fields) {
            fields.forEach((name, value) -> {
                if (List.of("expr", "query").contains(name) && value instanceof String text) {
                    queries.add(text);
                } else {
                    collect(value, queries);
                }
            });
        } else if (part instanceof Collection<?> items) {
            items.forEach(item -> collect(item, queries));
        }
    }

    /** What any text names. */
    static Set<String> in(String text) {
        Set<String> series = new TreeSet<>();
        Matcher names = SERIES.matcher(text);
        while (names.find()) {
            series.add(names.group());
        }
        // Not a node's: SqlIT holds these to the SQL server's page.
        series.removeIf(name -> name.startsWith("lograft_sql_"));
        return series;
    }

    static List<Path> dashboards(Path monitoring) {
        try (Stream<Path> files = Files.list(monitoring.resolve("grafana"))) {
            return files.sorted().toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
