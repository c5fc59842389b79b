package io.lograft.dataplane.group.classic;

import io.lograft.base.Decision;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.Member;
import io.lograft.proto.group.v1.ClassicGroup;
import io.lograft.proto.group.v1.ClassicMember;
import io.lograft.proto.group.v1.ClassicProtocol;
import io.lograft.proto.group.v1.GroupRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * A member joins, or joins again, for the next generation. A new member, other protocols, or the leader's wish begin one; a
 * follower that comes again with the same protocols does not.
 *
 * @param start who it is; its subscription is empty, since only the leader understands the protocols' metadata
 * @param protocolType what the members use the group for
 * @param protocols those that it speaks, the preferred one first
 */
public record JoinClassicGroup(
        MemberStart start, String protocolType, List<ClassicProtocol> protocols, GroupLimits limits)
        implements Operation<GroupsImage, ClassicError> {
    /** INCONSISTENT_GROUP_PROTOCOL, GROUP_MAX_SIZE_REACHED. */
    @Override
    public Decision<StateRecord, ClassicError> decide(GroupsImage image, long nowMs) {
        GroupImage group = image.group(start.group());
        Member known = group.members().get(start.memberId());
        ClassicError refused = check(image, group, known);
        if (refused != ClassicError.NONE) {
            return Decision.noChange(refused);
        }
        boolean begins = ClassicPhase.of(group) != ClassicPhase.PREPARING && needsGeneration(group, known);
        int epoch = group.record().getEpoch() + (begins ? 1 : 0);
        List<StateRecord> records = new ArrayList<>();
        if (begins) {
            records.add(GroupRecords.group(start.group(), next(group, epoch)));
        }
        ClassicMember classic = ClassicMember.newBuilder()
                .addAllProtocols(protocols)
                .setJoinedEpoch(epoch)
                .build();
        Member joined = new Member(start, classic);
        if (!joined.equals(known)) {
            records.add(GroupRecords.member(joined));
        }
        return new Decision<>(records, ClassicError.NONE);
    }

    private ClassicError check(GroupsImage image, GroupImage group, Member known) {
        boolean empty = group.members().isEmpty();
        boolean sameUse = group.type() == GroupType.CLASSIC
                && group.record().getClassic().getProtocolType().equals(protocolType);
        if (protocols.isEmpty() || !empty && !sameUse) {
            return ClassicError.INCONSISTENT_GROUP_PROTOCOL;
        }
        List<List<ClassicProtocol>> all = new ArrayList<>(List.of(protocols));
        group.members().all().stream()
                .filter(member -> !member.id().equals(start.memberId()))
                .forEach(member -> all.add(member.classic().getProtocolsList()));
        if (Classic.common(all).isEmpty()) {
            return ClassicError.INCONSISTENT_GROUP_PROTOCOL;
        }
        boolean full = group.members().size() >= limits.members()
                || !group.exists() && image.groups().size() >= limits.groups();
        return known == null && full ? ClassicError.GROUP_MAX_SIZE_REACHED : ClassicError.NONE;
    }

    private boolean needsGeneration(GroupImage group, Member known) {
        return known == null
                || !known.classic().getProtocolsList().equals(protocols)
                || group.record().getClassic().getLeader().equals(known.id());
    }

    private GroupRecord next(GroupImage group, int epoch) {
        ClassicGroup.Builder classic =
                group.type() == GroupType.CLASSIC ? group.record().getClassic().toBuilder() : ClassicGroup.newBuilder();
        return group.record().toBuilder()
                .setType(io.lograft.proto.group.v1.GroupType.GROUP_TYPE_CLASSIC)
                .setEpoch(epoch)
                .clearAssignor()
                .setEmptySinceMs(0)
                .setClassic(classic.setProtocolType(protocolType))
                .build();
    }
}
