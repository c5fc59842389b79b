package io.lograft.features.queues.monitoring;

import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.features.api.monitoring.MetricGroup;
import io.lograft.features.api.monitoring.MetricSink;
import io.lograft.proto.v1.QueuePartition;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The metrics of queues. */
public final class QueueMetrics {
    private static final MetricDefinition WAITING = MetricDefinition.gauge(
            "lograft_queue_waiting_records", "Records that are due and have no worker.", "queue", "topic");
    private static final MetricDefinition IN_FLIGHT =
            MetricDefinition.gauge("lograft_queue_in_flight_records", "Records that workers hold.", "queue", "topic");
    private static final MetricDefinition DELAYED = MetricDefinition.gauge(
            "lograft_queue_delayed_records", "Records whose delay or backoff has not passed.", "queue", "topic");
    private static final MetricDefinition FAILING = MetricDefinition.gauge(
            "lograft_queue_failing_records",
            "Unfinished records that have failed three attempts or more, or that wait out a long backoff.",
            "queue",
            "topic");
    private static final MetricDefinition DEAD_PENDING = MetricDefinition.gauge(
            "lograft_queue_dead_pending_records",
            "Dead records that are not in the dead-letter topic yet.",
            "queue",
            "topic");
    private static final MetricDefinition DEAD_LETTERED = MetricDefinition.gauge(
            "lograft_queue_dead_lettered_records",
            "Records written to the dead-letter topic since the last reset.",
            "queue",
            "topic");
    private static final MetricDefinition DISCARDED = MetricDefinition.gauge(
            "lograft_queue_discarded_records",
            "Records that were dead without a dead-letter topic, or were deleted first, since the last reset.",
            "queue",
            "topic");
    private static final MetricDefinition OLDEST = MetricDefinition.gauge(
            "lograft_queue_oldest_waiting_seconds",
            "Estimated time for which the oldest waiting record has been due.",
            "queue",
            "topic");

    public static final MetricGroup GROUP = new MetricGroup(
            "Queues",
            "Reported by the queue's group coordinator, and sampled every ten seconds together with group lag.",
            List.of(WAITING, IN_FLIGHT, DELAYED, FAILING, DEAD_PENDING, DEAD_LETTERED, DISCARDED, OLDEST));

    private final MetricSink sink;
    private final Supplier<List<QueueStatus>> queues;

    public QueueMetrics(MetricSink sink, Supplier<List<QueueStatus>> queues) {
        this.sink = sink;
        this.queues = queues;
    }

    public void bind() {
        bindSum(WAITING, QueuePartition::getWaiting);
        bindSum(IN_FLIGHT, QueuePartition::getInFlight);
        bindSum(DELAYED, QueuePartition::getDelayed);
        bindSum(FAILING, QueuePartition::getFailing);
        bindSum(DEAD_PENDING, QueuePartition::getDeadPending);
        bindSum(DEAD_LETTERED, QueuePartition::getDeadLettered);
        bindSum(DISCARDED, QueuePartition::getDiscarded);
        bind(OLDEST, queue -> queue.oldestMs() / 1e3);
    }

    private void bindSum(MetricDefinition metric, ToDoubleFunction<QueuePartition> value) {
        bind(metric, queue -> queue.partitions().stream().mapToDouble(value).sum());
    }

    private void bind(MetricDefinition metric, ToDoubleFunction<QueueStatus> measure) {
        sink.bindAll(
                metric,
                into -> queues.get().forEach(queue -> {
                    double value = measure.applyAsDouble(queue);
                    // A lower bound of 0 says nothing, and would look like a queue that has no work.
                    if (value > 0 || queue.unknownPartitions() == 0) {
                        into.value(value, queue.queue(), queue.topic());
                    }
                }));
    }
}
