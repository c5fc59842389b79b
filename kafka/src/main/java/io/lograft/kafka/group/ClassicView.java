package io.lograft.kafka.group;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.message.ConsumerProtocolAssignment;
import org.apache.kafka.common.message.ConsumerProtocolSubscription;
import org.apache.kafka.common.protocol.MessageUtil;

/** A member's subscription and assignment as the bytes of the classic protocol, also where the coordinator assigns. Pure. */
public record ClassicView(GroupDescription group, ClusterImage image) {
    /** Every parser reads it. */
    private static final short VERSION = 0;

    /** A pattern appears as the topics that the member was assigned. */
    public byte[] subscription(GroupDescription.Member member) {
        if (group.type() == GroupType.CLASSIC) {
            return member.metadata().toByteArray();
        }
        Set<String> topics = new TreeSet<>(member.start().subscription().topics());
        byTopic(member.assigned()).assignedPartitions().forEach(assigned -> topics.add(assigned.topic()));
        return MessageUtil.toVersionPrefixedBytes(
                VERSION, new ConsumerProtocolSubscription().setTopics(List.copyOf(topics)));
    }

    /** What the member has now. */
    public byte[] assignment(GroupDescription.Member member) {
        return assignment(member, member.assigned());
    }

    /** What the member has once the group is stable. */
    public byte[] target(GroupDescription.Member member) {
        return assignment(member, member.target());
    }

    private byte[] assignment(GroupDescription.Member member, List<TopicIdPartition> partitions) {
        return group.type() == GroupType.CLASSIC
                ? member.assignment().toByteArray()
                : MessageUtil.toVersionPrefixedBytes(VERSION, byTopic(partitions));
    }

    private ConsumerProtocolAssignment byTopic(List<TopicIdPartition> partitions) {
        var assignment = new ConsumerProtocolAssignment();
        CoordinatorCalls.byTopic(partitions).forEach((id, indexes) -> {
            TopicImage topic = image.topic(id);
            if (topic != null) {
                assignment
                        .assignedPartitions()
                        .add(new ConsumerProtocolAssignment.TopicPartition()
                                .setTopic(topic.name())
                                .setPartitions(indexes));
            }
        });
        return assignment;
    }
}
