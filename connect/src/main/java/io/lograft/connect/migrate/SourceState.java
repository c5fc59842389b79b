package io.lograft.connect.migrate;

import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/**
 * What must stay unchanged on Kafka before the switch.
 *
 * @param offsets the committed offsets on the migrated topics, by group
 * @param blockers groups and transactions that prevent the switch
 */
record SourceState(
        Map<TopicPartition, Long> ends,
        Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets,
        Set<String> blockers) {
    static SourceState read(Cluster source, Collection<TopicDescription> topics, Pattern groups)
            throws IOException, InterruptedException {
        Map<TopicPartition, Long> ends = source.ends(Cluster.partitions(topics));
        Set<String> blockers = new TreeSet<>();
        source.reader().ends(ends.keySet()).forEach((partition, stable) -> {
            if (stable < ends.getOrDefault(partition, 0L)) {
                blockers.add("topic " + partition.topic() + " has an open transaction on Kafka");
            }
        });
        Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets = new TreeMap<>();
        for (GroupListing group : source.groups()) {
            String id = group.groupId();
            if (!groups.matcher(id).matches()) {
                continue;
            }
            if (group.type().equals(Optional.of(GroupType.SHARE))) {
                blockers.add("share group " + id + " cannot be migrated (exclude it with --groups)");
                continue;
            }
            Map<TopicPartition, OffsetAndMetadata> committed = source.offsets(id);
            // A new consumer has committed nothing, but may be reading a migrated topic.
            boolean starting = committed.isEmpty() && group.protocol().equals("consumer");
            committed.keySet().retainAll(ends.keySet());
            if (!committed.isEmpty()) {
                offsets.put(id, committed);
            }
            if ((starting || !committed.isEmpty()) && source.isActive(group)) {
                blockers.add("stop group " + id + " on Kafka");
            }
        }
        return new SourceState(ends, offsets, blockers);
    }
}
