package io.lograft.dataplane.group.image;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupPhase;
import io.lograft.dataplane.api.group.GroupState;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.proto.group.v1.GroupRecord;
import io.lograft.proto.group.v1.ShareClaim;

/**
 * One group. Its parts change by records of their own, which compaction may leave in any order; so each stands without the
 * others.
 *
 * @param record the group itself; the default while only other parts are known
 * @param members who is in it
 * @param assignments what they have and shall have
 * @param offsets how far it has come
 */
public record GroupImage(
        GroupRecord record,
        Members members,
        Assignments assignments,
        Offsets offsets,
        GroupTransactions transactions,
        SharePages pages) {
    /** A group that does not exist. */
    public static final GroupImage NONE = new GroupImage(
            GroupRecord.getDefaultInstance(),
            Members.NONE,
            Assignments.NONE,
            Offsets.NONE,
            GroupTransactions.NONE,
            SharePages.NONE);

    /** The protocol type of consumers. */
    public static final String CONSUMER_TYPE = "consumer";

    private static final int OVERHEAD_BYTES = 260;
    private static final int LIVE_BYTES = 480;

    /** Whether there is such a group. */
    public boolean exists() {
        return !record.equals(GroupRecord.getDefaultInstance());
    }

    /** Who makes its assignments. */
    public GroupType type() {
        return switch (record.getType()) {
            case GROUP_TYPE_CLASSIC -> GroupType.CLASSIC;
            case GROUP_TYPE_SHARE -> GroupType.SHARE;
            default -> GroupType.CONSUMER;
        };
    }

    public boolean isShare() {
        return type() == GroupType.SHARE;
    }

    /** The partition's claim with all of its pages. */
    public ShareClaim claimWithPages(TopicIdPartition id) {
        ShareClaim claim = offsets.claim(id);
        return claim.getToken() == 0
                ? claim
                : claim.toBuilder().addAllPages(pages.of(id).values()).build();
    }

    /** How it stands. */
    public GroupState state() {
        return phase().state();
    }

    public GroupPhase phase() {
        if (members.isEmpty()) {
            return GroupPhase.EMPTY;
        }
        if (isShare()) {
            return GroupPhase.STABLE;
        }
        if (needsTargets()) {
            return isClassic() ? GroupPhase.PREPARING_REBALANCE : GroupPhase.ASSIGNING;
        }
        if (isClassic()) {
            return record.getClassic().getAssignedGeneration() < generation()
                    ? GroupPhase.COMPLETING_REBALANCE
                    : GroupPhase.STABLE;
        }
        return members.all().stream().allMatch(this::isReconciled) ? GroupPhase.STABLE : GroupPhase.RECONCILING;
    }

    private boolean isReconciled(Member member) {
        return assignments.of(member.id()).settled()
                && (member.protocol() == MemberProtocol.GRPC || !isBehind(member.id()));
    }

    /** Whether a Kafka member has a newer epoch or assignment to learn, or partitions to release. */
    public boolean isBehind(String member) {
        Assignment assignment = assignments.of(member);
        Reconciliation told = assignment.reconciliation();
        return told.epoch() < generation()
                || !assignment.revoked().isEmpty()
                || !told.granted().equals(assignment.assigned());
    }

    public boolean isClassic() {
        return type() == GroupType.CLASSIC;
    }

    /** The generation of a classic group; otherwise the epoch of the targets. */
    public int generation() {
        return record.getTargetEpoch();
    }

    /** The generation or member epoch that the member's requests must carry. */
    public int epochOf(Member member) {
        return isClassic() || isShare() || member.protocol() == MemberProtocol.GRPC
                ? generation()
                : assignments.of(member.id()).reconciliation().epoch();
    }

    /** Empty for a classic group that has only been used to store offsets. */
    public String protocolType() {
        if (isShare()) {
            return "share";
        }
        return isClassic() ? record.getClassic().getProtocolType() : CONSUMER_TYPE;
    }

    /** Members, subscriptions or topics changed since the targets were made. */
    public boolean needsTargets() {
        return record.getTargetEpoch() < record.getEpoch();
    }

    /** Estimated heap use of the members, their sessions and their assignments. */
    public long membershipBytes() {
        return (members.isEmpty() ? 0 : LIVE_BYTES) + members.bytes() + assignments.bytes();
    }

    /** The name is held by the image, by the coordinator, and by the index of each topic with offsets. */
    long bytes(String name) {
        return isNone()
                ? 0
                : OVERHEAD_BYTES
                        + HeapBytes.of(name) * (2 + offsets.topics().size())
                        + HeapBytes.of(record.getClassic().getProtocolType())
                        + membershipBytes()
                        + offsets.bytes()
                        + transactions.bytes()
                        + pages.bytes();
    }

    boolean isNone() {
        return !exists()
                && members.isEmpty()
                && assignments.isEmpty()
                && offsets.size() == 0
                && transactions.bytes() == 0
                && pages.bytes() == 0;
    }

    GroupImage with(GroupRecord changed) {
        return new GroupImage(changed, members, assignments, offsets, transactions, pages);
    }

    GroupImage with(Members changed) {
        return new GroupImage(record, changed, assignments, offsets, transactions, pages);
    }

    GroupImage with(Assignments changed) {
        return new GroupImage(record, members, changed, offsets, transactions, pages);
    }

    GroupImage with(Offsets changed) {
        return new GroupImage(record, members, assignments, changed, transactions, pages);
    }

    GroupImage with(GroupTransactions changed) {
        return new GroupImage(record, members, assignments, offsets, changed, pages);
    }

    GroupImage with(SharePages changed) {
        return new GroupImage(record, members, assignments, offsets, transactions, changed);
    }
}
