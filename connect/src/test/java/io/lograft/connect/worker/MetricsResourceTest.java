package io.lograft.connect.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import javax.management.JMException;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Users' dashboards and scripts depend on these names, labels and number formats. */
final class MetricsResourceTest {
    private static final Map<String, String> TASK = Map.of("connector", "pinned", "task", "0");

    private final MetricsResource resource = new MetricsResource();
    private final Metrics worker = jmx("kafka.connect");
    private final Metrics mirror = jmx("kafka.connect.mirror");

    @AfterEach
    void unregister() {
        worker.close();
        mirror.close();
    }

    @Test
    void namesLabelsAndNumbersAreThoseOfTheReleases() throws JMException {
        add(worker, "connector-task-metrics", "status", TASK, "failed");
        add(worker, "connector-task-metrics", "batch-size-avg", TASK, Double.NaN);
        add(worker, "connector-metrics", "connector-class", Map.of("connector", "pinned"), "FileStreamSource");
        add(worker, "source-task-metrics", "source-record-write-total", TASK, 3.0);
        add(worker, "source-task-metrics", "source-record-active-count", TASK, 2.0);
        add(worker, "task-error-metrics", "last-error-timestamp", TASK, 1_700_000_000_000L);
        add(worker, "connect-worker-metrics", "connector-total-task-count", Map.of("connector", "pinned \"a\\b\""), 1L);
        add(mirror, "MirrorSourceConnector", "replication-latency-ms-max", Map.of("source-topic", "pinned"), 0.5);

        assertEquals("""
            kafka_connect_connector_task_status{connector="pinned",status="failed",task="0"} 1
            kafka_connect_mirror_source_connector_replication_latency_ms_max{source_topic="pinned"} 0.5
            kafka_connect_source_task_source_record_active_count{connector="pinned",task="0"} 2.0
            kafka_connect_source_task_source_record_write_total{connector="pinned",task="0"} 3.0
            kafka_connect_task_error_last_error_timestamp{connector="pinned",task="0"} 1700000000000
            kafka_connect_worker_connector_total_task_count{connector="pinned \\"a\\\\b\\""} 1
            """.lines().toList(), linesWith("pinned"));
        String heap = String.join(" ", linesWith("_heap_"));
        assertTrue(heap.matches("kafka_connect_heap_max_bytes \\d+ kafka_connect_heap_used_bytes \\d+"), heap);
    }

    @Test
    void theSeriesOfADeletedTaskDisappear() throws JMException {
        add(worker, "connector-task-metrics", "status", TASK, "running");
        assertEquals(1, linesWith("pinned").size());

        worker.removeMetric(worker.metricName("status", "connector-task-metrics", TASK));

        assertEquals(List.of(), linesWith("pinned"));
    }

    private List<String> linesWith(String text) throws JMException {
        return resource.metrics().lines().filter(line -> line.contains(text)).toList();
    }

    private static void add(Metrics metrics, String group, String name, Map<String, String> tags, Object value) {
        metrics.addMetric(metrics.metricName(name, group, tags), (Gauge<Object>) (config, now) -> value);
    }

    private static Metrics jmx(String domain) {
        return new Metrics(
                new MetricConfig(), List.of(new JmxReporter()), Time.SYSTEM, new KafkaMetricsContext(domain));
    }
}
