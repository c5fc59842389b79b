package io.lograft.server.metrics;

import io.lograft.base.Latencies;
import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.features.api.monitoring.Readings;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.NullMarked;

/**
 * Exports {@link Latencies} through Micrometer's Prometheus registry. No meter type accepts buckets that were counted elsewhere,
 * and a {@code Timer} would read the clock for every sample and add a {@code _max} metric.
 */
@NullMarked
record HistogramCollector(MetricDefinition metric, Readings.Source source) implements Collector {
    private static final double[] BOUNDS = DoubleStream.concat(
                    DoubleStream.of(Latencies.boundsSeconds()), DoubleStream.of(Double.POSITIVE_INFINITY))
            .toArray();

    @Override
    public HistogramSnapshot collect() {
        HistogramSnapshot.Builder snapshot =
                HistogramSnapshot.builder().name(metric.fullName()).help(metric.description());
        source.read(new Readings() {
            @Override
            public void latencies(Latencies latencies, String... labels) {
                snapshot.dataPoint(HistogramDataPointSnapshot.builder()
                        .labels(Labels.of(metric.labels().subList(0, labels.length), List.of(labels)))
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(BOUNDS, latencies.counts()))
                        .sum(latencies.totalSeconds())
                        .build());
            }

            @Override
            public void value(double value, String... labels) {
                throw new IllegalArgumentException(metric + " is a histogram");
            }

            @Override
            public void total(long count, double seconds, String... labels) {
                throw new IllegalArgumentException(metric + " is a histogram");
            }
        });
        return snapshot.build();
    }
}
