package io.lograft.diagnostics.lag;

import io.lograft.base.TopicPartition;
import io.lograft.client.Admin;
import io.lograft.client.GroupDescription;
import io.lograft.client.GroupMemberDescription;
import io.lograft.client.GroupType;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.TopicDescription;
import io.lograft.client.TopicSummary;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Compares what a group has committed with where the logs end. */
public final class GroupPositions {
    private final Admin admin;

    public GroupPositions(Admin admin) {
        this.admin = admin;
    }

    /**
     * Every partition of the topics that the group has committed something in, or has given to a member; by topic and number. A queue
     * has only the partitions that it has begun to read.
     */
    public CompletableFuture<List<GroupPartition>> of(GroupDescription group) {
        Map<TopicPartition, GroupMemberDescription> readers = new HashMap<>();
        group.members().forEach(member -> member.assigned().forEach(partition -> readers.put(partition, member)));
        Set<TopicPartition> partitions = new TreeSet<>(group.offsets().keySet());
        partitions.addAll(readers.keySet());
        return topicsOf(partitions)
                .thenCompose(topics -> {
                    if (group.type() != GroupType.SHARE) {
                        topics.forEach(topic -> topic.partitions()
                                .forEach(each -> partitions.add(new TopicPartition(topic.name(), each.partition()))));
                    }
                    return LogRanges.of(admin, topics, partitions::contains);
                })
                .thenApply(ranges -> {
                    List<GroupPartition> positions = new ArrayList<>(partitions.size());
                    for (TopicPartition partition : partitions) {
                        OffsetAndMetadata committed = group.offsets().get(partition);
                        positions.add(new GroupPartition(
                                partition,
                                committed == null ? null : committed.offset(),
                                ranges.starts().getOrDefault(partition, 0L),
                                ranges.ends().get(partition),
                                readers.get(partition)));
                    }
                    return positions;
                });
    }

    CompletableFuture<List<TopicDescription>> topicsOf(Collection<TopicPartition> partitions) {
        Set<String> names = new TreeSet<>();
        partitions.forEach(partition -> names.add(partition.topic()));
        if (names.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return admin.listTopics().thenCompose(existing -> {
            // One that was deleted a moment ago may not be forgotten by the group yet.
            names.retainAll(existing.stream().map(TopicSummary::name).toList());
            return admin.describeTopics(names);
        });
    }
}
