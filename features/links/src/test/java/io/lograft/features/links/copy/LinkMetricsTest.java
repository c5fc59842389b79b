package io.lograft.features.links.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lograft.base.Latencies;
import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.features.api.monitoring.MetricSink;
import io.lograft.features.api.monitoring.Readings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

final class LinkMetricsTest implements MetricSink {
    private final Map<String, Double> series = new TreeMap<>();

    @Override
    public void bindAll(MetricDefinition metric, Readings.Source source) {
        source.read(new Readings() {
            @Override
            public void value(double value, String... labels) {
                assertEquals(metric.labels().size(), labels.length);
                assertNull(series.put(
                        metric.fullName().replace("lograft_link_", "") + " " + String.join(" ", labels), value));
            }

            @Override
            public void latencies(Latencies latencies, String... labels) {
                throw new AssertionError(metric);
            }

            @Override
            public void total(long count, double seconds, String... labels) {
                throw new AssertionError(metric);
            }
        });
    }

    @Override
    public void bindPool(String name, LongSupplier usedBytes, LongSupplier limitBytes) {
        throw new AssertionError(name);
    }

    private void scrape(LinkSample.Lag lag) {
        new LinkMetrics(
                        this,
                        () -> List.of(new LinkSample("old", true, Map.of("t", lag), 2, List.of("a", "b", "c"), 4, 5)))
                .bind();
    }

    @Test
    void eachMetricHasItsValue() {
        scrape(new LinkSample.Lag(0, 1_500, false));
        assertEquals(
                Map.of(
                        "paused old",
                        1.0,
                        "stopped_partitions old",
                        2.0,
                        "problems old",
                        3.0,
                        "copied_bytes_total old",
                        4.0,
                        "missed_offsets_total old",
                        5.0,
                        "lag_records old t",
                        0.0,
                        "lag_seconds old t",
                        1.5),
                series);
    }

    @Test
    void anUnknownLagIsOmittedWhileItsTimeGrows() {
        scrape(new LinkSample.Lag(0, 9_000, true));
        assertNull(series.get("lag_records old t"));
        assertEquals(9.0, series.get("lag_seconds old t"));
    }

    @Test
    void aTopicHasTheKnownLagOfItsPartitionsAndTheTimeOfTheSlowest() {
        scrape(new LinkSample.Lag(7, 1_000, false).plus(new LinkSample.Lag(0, 2_000, true)));
        assertEquals(7.0, series.get("lag_records old t"));
        assertEquals(2.0, series.get("lag_seconds old t"));
    }
}
