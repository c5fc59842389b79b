package io.lograft.features.queues.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lograft.base.Latencies;
import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.features.api.monitoring.MetricSink;
import io.lograft.features.api.monitoring.Readings;
import io.lograft.proto.v1.QueuePartition;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

final class QueueMetricsTest implements MetricSink {
    private final Map<String, Double> series = new TreeMap<>();

    @Override
    public void bindAll(MetricDefinition metric, Readings.Source source) {
        source.read(new Readings() {
            @Override
            public void value(double value, String... labels) {
                assertEquals(metric.labels().size(), labels.length);
                assertNull(series.put(
                        metric.fullName().replace("lograft_queue_", "") + " " + String.join(" ", labels), value));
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

    private void scrape(long oldestMs, int unknownPartitions, QueuePartition... partitions) {
        new QueueMetrics(
                        this,
                        () -> List.of(new QueueStatus("q", "t", List.of(partitions), oldestMs, unknownPartitions)))
                .bind();
    }

    @Test
    void eachMetricIsTheSumOfThePartitions() {
        QueuePartition one = QueuePartition.newBuilder()
                .setWaiting(1)
                .setInFlight(2)
                .setDelayed(3)
                .setFailing(4)
                .setDeadPending(5)
                .setDeadLettered(6)
                .setDiscarded(7)
                .build();
        scrape(1_500, 0, one, one);
        assertEquals(
                Map.of(
                        "waiting_records q t",
                        2.0,
                        "in_flight_records q t",
                        4.0,
                        "delayed_records q t",
                        6.0,
                        "failing_records q t",
                        8.0,
                        "dead_pending_records q t",
                        10.0,
                        "dead_lettered_records q t",
                        12.0,
                        "discarded_records q t",
                        14.0,
                        "oldest_waiting_seconds q t",
                        1.5),
                series);
    }

    @Test
    void anIdleQueueReportsZeros() {
        scrape(0, 0, QueuePartition.getDefaultInstance());
        assertEquals(Collections.nCopies(8, 0.0), List.copyOf(series.values()));
    }

    @Test
    void withASilentLeaderOnlyPositiveLowerBoundsAreReported() {
        scrape(0, 1, QueuePartition.newBuilder().setWaiting(3).build());
        assertEquals(Map.of("waiting_records q t", 3.0), series);
    }
}
