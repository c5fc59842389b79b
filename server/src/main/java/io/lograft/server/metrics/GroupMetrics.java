package io.lograft.server.metrics;

import io.lograft.features.api.monitoring.Readings;
import io.lograft.features.api.monitoring.ShareGroupSample;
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
            newest.shareGroups()
                    .forEach(sample -> sample.partitions().stream()
                            .collect(Collectors.groupingBy(
                                    ShareGroupSample.Partition::topic,
                                    Collectors.summingInt(partition -> partition.answered() ? 0 : 1)))
                            .forEach((topic, unknown) ->
                                    into.value(unknown, sample.group().group(), topic)));
        });
        metrics.bindAll(Metric.GROUP_DELETED_UNREAD, into -> sumByTopic(into, GroupFigures.Lag::deleted));
    }

    /** Shows these figures from now on. */
    public void show(GroupFigures figures) {
        newest = figures;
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
}
