package io.lograft.server.metrics;

import io.lograft.features.api.monitoring.Readings;
import io.lograft.proto.v1.QueuePartition;
import io.lograft.server.lag.GroupFigures;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The consumer groups that this node coordinates, and how far they are behind. Thread-safe. */
public final class GroupMetrics {
    private static final double MS_PER_SECOND = 1_000;

    private volatile GroupFigures newest = GroupFigures.NONE;

    GroupMetrics(NodeMetrics metrics) {
        metrics.bind(Metric.GROUP_COUNT, () -> newest.groups());
        metrics.bind(Metric.GROUPS_LEFT_OUT, () -> newest.leftOut());
        metrics.bindAll(
                Metric.GROUP_MEMBERS, into -> newest.members().forEach((group, members) -> into.value(members, group)));
        metrics.bindAll(Metric.GROUP_LAG_RECORDS, into -> read(into, GroupFigures.Lag::records));
        metrics.bindAll(Metric.GROUP_LAG_SECONDS, into -> read(into, lag -> lag.ms() / MS_PER_SECOND));
        metrics.bindAll(Metric.GROUP_LAG_UNKNOWN, into -> {
            sumByTopic(into, GroupFigures.Lag::unknownPartitions);
            newest.queues().forEach(queue -> into.value(queue.unknownPartitions(), queue.queue(), queue.topic()));
        });
        metrics.bindAll(Metric.GROUP_DELETED_UNREAD, into -> sumByTopic(into, GroupFigures.Lag::deleted));
        metrics.bindAll(Metric.QUEUE_WAITING, into -> sum(into, QueuePartition::getWaiting));
        metrics.bindAll(Metric.QUEUE_IN_FLIGHT, into -> sum(into, QueuePartition::getInFlight));
        metrics.bindAll(Metric.QUEUE_DELAYED, into -> sum(into, QueuePartition::getDelayed));
        metrics.bindAll(Metric.QUEUE_FAILING, into -> sum(into, QueuePartition::getFailing));
        metrics.bindAll(Metric.QUEUE_DEAD_PENDING, into -> sum(into, QueuePartition::getDeadPending));
        metrics.bindAll(Metric.QUEUE_DEAD_LETTERED, into -> sum(into, QueuePartition::getDeadLettered));
        metrics.bindAll(Metric.QUEUE_DISCARDED, into -> sum(into, QueuePartition::getDiscarded));
        metrics.bindAll(
                Metric.QUEUE_OLDEST,
                into -> newest.queues().forEach(queue -> show(into, queue, (double) queue.oldestMs() / MS_PER_SECOND)));
    }

    /** Shows these figures from now on. */
    public void show(GroupFigures figures) {
        newest = figures;
    }

    public GroupFigures newest() {
        return newest;
    }

    private void sumByTopic(Readings into, ToDoubleFunction<GroupFigures.Lag> value) {
        newest.lags().stream()
                .collect(Collectors.groupingBy(
                        lag -> List.of(lag.group(), lag.topic()), Collectors.summingDouble(value)))
                .forEach((labels, sum) -> into.value(sum, labels.get(0), labels.get(1)));
    }

    private void read(Readings into, ToDoubleFunction<GroupFigures.Lag> value) {
        for (GroupFigures.Lag lag : newest.lags()) {
            if (lag.records() == 0 && lag.unknownPartitions() > 0) {
                continue;
            }
            if (lag.partition() < 0) {
                into.value(value.applyAsDouble(lag), lag.group(), lag.topic());
            } else {
                into.value(value.applyAsDouble(lag), lag.group(), lag.topic(), Integer.toString(lag.partition()));
            }
        }
    }

    private void sum(Readings into, ToDoubleFunction<QueuePartition> value) {
        newest.queues()
                .forEach(queue -> show(
                        into,
                        queue,
                        queue.partitions().stream().mapToDouble(value).sum()));
    }

    /** A lower bound of 0 says nothing, and would look like a queue that has no work. */
    private static void show(Readings into, GroupFigures.Queue queue, double value) {
        if (value > 0 || queue.unknownPartitions() == 0) {
            into.value(value, queue.queue(), queue.topic());
        }
    }
}
