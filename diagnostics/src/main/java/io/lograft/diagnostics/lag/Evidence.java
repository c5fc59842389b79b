package io.lograft.diagnostics.lag;

import io.lograft.base.TopicPartition;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats the figures in a cause's evidence. */
final class Evidence {
    private static final int NAMED_MAX = 5;

    private Evidence() {}

    static String number(double value) {
        return String.format(Locale.ROOT, value > 0 && value < 1 ? "%.2f" : "%,.0f", value);
    }

    /** For example {@code 1,200 records in orders-0, orders-1}. */
    static String lagIn(List<Flow> flows) {
        long lag = Flow.sum(flows, Flow::lag);
        return number((double) lag)
                + (lag == 1 ? " record in " : " records in ")
                + named(flows.stream().map(Flow::partition).toList());
    }

    static String named(List<TopicPartition> partitions) {
        return partitions.stream()
                        .limit(NAMED_MAX)
                        .map(TopicPartition::toString)
                        .collect(Collectors.joining(", "))
                + (partitions.size() > NAMED_MAX ? " and " + (partitions.size() - NAMED_MAX) + " more partitions" : "");
    }

    static String withoutLeader(List<TopicPartition> partitions) {
        return "no leader answers for " + named(partitions)
                + ", so nothing can be read there; see `lograft cluster health`";
    }
}
