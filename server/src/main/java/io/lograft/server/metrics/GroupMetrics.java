package io.lograft.server.metrics;

import io.lograft.proto.v1.QueuePartition;
import io.lograft.server.lag.GroupFigures;
import java.util.function.ToDoubleFunction;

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
        metrics.bindAll(Metric.QUEUE_WAITING, into -> sum(into, QueuePartition::getWaiting));
        metrics.bindAll(Metric.QUEUE_IN_FLIGHT, into -> sum(into, QueuePartition::getInFlight));
        metrics.bindAll(Metric.QUEUE_DELAYED, into -> sum(into, QueuePartition::getDelayed));
        metrics.bindAll(Metric.QUEUE_FAILING, into -> sum(into, QueuePartition::getFailing));
        metrics.bindAll(Metric.QUEUE_DEAD_PENDING, into -> sum(into, QueuePartition::getDeadPending));
        metrics.bindAll(Metric.QUEUE_DEAD_LETTERED, into -> sum(into, QueuePartition::getDeadLettered));
        metrics.bindAll(Metric.QUEUE_DISCARDED, into -> sum(into, QueuePartition::getDiscarded));
        metrics.bindAll(
                Metric.QUEUE_OLDEST,
                into -> newest.queues()
                        .forEach(queue ->
                                into.value((double) queue.oldestMs() / MS_PER_SECOND, queue.queue(), queue.topic())));
    }

    /** Shows these figures from now on. */
    public void show(GroupFigures figures) {
        newest = figures;
    }

    private void read(Readings into, ToDoubleFunction<GroupFigures.Lag> value) {
        for (GroupFigures.Lag lag : newest.lags()) {
            if (lag.partition() < 0) {
                into.value(value.applyAsDouble(lag), lag.group(), lag.topic());
            } else {
                into.value(value.applyAsDouble(lag), lag.group(), lag.topic(), Integer.toString(lag.partition()));
            }
        }
    }

    private void sum(Readings into, ToDoubleFunction<QueuePartition> value) {
        newest.queues()
                .forEach(queue -> into.value(
                        queue.partitions().stream().mapToDouble(value).sum(), queue.queue(), queue.topic()));
    }
}
