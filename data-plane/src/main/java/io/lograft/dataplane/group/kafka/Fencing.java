package io.lograft.dataplane.group.kafka;

import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.api.group.MemberRequest.Identity;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.Member;

/** Checks that a request comes from a current member. */
public final class Fencing {
    private Fencing() {}

    /** The member must exist, and hold the instance ID if it names one. */
    public static MemberError identity(GroupImage group, Identity who) {
        Member member = who.instanceId().isEmpty()
                ? group.members().get(who.memberId())
                : group.members().ofInstance(who.instanceId());
        if (member == null) {
            return MemberError.UNKNOWN_MEMBER_ID;
        }
        return member.id().equals(who.memberId()) ? MemberError.NONE : MemberError.FENCED_INSTANCE_ID;
    }

    /** The member must also use this protocol. */
    public static MemberError member(GroupImage group, Identity who, MemberProtocol protocol) {
        MemberError error = identity(group, who);
        return error == MemberError.NONE && group.members().get(who.memberId()).protocol() != protocol
                ? MemberError.UNKNOWN_MEMBER_ID
                : error;
    }

    /** A classic member must also be in this generation. */
    public static MemberError generation(GroupImage group, Identity who, int generation) {
        MemberError error = member(group, who, MemberProtocol.CLASSIC);
        return error == MemberError.NONE && group.epochOf(group.members().get(who.memberId())) != generation
                ? MemberError.ILLEGAL_GENERATION
                : error;
    }
}
