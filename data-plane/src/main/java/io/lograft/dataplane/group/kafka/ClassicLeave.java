package io.lograft.dataplane.group.kafka;

import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberRequest.Identity;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Decides LeaveGroup requests, with which administrators can remove members of any protocol. */
public final class ClassicLeave {
    private ClassicLeave() {}

    /** Returns one result per member. Pending members are not in the group, and leave without error. */
    public static List<MemberError> decide(GroupDraft draft, List<Identity> leaving, Set<String> pending) {
        GroupImage group = draft.group();
        Set<String> removed = new TreeSet<>();
        List<MemberError> results = new ArrayList<>();
        for (Identity named : leaving) {
            Member holder = group.members().ofInstance(named.instanceId());
            Identity who = holder != null && named.memberId().isEmpty()
                    ? new Identity(holder.id(), named.instanceId())
                    : named;
            MemberError error = pending.contains(who.memberId()) ? MemberError.NONE : Fencing.identity(group, who);
            results.add(
                    error == MemberError.NONE && !removed.add(who.memberId()) ? MemberError.UNKNOWN_MEMBER_ID : error);
        }
        draft.remove(removed);
        return results;
    }
}
