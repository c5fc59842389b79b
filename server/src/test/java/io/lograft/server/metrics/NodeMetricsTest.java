package io.lograft.server.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.Latencies;
import io.lograft.broker.request.RequestKind;
import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.features.api.monitoring.MetricKind;
import io.lograft.server.lag.GroupFigures;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class NodeMetricsTest {
    private final NodeMetrics metrics = new NodeMetrics();

    private String page() {
        return metrics.get().body();
    }

    @Test
    void theTableHasWhatMicrometerShowsOfTheProcess() {
        Set<String> shown = new TreeSet<>(PageNames.of(page()).keySet());
        shown.removeIf(name -> name.startsWith("lograft_"));
        Set<String> known = Arrays.stream(Metric.values())
                .filter(metric -> metric.section() == MetricSection.PROCESS)
                .map(Metric::fullName)
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(known, shown);
    }

    @Test
    void aHistogramCountsUpwards() {
        metrics.requests().onAnswered(RequestKind.PRODUCE, 700_000, ErrorCode.NONE);
        metrics.requests().onAnswered(RequestKind.PRODUCE, 3_000_000, ErrorCode.NOT_LEADER);
        String page = page();
        for (String line : List.of(
                "# TYPE lograft_requests_seconds histogram",
                "lograft_requests_seconds_bucket{request=\"produce\",le=\"5.0E-4\"} 0",
                "lograft_requests_seconds_bucket{request=\"produce\",le=\"0.001\"} 1",
                "lograft_requests_seconds_bucket{request=\"produce\",le=\"0.005\"} 2",
                "lograft_requests_seconds_bucket{request=\"produce\",le=\"+Inf\"} 2",
                "lograft_requests_seconds_count{request=\"produce\"} 2",
                "lograft_requests_seconds_sum{request=\"produce\"} 0.0037",
                "lograft_request_errors_total{error=\"not_leader\",request=\"produce\"} 1.0")) {
            assertTrue(page.contains(line + "\n"), () -> line + " is missing in\n" + page);
        }
    }

    @Test
    void everyBrokerMetricKeepsItsNameTypeAndLabels() {
        List<MetricDefinition> own = MetricTable.groups().stream()
                .filter(group -> !group.title().equals(MetricSection.PROCESS.title()))
                .flatMap(group -> group.metrics().stream())
                .toList();
        for (MetricDefinition metric : own) {
            String[] values = metric.labels().toArray(String[]::new);
            metrics.bindAll(metric, into -> {
                switch (metric.kind()) {
                    case GAUGE, COUNTER -> into.value(7, values);
                    case SUMMARY -> into.total(2, 7, values);
                    case HISTOGRAM -> {
                        Latencies latencies = new Latencies();
                        latencies.add(TimeUnit.SECONDS.toNanos(7));
                        into.latencies(latencies, values);
                    }
                }
            });
        }
        String page = page();
        Map<String, String> types = PageNames.of(page);
        types.keySet().removeIf(name -> !name.startsWith("lograft_"));
        assertEquals(own.size(), types.size());
        for (MetricDefinition metric : own) {
            assertEquals(
                    metric.kind().name().toLowerCase(Locale.ROOT), types.get(metric.fullName()), metric.fullName());
            boolean timed = metric.kind() == MetricKind.SUMMARY || metric.kind() == MetricKind.HISTOGRAM;
            String labels = metric.labels().stream()
                    .sorted()
                    .map(label -> label + "=\"" + label + "\"")
                    .collect(Collectors.joining(","));
            String line =
                    metric.fullName() + (timed ? "_sum" : "") + (labels.isEmpty() ? "" : "{" + labels + "}") + " 7.0";
            assertTrue(page.contains("\n" + line + "\n"), line);
        }
    }

    @Test
    void brokerMetricsAreMicrometerMeters() {
        metrics.bind(Metric.LEADERS, () -> 4);
        metrics.bindAll(Metric.RAFT_SYNC, into -> into.total(3, 0.5));
        page();
        metrics.requests().onBytes(RequestKind.PRODUCE, 100);
        page();
        assertEquals(4, metrics.registry().get("lograft.leaders").gauge().value());
        assertEquals(
                100,
                metrics.registry()
                        .get("lograft.received.bytes")
                        .functionCounter()
                        .count());
        assertEquals(
                3,
                metrics.registry()
                        .get("lograft.raft.sync.seconds")
                        .functionTimer()
                        .count());
    }

    @Test
    void metersOfDeletedTopicsAndGroupsAreRemoved() {
        Set<String> topics = new TreeSet<>();
        metrics.bindAll(Metric.TOPIC_PRODUCED_BYTES, into -> topics.forEach(topic -> into.value(5, topic)));
        page();
        int meters = metrics.registry().getMeters().size();
        for (int round = 0; round < 2; round++) {
            topics.add("orders");
            metrics.groups().show(new GroupFigures(1, Map.of("orders", 3), List.of(), 0));
            assertEquals(
                    2, page().lines().filter(line -> line.contains("orders")).count());

            topics.clear();
            metrics.groups().show(GroupFigures.NONE);
            assertFalse(page().contains("orders"));
            assertEquals(meters, metrics.registry().getMeters().size());
        }
    }

    @Test
    void anUndefinedCounterDoesNotFailTheScrape() {
        metrics.bindAll(Metric.GC_COUNT, into -> into.value(-1, "undefined"));
        assertTrue(page().contains("jvm_gc_collections_total{gc=\"undefined\"} 0.0\n"));
    }

    @Test
    void oddNamesOfGroupsAreEscaped() {
        metrics.groups().show(new GroupFigures(1, Map.of("a\"b\\c\nd", 3), List.of(), 0));
        String page = page();
        assertTrue(page.contains("lograft_group_members{group=\"a\\\"b\\\\c\\nd\"} 3.0\n"), page);
    }

    @Test
    void aMetricWithoutValuesIsLeftOut() {
        metrics.bindAll(Metric.FLUSH, into -> {});
        assertFalse(page().contains("lograft_flush_seconds"));
        assertFalse(page().contains("lograft_group_lag_records"));
    }

    @Test
    void aPageIsReadyOnceAllIsGathered() {
        AtomicInteger ready = new AtomicInteger();
        Runnable[] done = new Runnable[1];
        metrics.gatherFirst(Runnable::run);
        metrics.gatherFirst(later -> done[0] = later);
        metrics.prepare(ready::incrementAndGet);
        assertEquals(0, ready.get());
        done[0].run();
        assertEquals(1, ready.get());
    }
}
