package io.lograft.dataplane.group.image;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.api.group.TransactionRef;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.proto.group.v1.AssignedTopic;
import io.lograft.proto.group.v1.AssignmentRecord;
import io.lograft.proto.group.v1.ClassicMember;
import io.lograft.proto.group.v1.GroupRecord;
import io.lograft.proto.group.v1.GroupRecordKey;
import io.lograft.proto.group.v1.GroupRecordKind;
import io.lograft.proto.group.v1.GroupTransactionRecord;
import io.lograft.proto.group.v1.MemberRecord;
import io.lograft.proto.group.v1.OffsetOrigin;
import io.lograft.proto.group.v1.OffsetRecord;
import io.lograft.proto.group.v1.PendingOffset;
import io.lograft.proto.group.v1.ReconciliationRecord;
import io.lograft.proto.group.v1.ShareClaim;
import io.lograft.proto.group.v1.SharePage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;

/** The records of groups, as operations write them. Pure; {@link GroupStateMachine} reads them. */
public final class GroupRecords {
    private GroupRecords() {}

    /** The group itself. */
    public static StateRecord group(String group, GroupRecord value) {
        return new StateRecord(key(group, GroupRecordKind.GROUP_RECORD_KIND_GROUP), value.toByteArray());
    }

    /** The group itself is gone. */
    public static StateRecord noGroup(String group) {
        return new StateRecord(key(group, GroupRecordKind.GROUP_RECORD_KIND_GROUP), null);
    }

    /** A member. */
    public static StateRecord member(Member member) {
        MemberStart start = member.start();
        MemberRecord.Builder value = MemberRecord.newBuilder()
                .setInstanceId(start.instanceId())
                .setClientId(start.clientId())
                .setClientHost(start.clientHost())
                .setRack(start.rack())
                .setConsumerProtocol(member.consumerProtocol())
                .addAllTopics(start.subscription().topics())
                .setPattern(start.subscription().pattern())
                .setPatternPrincipal(start.subscription().subscriber().principal())
                .setPatternHost(start.subscription().subscriber().host())
                .setAssignor(start.assignor())
                .setSessionTimeoutMs(start.sessionTimeoutMs())
                .setRebalanceTimeoutMs(start.rebalanceTimeoutMs());
        if (!member.classic().equals(ClassicMember.getDefaultInstance())) {
            value.setClassic(member.classic());
        }
        return new StateRecord(
                memberKey(start.group(), start.memberId(), GroupRecordKind.GROUP_RECORD_KIND_MEMBER),
                value.build().toByteArray());
    }

    /** A member is gone, with all that it had. */
    public static List<StateRecord> noMember(String group, String member) {
        return List.of(
                new StateRecord(memberKey(group, member, GroupRecordKind.GROUP_RECORD_KIND_MEMBER), null),
                new StateRecord(memberKey(group, member, GroupRecordKind.GROUP_RECORD_KIND_ASSIGNMENT), null));
    }

    /** What a member has. */
    public static StateRecord assignment(String group, String member, Assignment assignment) {
        AssignmentRecord.Builder value = AssignmentRecord.newBuilder()
                .addAllAssigned(topics(assignment.assigned()))
                .addAllTarget(topics(assignment.target()))
                .setClassic(assignment.classic());
        if (!assignment.reconciliation().equals(Reconciliation.NONE)) {
            value.setReconciliation(reconciliation(assignment.reconciliation()));
        }
        return new StateRecord(
                memberKey(group, member, GroupRecordKind.GROUP_RECORD_KIND_ASSIGNMENT),
                value.build().toByteArray());
    }

    private static ReconciliationRecord reconciliation(Reconciliation told) {
        ReconciliationRecord.Builder value = ReconciliationRecord.newBuilder()
                .setEpoch(told.epoch())
                .setPreviousEpoch(told.previousEpoch())
                .addAllRevoking(topics(told.revoking()));
        told.ownedSince()
                .forEach((epoch, partitions) ->
                        value.addOwnedBuilder().setEpoch(epoch).addAllTopics(topics(partitions)));
        return value.build();
    }

    /** A committed offset; its time is that of the record. */
    public static StateRecord offset(String group, GroupOffset offset) {
        return offset(group, offset, 0);
    }

    /** A committed offset that also records {@link Offsets#knownPartitions}. */
    public static StateRecord offset(String group, GroupOffset offset, int knownPartitions) {
        OffsetRecord value = OffsetRecord.newBuilder()
                .setOffset(offset.offset())
                .setLeaderEpoch(offset.leaderEpoch())
                .setLeaderEpochKnown(offset.hasKnownEpochZero())
                .setMetadata(offset.metadata())
                .setKnownPartitions(knownPartitions)
                .build();
        return new StateRecord(offsetKey(group, offset.id()), value.toByteArray());
    }

    /** A share group's state of one partition. */
    public static StateRecord share(
            String group, TopicIdPartition id, long startOffset, int knownPartitions, ShareClaim claim) {
        return new StateRecord(
                offsetKey(group, id),
                OffsetRecord.newBuilder()
                        .setOffset(startOffset)
                        .setLeaderEpoch(-1)
                        .setKnownPartitions(knownPartitions)
                        .setShare(claim)
                        .build()
                        .toByteArray());
    }

    /** A page of a share group; without records, it is gone. */
    public static StateRecord page(String group, TopicIdPartition id, SharePage page) {
        return new StateRecord(
                GroupRecordKey.newBuilder()
                        .setGroup(group)
                        .setKind(GroupRecordKind.GROUP_RECORD_KIND_SHARE_PAGE)
                        .setTopicId(bytes(id.topicId().toBytes()))
                        .setPartition(id.partition())
                        .setPage(page.getId())
                        .build()
                        .toByteArray(),
                page.getCount() == 0 ? null : page.toByteArray());
    }

    /** The same committed offset, as one that a cluster link has copied. */
    public static StateRecord copied(StateRecord offset, OffsetOrigin origin) {
        return changed(offset, value -> value.setOrigin(origin).clearRewoundFrom());
    }

    /** The same committed offset, with {@link Offsets#reached}. */
    public static StateRecord rewound(StateRecord offset, long from) {
        return changed(offset, value -> value.setRewoundFrom(from));
    }

    /** The same committed offset, with the leader epoch that its partition has now. */
    public static StateRecord committedInEpoch(StateRecord offset, int leaderEpoch) {
        return changed(offset, value -> value.setEpochAtCommit(leaderEpoch));
    }

    private static StateRecord changed(StateRecord offset, UnaryOperator<OffsetRecord.Builder> change) {
        try {
            return new StateRecord(
                    offset.key(),
                    change.apply(OffsetRecord.newBuilder().mergeFrom(offset.value()))
                            .build()
                            .toByteArray());
        } catch (InvalidProtocolBufferException foreign) {
            throw new IllegalArgumentException("not an offset record", foreign);
        }
    }

    /** A committed offset is gone. */
    public static StateRecord noOffset(String group, TopicIdPartition id) {
        return new StateRecord(offsetKey(group, id), null);
    }

    /** The record that commits a pending offset. */
    public static StateRecord committed(String group, PendingOffset offset) {
        return new StateRecord(
                offsetKey(group, GroupTransactions.partitionOf(offset)),
                offset.hasValue() ? offset.getValue().toByteArray() : null);
    }

    /** The inverse of {@link #committed}; null if the record is not about an offset. */
    public static PendingOffset pending(StateRecord record, long order) {
        try {
            GroupRecordKey key = GroupRecordKey.parseFrom(record.key());
            if (key.getKind() != GroupRecordKind.GROUP_RECORD_KIND_OFFSET) {
                return null;
            }
            PendingOffset.Builder offset = PendingOffset.newBuilder()
                    .setTopicId(key.getTopicId())
                    .setPartition(key.getPartition())
                    .setOrder(order);
            return (record.value() == null ? offset : offset.setValue(OffsetRecord.parseFrom(record.value()))).build();
        } catch (InvalidProtocolBufferException foreign) {
            throw new IllegalArgumentException("not a group record", foreign);
        }
    }

    /** A transaction with these pending offsets; without any, one that has ended. */
    public static StateRecord transaction(String group, TransactionRef transaction, Collection<PendingOffset> offsets) {
        return new StateRecord(
                transactionKey(group, transaction.producerId()),
                GroupTransactionRecord.newBuilder()
                        .setTransactionNumber(transaction.number())
                        .addAllOffsets(offsets)
                        .build()
                        .toByteArray());
    }

    /**
     * To accompany the deletion of these offsets: marks their pending ones as superseded. The tombstones imply that, but only until
     * compaction removes them.
     */
    public static List<StateRecord> supersede(String group, GroupTransactions transactions, PartitionSet deleted) {
        List<StateRecord> records = new ArrayList<>();
        transactions.open().forEach((producerId, open) -> {
            if (open.offsets().keySet().stream().anyMatch(deleted::contains)) {
                List<PendingOffset> offsets = new ArrayList<>();
                open.offsets()
                        .forEach((id, offset) -> offsets.add(
                                deleted.contains(id)
                                        ? offset.toBuilder().setSuperseded(true).build()
                                        : offset));
                records.add(transaction(group, new TransactionRef(producerId, open.number()), offsets));
            }
        });
        return records;
    }

    public static boolean isTransaction(StateRecord record) {
        try {
            return GroupRecordKey.parseFrom(record.key()).getKind() == GroupRecordKind.GROUP_RECORD_KIND_TRANSACTION;
        } catch (InvalidProtocolBufferException foreign) {
            throw new IllegalArgumentException("not a group record", foreign);
        }
    }

    public static StateRecord noTransaction(String group, long producerId) {
        return new StateRecord(transactionKey(group, producerId), null);
    }

    private static byte[] transactionKey(String group, long producerId) {
        return GroupRecordKey.newBuilder()
                .setGroup(group)
                .setKind(GroupRecordKind.GROUP_RECORD_KIND_TRANSACTION)
                .setProducerId(producerId)
                .build()
                .toByteArray();
    }

    private static List<AssignedTopic> topics(PartitionSet partitions) {
        List<AssignedTopic> topics = new ArrayList<>();
        partitions.forEachTopic((topic, indexes) -> {
            AssignedTopic.Builder assigned = AssignedTopic.newBuilder().setTopicId(bytes(topic.toBytes()));
            for (int index : indexes) {
                assigned.addPartitions(index);
            }
            topics.add(assigned.build());
        });
        return topics;
    }

    private static byte[] key(String group, GroupRecordKind kind) {
        return GroupRecordKey.newBuilder().setGroup(group).setKind(kind).build().toByteArray();
    }

    private static byte[] memberKey(String group, String member, GroupRecordKind kind) {
        return GroupRecordKey.newBuilder()
                .setGroup(group)
                .setKind(kind)
                .setMemberId(member)
                .build()
                .toByteArray();
    }

    private static byte[] offsetKey(String group, TopicIdPartition id) {
        return GroupRecordKey.newBuilder()
                .setGroup(group)
                .setKind(GroupRecordKind.GROUP_RECORD_KIND_OFFSET)
                .setTopicId(bytes(id.topicId().toBytes()))
                .setPartition(id.partition())
                .build()
                .toByteArray();
    }

    private static ByteString bytes(byte[] own) {
        return UnsafeByteOperations.unsafeWrap(own);
    }
}
