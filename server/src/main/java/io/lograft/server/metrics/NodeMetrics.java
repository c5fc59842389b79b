package io.lograft.server.metrics;

import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.features.api.monitoring.MetricKind;
import io.lograft.features.api.monitoring.MetricSink;
import io.lograft.features.api.monitoring.Readings;
import io.lograft.server.http.HttpAnswer;
import io.lograft.server.http.HttpPage;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * The node's Micrometer registry, and the metrics page that it writes. Components keep their own counters, which are sampled into
 * meters before each scrape; state that belongs to other threads is gathered first. Thread-safe.
 */
public final class NodeMetrics implements HttpPage.Content, MetricSink {
    private static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";
    private static final Path STATM = Path.of("/proc/self/statm");
    private static final int PAGE_BYTES = 4_096;
    private static final double MS_PER_SECOND = 1_000;

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Map<MetricDefinition, List<Readings.Source>> sources = new HashMap<>();
    private final List<Runnable> refreshes = new ArrayList<>();
    private final List<Gathering> gatherings = new CopyOnWriteArrayList<>();
    private final RequestMetrics requests = new RequestMetrics(this);
    private final KafkaMetrics kafka = new KafkaMetrics(this);
    private final GroupMetrics groups = new GroupMetrics(this);

    /** Asks other threads for their figures. */
    public interface Gathering {
        /** @param done called, on any thread, once they are there; perhaps never */
        void begin(Runnable done);
    }

    public NodeMetrics() {
        List<MeterBinder> binders = List.of(
                new JvmMemoryMetrics(),
                new JvmThreadMetrics(),
                new ClassLoaderMetrics(),
                new ProcessorMetrics(),
                new UptimeMetrics(),
                new FileDescriptorMetrics());
        binders.forEach(binder -> binder.bindTo(registry));
        bind(Metric.RESIDENT_MEMORY, NodeMetrics::residentBytes);
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            String name = collector.getName();
            bindAll(Metric.GC_SECONDS, into -> into.value(collector.getCollectionTime() / MS_PER_SECOND, name));
            bindAll(Metric.GC_COUNT, into -> into.value(collector.getCollectionCount(), name));
        }
    }

    /** What the services tell. */
    public RequestMetrics requests() {
        return requests;
    }

    public KafkaMetrics kafka() {
        return kafka;
    }

    /** What is seen of consumer groups. */
    public GroupMetrics groups() {
        return groups;
    }

    /** Names where a metric without labels is read. */
    public void bind(Metric metric, LongSupplier value) {
        bindAll(metric, into -> into.value(value.getAsLong()));
    }

    /** Names where values of a metric are read; several sources of one metric must differ in their labels. */
    public void bindAll(Metric metric, Readings.Source source) {
        bindAll(metric.definition(), source);
    }

    @Override
    public void bindPool(String name, LongSupplier usedBytes, LongSupplier limitBytes) {
        bindAll(Metric.MEMORY_USED, into -> into.value((double) usedBytes.getAsLong(), name));
        bindAll(Metric.MEMORY_LIMIT, into -> into.value((double) limitBytes.getAsLong(), name));
    }

    @Override
    public synchronized void bindAll(MetricDefinition metric, Readings.Source source) {
        sources.computeIfAbsent(metric, this::register).add(source);
    }

    /** Adds the metric to the registry, and returns the list from which it takes its sources. */
    private List<Readings.Source> register(MetricDefinition metric) {
        List<Readings.Source> bound = new ArrayList<>();
        Readings.Source all = into -> bound.forEach(source -> source.read(into));
        if (metric.kind() == MetricKind.HISTOGRAM) {
            registry.getPrometheusRegistry().register(new HistogramCollector(metric, all));
        } else {
            MeterFamily family = new MeterFamily(metric, registry);
            refreshes.add(() -> family.refresh(all));
        }
        return bound;
    }

    /** The meters, as of the last scrape. */
    MeterRegistry registry() {
        return registry;
    }

    /** Has figures gathered before each page. */
    public void gatherFirst(Gathering gathering) {
        gatherings.add(gathering);
    }

    @Override
    public void prepare(Runnable ready) {
        List<Gathering> begun = List.copyOf(gatherings);
        AtomicInteger left = new AtomicInteger(begun.size() + 1);
        Runnable done = () -> {
            if (left.decrementAndGet() == 0) {
                ready.run();
            }
        };
        begun.forEach(gathering -> gathering.begin(done));
        done.run();
    }

    @Override
    public synchronized HttpAnswer get() {
        refreshes.forEach(Runnable::run);
        return new HttpAnswer(200, CONTENT_TYPE, registry.scrape());
    }

    private static long residentBytes() {
        try {
            return Long.parseLong(Files.readString(STATM).split(" ")[1]) * PAGE_BYTES;
        } catch (IOException | RuntimeException notLinux) {
            return -1;
        }
    }
}
