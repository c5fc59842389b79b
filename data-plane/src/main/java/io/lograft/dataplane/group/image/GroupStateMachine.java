package io.lograft.dataplane.group.image;

import com.google.protobuf.InvalidProtocolBufferException;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.api.group.Subscriber;
import io.lograft.dataplane.coordinator.StateMachine;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.proto.group.v1.AssignedTopic;
import io.lograft.proto.group.v1.AssignmentRecord;
import io.lograft.proto.group.v1.GroupRecord;
import io.lograft.proto.group.v1.GroupRecordKey;
import io.lograft.proto.group.v1.GroupTransactionRecord;
import io.lograft.proto.group.v1.GroupType;
import io.lograft.proto.group.v1.MemberRecord;
import io.lograft.proto.group.v1.OffsetRecord;
import io.lograft.proto.group.v1.ReconciliationRecord;
import io.lograft.proto.group.v1.SharePage;
import java.util.ArrayList;
import java.util.List;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Applies the records of groups; the only writer of their images. Pure. */
public final class GroupStateMachine implements StateMachine<GroupsImage> {
    @Override
    public GroupsImage empty() {
        return GroupsImage.EMPTY;
    }

    @Override
    public GroupsImage apply(GroupsImage image, StateRecord record, long timestampMs) {
        try {
            GroupRecordKey key = GroupRecordKey.parseFrom(record.key());
            GroupImage group = image.group(key.getGroup());
            byte[] value = record.value();
            return switch (key.getKind()) {
                case GROUP_RECORD_KIND_GROUP -> image.with(key.getGroup(), group.with(groupRecord(value)));
                case GROUP_RECORD_KIND_MEMBER -> image.with(key.getGroup(), group.with(members(group, key, value)));
                case GROUP_RECORD_KIND_ASSIGNMENT ->
                    image.with(key.getGroup(), group.with(assignments(group, key, value)));
                case GROUP_RECORD_KIND_OFFSET -> {
                    TopicId topic = TopicId.fromBytes(key.getTopicId().toByteArray());
                    GroupsImage base = group.transactions().open().isEmpty()
                            ? image
                            : image.with(
                                    key.getGroup(),
                                    group.with(group.transactions()
                                            .superseded(new TopicIdPartition(topic, key.getPartition()))));
                    yield base.with(key.getGroup(), offsets(group, topic, key, value, timestampMs), topic);
                }
                case GROUP_RECORD_KIND_TRANSACTION ->
                    image.with(
                            key.getGroup(),
                            group.with(
                                    value == null
                                            ? group.transactions().without(key.getProducerId())
                                            : group.transactions()
                                                    .with(
                                                            key.getProducerId(),
                                                            GroupTransactionRecord.parseFrom(value),
                                                            timestampMs)));
                case GROUP_RECORD_KIND_SHARE_PAGE -> image.with(key.getGroup(), group.with(pages(group, key, value)));
                case GROUP_RECORD_KIND_UNSPECIFIED, UNRECOGNIZED ->
                    throw new IllegalStateException("a record of __consumer_offsets has the kind " + key.getKindValue()
                            + ", which this version does not support; run the newer version that wrote it");
            };
        } catch (InvalidProtocolBufferException notOurs) {
            throw new IllegalStateException(
                    "a record of __consumer_offsets cannot be read (" + notOurs.getMessage()
                            + "); only the coordinator may write to that topic",
                    notOurs);
        }
    }

    private static GroupRecord groupRecord(byte[] value) throws InvalidProtocolBufferException {
        if (value == null) {
            return GroupRecord.getDefaultInstance();
        }
        GroupRecord record = GroupRecord.parseFrom(value);
        if (record.getType() == GroupType.UNRECOGNIZED) {
            throw new IllegalStateException("a group has the type " + record.getTypeValue()
                    + ", which this version does not support; run the newer version that wrote it");
        }
        return record;
    }

    private static Members members(GroupImage group, GroupRecordKey key, byte[] value)
            throws InvalidProtocolBufferException {
        if (value == null) {
            return group.members().without(key.getMemberId());
        }
        MemberRecord record = MemberRecord.parseFrom(value);
        MemberStart start = new MemberStart(
                key.getGroup(),
                key.getMemberId(),
                false,
                record.getInstanceId(),
                record.getClientId(),
                record.getClientHost(),
                record.getRack(),
                new GroupSubscription(
                        record.getTopicsList(),
                        record.getPattern(),
                        new Subscriber(record.getPatternPrincipal(), record.getPatternHost())),
                record.getAssignor(),
                record.getSessionTimeoutMs(),
                record.getRebalanceTimeoutMs());
        return group.members().with(new Member(start, record.getClassic(), record.getConsumerProtocol()));
    }

    private static Assignments assignments(GroupImage group, GroupRecordKey key, byte[] value)
            throws InvalidProtocolBufferException {
        if (value == null) {
            return group.assignments().without(key.getMemberId());
        }
        AssignmentRecord record = AssignmentRecord.parseFrom(value);
        PartitionSet assigned = partitions(record.getAssignedList());
        PartitionSet target =
                record.getTargetList().equals(record.getAssignedList()) ? assigned : partitions(record.getTargetList());
        Assignment assignment = new Assignment(
                assigned,
                target,
                record.getClassic(),
                record.hasReconciliation() ? reconciliation(record.getReconciliation()) : Reconciliation.NONE);
        return group.assignments().with(key.getMemberId(), assignment);
    }

    private static Reconciliation reconciliation(ReconciliationRecord record) {
        PSortedMap<Integer, PartitionSet> owned = TreePMap.empty();
        for (var ofEpoch : record.getOwnedList()) {
            owned = owned.plus(ofEpoch.getEpoch(), partitions(ofEpoch.getTopicsList()));
        }
        return new Reconciliation(
                record.getEpoch(), record.getPreviousEpoch(), owned, partitions(record.getRevokingList()));
    }

    private static PartitionSet partitions(List<AssignedTopic> topics) {
        List<TopicIdPartition> partitions = new ArrayList<>();
        for (AssignedTopic topic : topics) {
            TopicId id = TopicId.fromBytes(topic.getTopicId().toByteArray());
            topic.getPartitionsList().forEach(index -> partitions.add(new TopicIdPartition(id, index)));
        }
        return PartitionSet.of(partitions);
    }

    private static Offsets offsets(GroupImage group, TopicId topic, GroupRecordKey key, byte[] value, long timestampMs)
            throws InvalidProtocolBufferException {
        TopicIdPartition id = new TopicIdPartition(topic, key.getPartition());
        if (value == null) {
            return group.offsets().without(id);
        }
        OffsetRecord record = OffsetRecord.parseFrom(value);
        return group.offsets()
                .with(
                        id,
                        new CommittedOffset(
                                record.getOffset(),
                                record.getLeaderEpoch(),
                                record.getLeaderEpochKnown(),
                                record.hasEpochAtCommit() ? record.getEpochAtCommit() : -1,
                                record.getMetadata(),
                                timestampMs,
                                record.getKnownPartitions(),
                                record.getOrigin(),
                                record.getRewoundFrom(),
                                record.getShare()));
    }

    private static SharePages pages(GroupImage group, GroupRecordKey key, byte[] value)
            throws InvalidProtocolBufferException {
        TopicIdPartition id =
                new TopicIdPartition(TopicId.fromBytes(key.getTopicId().toByteArray()), key.getPartition());
        return group.pages().with(id, key.getPage(), value == null ? null : SharePage.parseFrom(value));
    }
}
