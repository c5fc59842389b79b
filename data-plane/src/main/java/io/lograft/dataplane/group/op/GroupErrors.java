package io.lograft.dataplane.group.op;

import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.Member;

/** Messages that several operations give. Pure. */
public final class GroupErrors {
    private GroupErrors() {}

    /** For UNKNOWN_MEMBER. */
    public static String unknownMember(String group, String member) {
        return "group '" + group + "' has no member '" + member
                + "': its session timed out, or it left; rejoin with a new member id";
    }

    /** For UNKNOWN_GROUP. */
    public static String unknownGroup(String group) {
        return "there is no group '" + group + "' here; check the spelling, or list the groups";
    }

    static String notEmpty(String group, int members) {
        return "group '" + group + "' has " + members + " members; stop them first";
    }

    static String instanceInUse(MemberStart start, Member holder) {
        return "instance id '" + start.instanceId() + "' of group '" + start.group()
                + "' belongs to the active member '"
                + holder.id() + "' (client '" + holder.start().clientId() + "' at "
                + holder.start().clientHost() + "); give each process its own instance id, or stop the other one";
    }

    /** Null if there is room for one more member. */
    public static String full(GroupsImage image, GroupImage group, String name, GroupLimits limits) {
        int membersMax = GroupLimits.scaled(limits.members(), name);
        if (group.members().size() >= membersMax) {
            return "group '" + name + "' has " + group.members().size() + " members, and no more than "
                    + membersMax
                    + " are allowed (group.members.max); use fewer members, each of which can consume many partitions";
        }
        return noRoomForGroup(image, group, name, limits);
    }

    /** Null if the group exists, or may be made. */
    public static String noRoomForGroup(GroupsImage image, GroupImage group, String name, GroupLimits limits) {
        if (group.exists() || image.groups().size() < limits.groups()) {
            return null;
        }
        return "group '" + name + "' cannot be created: its coordinator has "
                + image.groups().size()
                + " groups on that partition of __consumer_offsets, and no more than " + limits.groups()
                + " are allowed; delete unused groups";
    }
}
