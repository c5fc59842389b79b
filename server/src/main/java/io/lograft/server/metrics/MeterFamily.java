package io.lograft.server.metrics;

import io.lograft.base.Latencies;
import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.features.api.monitoring.Readings;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** The Micrometer meters of one gauge, counter or summary: one for each set of label values. Not thread-safe. */
@NullMarked
final class MeterFamily implements Readings {
    private final MetricDefinition metric;
    private final String name;
    private final MeterRegistry registry;
    private final Map<List<String>, Series> series = new HashMap<>();

    /** Meters refer to their state weakly, so this keeps the sample reachable. */
    private record Series(Meter meter, Sample sample) {}

    private static final class Sample {
        double value;
        long count;
        boolean reported;
    }

    MeterFamily(MetricDefinition metric, MeterRegistry registry) {
        this.metric = metric;
        this.name = metric.fullName().replaceFirst("_total$", "").replace('_', '.');
        this.registry = registry;
    }

    /** Samples the source, registers a meter for each new series, and removes the meters that it no longer reports. */
    void refresh(Source source) {
        source.read(this);
        for (Iterator<Series> all = series.values().iterator(); all.hasNext(); ) {
            Series each = all.next();
            if (!each.sample.reported) {
                registry.remove(each.meter);
                all.remove();
            }
            each.sample.reported = false;
        }
    }

    @Override
    public void value(double value, String... labels) {
        sample(labels).value = value;
    }

    @Override
    public void total(long count, double seconds, String... labels) {
        Sample sample = sample(labels);
        sample.count = count;
        sample.value = seconds;
    }

    @Override
    public void latencies(Latencies latencies, String... labels) {
        throw new IllegalArgumentException(metric + " is not a histogram");
    }

    private Sample sample(String[] labels) {
        Sample sample = series.computeIfAbsent(List.of(labels), this::register).sample;
        sample.reported = true;
        return sample;
    }

    private Series register(List<String> labels) {
        Tags tags = Tags.empty();
        for (int i = 0; i < labels.size(); i++) {
            tags = tags.and(metric.labels().get(i), labels.get(i));
        }
        Sample sample = new Sample();
        Meter meter = switch (metric.kind()) {
            case GAUGE ->
                Gauge.builder(name, sample, each -> each.value)
                        .description(metric.description())
                        .tags(tags)
                        .register(registry);
            // A negative counter, such as the JVM's -1 for "undefined", would fail the whole scrape.
            case COUNTER ->
                FunctionCounter.builder(name, sample, each -> Math.max(0, each.value))
                        .description(metric.description())
                        .tags(tags)
                        .register(registry);
            case SUMMARY ->
                FunctionTimer.builder(name, sample, each -> each.count, each -> each.value, TimeUnit.SECONDS)
                        .description(metric.description())
                        .tags(tags)
                        .register(registry);
            case HISTOGRAM -> throw new IllegalArgumentException(metric + " is a histogram");
        };
        return new Series(meter, sample);
    }
}
