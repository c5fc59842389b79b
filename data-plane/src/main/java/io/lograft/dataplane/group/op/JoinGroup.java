package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.Member;
import io.lograft.proto.group.v1.ClassicMember;
import java.util.List;

/**
 * A new member; the first one makes the group. What it gets is for {@link Rebalance} to say.
 *
 * @param start checked, with all defaults filled in
 */
public record JoinGroup(MemberStart start, GroupLimits limits) implements Operation<GroupsImage, Outcome> {
    /** UNKNOWN_MEMBER, INSTANCE_ID_IN_USE, INVALID_REQUEST (classic group), THROTTLED (a limit). */
    @Override
    public Decision<StateRecord, Outcome> decide(GroupsImage image, long nowMs) {
        GroupImage group = image.group(start.group());
        if (start.resuming()) {
            return Outcome.refused(
                    ErrorCode.UNKNOWN_MEMBER, GroupErrors.unknownMember(start.group(), start.memberId()));
        }
        Member holder = group.members().ofInstance(start.instanceId());
        if (holder != null) {
            return Outcome.refused(ErrorCode.INSTANCE_ID_IN_USE, GroupErrors.instanceInUse(start, holder));
        }
        if (group.type() == GroupType.CLASSIC && !group.members().isEmpty()) {
            return Outcome.refused(
                    ErrorCode.INVALID_REQUEST,
                    "group '" + start.group()
                            + "' has members of Kafka's classic protocol that are not consumers, or whose"
                            + " assignor sends its own data; stop them first, or use another group");
        }
        String full = GroupErrors.full(image, group, start.group(), limits);
        if (full != null) {
            return Outcome.refused(ErrorCode.THROTTLED, full);
        }
        Member member = new Member(start, ClassicMember.getDefaultInstance());
        return new Decision<>(
                List.of(
                        GroupRecords.group(
                                start.group(),
                                start.assignor().equals(GroupType.QUEUE_ASSIGNOR)
                                        ? GroupEdits.joinedQueue(group)
                                        : GroupEdits.joined(group)),
                        GroupRecords.member(member)),
                Outcome.DONE);
    }
}
