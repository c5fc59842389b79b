package io.lograft.broker.group;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Messages;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.MemberAssignment;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.api.group.Subscriber;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.v1.Assignment;
import io.lograft.proto.v1.DescribeGroupResponse;
import io.lograft.proto.v1.GroupMember;
import io.lograft.proto.v1.GroupState;
import io.lograft.proto.v1.GroupType;
import io.lograft.proto.v1.OffsetError;
import io.lograft.proto.v1.Subscription;
import io.lograft.proto.v1.TopicPartitions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/** Between the values of the group coordinator and their messages, which name topics as well. Thread-safe. */
public final class GroupMessages {
    private static final int PARTITIONS_MAX = 10_000;

    private final Supplier<ClusterImage> image;

    /** @param image where the names of topics come from */
    public GroupMessages(Supplier<ClusterImage> image) {
        this.image = image;
    }

    // ---- what clients say

    public static MemberStart start(io.lograft.proto.v1.MemberStart start, String host, Subscriber subscriber) {
        return new MemberStart(
                start.getGroup(),
                start.getMemberId(),
                start.getResuming(),
                start.getInstanceId(),
                start.getClientId(),
                host,
                start.getRack(),
                subscription(start.getSubscription(), subscriber),
                start.getAssignor(),
                Integer.toUnsignedLong(start.getSessionTimeoutMs()),
                Integer.toUnsignedLong(start.getRebalanceTimeoutMs()));
    }

    public static GroupSubscription subscription(Subscription subscription, Subscriber subscriber) {
        return new GroupSubscription(subscription.getTopicsList(), subscription.getPattern(), subscriber);
    }

    /** As {@link #offsets}. An offset without a leader epoch gets its partition's, which detects any truncation from now on. */
    public List<GroupOffset> offsetsToCommit(List<io.lograft.proto.v1.GroupOffset> offsets) {
        return withEpochs(offsets, current -> current);
    }

    /**
     * As {@link #offsets}, for a transaction. This node's metadata may be behind, and too low an epoch would make the next consumer
     * process committed input again, so an omitted one stays unknown; clients ask the partition's leader for it.
     */
    public List<GroupOffset> transactionalOffsets(List<io.lograft.proto.v1.GroupOffset> offsets) {
        return withEpochs(offsets, current -> -1);
    }

    private List<GroupOffset> withEpochs(List<io.lograft.proto.v1.GroupOffset> offsets, IntUnaryOperator ifOmitted) {
        requireAtMost(offsets.size(), "offsets");
        return offsets(offsets.stream()
                .map(offset -> withLeaderEpoch(offset, ifOmitted))
                .toList());
    }

    private io.lograft.proto.v1.GroupOffset withLeaderEpoch(
            io.lograft.proto.v1.GroupOffset offset, IntUnaryOperator ifOmitted) {
        if (offset.getLeaderEpoch() > 0 || (offset.getLeaderEpoch() == 0 && offset.getLeaderEpochKnown())) {
            return offset;
        }
        PartitionImage partition =
                image.get().partition(requireValid(Messages.partition(offset.getTopicId(), offset.getPartition())));
        return offset.toBuilder()
                .setLeaderEpoch(partition == null ? -1 : ifOmitted.applyAsInt(partition.leaderEpoch()))
                .build();
    }

    /** @throws LograftException {@code INVALID_REQUEST}: too many, or a malformed id */
    public static List<GroupOffset> offsets(List<io.lograft.proto.v1.GroupOffset> offsets) {
        requireAtMost(offsets.size(), "offsets");
        List<GroupOffset> read = new ArrayList<>(offsets.size());
        for (io.lograft.proto.v1.GroupOffset offset : offsets) {
            TopicIdPartition id = Messages.partition(offset.getTopicId(), offset.getPartition());
            read.add(new GroupOffset(
                    requireValid(id), offset.getOffset(), offset.getLeaderEpoch(), offset.getMetadata(), 0));
        }
        return read;
    }

    /** @throws LograftException {@code INVALID_REQUEST}: too many, or a malformed id */
    public static List<TopicIdPartition> partitions(List<TopicPartitions> topics) {
        long count = 0;
        for (TopicPartitions topic : topics) {
            count += topic.getPartitionsCount();
        }
        requireAtMost(count, "partitions");
        List<TopicIdPartition> read = new ArrayList<>((int) count);
        for (TopicPartitions topic : topics) {
            for (int index : topic.getPartitionsList()) {
                read.add(requireValid(Messages.partition(topic.getTopicId(), index)));
            }
        }
        return read;
    }

    private static void requireAtMost(long count, String what) {
        if (count > PARTITIONS_MAX) {
            throw new LograftException(
                    ErrorCode.INVALID_REQUEST,
                    "the request has " + count + " " + what + "; allowed: " + PARTITIONS_MAX + "; send it in several");
        }
    }

    private static TopicIdPartition requireValid(TopicIdPartition id) {
        if (id == null) {
            throw new LograftException(
                    ErrorCode.INVALID_REQUEST,
                    "topic_id is not 16 bytes, or partition too large; take the topic's ID from DescribeTopics");
        }
        return id;
    }

    // ---- what they are told

    public Assignment assignment(MemberAssignment assignment) {
        return Assignment.newBuilder()
                .setAssignment(assignment.number())
                .setGroupEpoch(assignment.groupEpoch())
                .addAllPartitions(byTopic(assignment.partitions()))
                .addAllOffsets(offsetMessages(assignment.offsets()))
                .build();
    }

    public List<io.lograft.proto.v1.GroupOffset> offsetMessages(List<GroupOffset> offsets) {
        ClusterImage topics = image.get();
        return offsets.stream()
                .map(offset -> io.lograft.proto.v1.GroupOffset.newBuilder()
                        .setTopicId(Messages.bytes(offset.id().topicId()))
                        .setTopic(name(topics, offset.id().topicId()))
                        .setPartition(offset.id().partition())
                        .setOffset(offset.offset())
                        .setLeaderEpoch(offset.leaderEpoch())
                        .setLeaderEpochKnown(offset.hasKnownEpochZero())
                        .setMetadata(offset.metadata())
                        .setCommittedAtMs(offset.committedAtMs())
                        .build())
                .toList();
    }

    public static List<OffsetError> refused(List<RefusedOffset> refused) {
        return refused.stream()
                .map(offset -> OffsetError.newBuilder()
                        .setTopicId(Messages.bytes(offset.id().topicId()))
                        .setPartition(offset.id().partition())
                        .setError(Messages.error(offset.error(), offset.message()))
                        .build())
                .toList();
    }

    public static io.lograft.proto.v1.GroupSummary summary(GroupSummary group) {
        return io.lograft.proto.v1.GroupSummary.newBuilder()
                .setGroup(group.group())
                .setState(state(group.state()))
                .setType(type(group.type()))
                .setMembers(group.members())
                .build();
    }

    DescribeGroupResponse description(GroupDescription group, VisibleTopics visible) {
        return DescribeGroupResponse.newBuilder()
                .setGroup(group.group())
                .setState(state(group.state()))
                .setType(type(group.type()))
                .setGroupEpoch(group.groupEpoch())
                .setAssignor(group.assignor())
                .addAllMembers(group.members().stream()
                        .map(member -> member(member, visible))
                        .toList())
                .addAllOffsets(offsetMessages(visible.offsets(group.offsets())))
                .build();
    }

    private GroupMember member(GroupDescription.Member member, VisibleTopics visible) {
        MemberStart start = member.start();
        return GroupMember.newBuilder()
                .setMemberId(start.memberId())
                .setInstanceId(start.instanceId())
                .setClientId(start.clientId())
                .setClientHost(start.clientHost())
                .setRack(start.rack())
                .setSubscription(Subscription.newBuilder()
                        .addAllTopics(visible.names(start.subscription().topics()))
                        .setPattern(start.subscription().pattern()))
                .addAllAssigned(byTopic(visible.partitions(member.assigned())))
                .addAllTarget(byTopic(visible.partitions(member.target())))
                .build();
    }

    private static GroupState state(io.lograft.dataplane.api.group.GroupState state) {
        return switch (state) {
            case EMPTY -> GroupState.GROUP_STATE_EMPTY;
            case RECONCILING -> GroupState.GROUP_STATE_RECONCILING;
            case STABLE -> GroupState.GROUP_STATE_STABLE;
        };
    }

    private static GroupType type(io.lograft.dataplane.api.group.GroupType type) {
        return switch (type) {
            case CONSUMER -> GroupType.GROUP_TYPE_CONSUMER;
            case CLASSIC -> GroupType.GROUP_TYPE_CLASSIC;
            case SHARE -> GroupType.GROUP_TYPE_SHARE;
        };
    }

    /** One message for each run of partitions of the same topic; they come sorted. */
    private List<TopicPartitions> byTopic(List<TopicIdPartition> partitions) {
        ClusterImage topics = image.get();
        List<TopicPartitions> grouped = new ArrayList<>();
        TopicPartitions.Builder current = null;
        TopicId topic = null;
        for (TopicIdPartition id : partitions) {
            if (!id.topicId().equals(topic)) {
                if (current != null) {
                    grouped.add(current.build());
                }
                topic = id.topicId();
                current = TopicPartitions.newBuilder()
                        .setTopicId(Messages.bytes(topic))
                        .setTopic(name(topics, topic));
            }
            current.addPartitions(id.partition());
        }
        if (current != null) {
            grouped.add(current.build());
        }
        return grouped;
    }

    /** For example {@code orders-3}. */
    public String partitionName(TopicIdPartition id) {
        return name(image.get(), id.topicId()) + "-" + id.partition();
    }

    /** Empty for a topic that is gone. */
    private static String name(ClusterImage topics, TopicId id) {
        TopicImage topic = topics.topic(id);
        return topic == null ? "" : topic.name();
    }
}
