package io.lograft.cli.common;

import io.lograft.base.TopicPartition;
import java.util.List;

/** Many partitions in few words. */
public final class PartitionRanges {
    private PartitionRanges() {}

    /** For example {@code flights:0-2,5 orders:1}; the partitions are in order. */
    public static String of(List<TopicPartition> partitions) {
        StringBuilder text = new StringBuilder();
        String topic = null;
        int at = 0;
        while (at < partitions.size()) {
            TopicPartition first = partitions.get(at);
            int last = at;
            while (last + 1 < partitions.size() && follows(partitions.get(last), partitions.get(last + 1))) {
                last++;
            }
            text.append(first.topic().equals(topic) ? "," : (topic == null ? "" : " ") + first.topic() + ":");
            text.append(first.partition());
            text.append(last == at ? "" : "-" + partitions.get(last).partition());
            topic = first.topic();
            at = last + 1;
        }
        return text.toString();
    }

    private static boolean follows(TopicPartition one, TopicPartition next) {
        return next.topic().equals(one.topic()) && next.partition() == one.partition() + 1;
    }
}
