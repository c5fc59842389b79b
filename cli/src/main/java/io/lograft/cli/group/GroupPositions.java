package io.lograft.cli.group;

import io.lograft.base.TopicPartition;
import io.lograft.client.Admin;
import io.lograft.client.GroupDescription;
import io.lograft.client.GroupMemberDescription;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.TopicDescription;
import io.lograft.client.TopicSummary;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Compares what a group has committed with where the logs end. */
public final class GroupPositions {
    private final Admin admin;

    public GroupPositions(Admin admin) {
        this.admin = admin;
    }

    /** Every partition that the group has committed something in, or has given to a member; by topic and number. */
    public List<GroupPartition> of(GroupDescription group) {
        Map<TopicPartition, GroupMemberDescription> readers = new HashMap<>();
        group.members().forEach(member -> member.assigned().forEach(partition -> readers.put(partition, member)));
        Set<TopicPartition> partitions = new TreeSet<>(group.offsets().keySet());
        partitions.addAll(readers.keySet());
        Map<TopicPartition, Long> ends = logEnds(partitions);
        Map<TopicPartition, Long> starts = ends.isEmpty()
                ? Map.of()
                : admin.beginningOffsets(ends.keySet()).join();
        List<GroupPartition> positions = new ArrayList<>(partitions.size());
        for (TopicPartition partition : partitions) {
            OffsetAndMetadata committed = group.offsets().get(partition);
            positions.add(new GroupPartition(
                    partition,
                    committed == null ? null : committed.offset(),
                    starts.getOrDefault(partition, 0L),
                    ends.get(partition),
                    readers.get(partition)));
        }
        return positions;
    }

    /** Where the logs end that have a leader: one partition without keeps nobody from seeing the others. */
    private Map<TopicPartition, Long> logEnds(Set<TopicPartition> partitions) {
        Set<TopicPartition> led = new HashSet<>();
        for (TopicDescription topic : topicsOf(partitions)) {
            topic.partitions().stream()
                    .filter(each -> each.leader() >= 0)
                    .forEach(each -> led.add(new TopicPartition(topic.name(), each.partition())));
        }
        led.retainAll(partitions);
        return led.isEmpty() ? Map.of() : admin.endOffsets(led).join();
    }

    private List<TopicDescription> topicsOf(Collection<TopicPartition> partitions) {
        Set<String> names = new TreeSet<>();
        partitions.forEach(partition -> names.add(partition.topic()));
        if (!names.isEmpty()) {
            // One that was deleted a moment ago may not be forgotten by the group yet.
            names.retainAll(
                    admin.listTopics().join().stream().map(TopicSummary::name).toList());
        }
        return admin.describeTopics(names).join();
    }
}
