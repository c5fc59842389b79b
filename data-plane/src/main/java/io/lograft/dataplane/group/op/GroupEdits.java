package io.lograft.dataplane.group.op;

import io.lograft.dataplane.group.assign.Assignors;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.proto.group.v1.GroupRecord;
import io.lograft.proto.group.v1.GroupType;

/** Changes of a group's own record that several operations make. Pure. */
public final class GroupEdits {
    private GroupEdits() {}

    /** One epoch on, for a new member that the coordinator assigns to. */
    public static GroupRecord joined(GroupImage group) {
        GroupRecord.Builder next = next(group).toBuilder()
                .setType(GroupType.GROUP_TYPE_CONSUMER)
                .clearClassic()
                .setEmptySinceMs(0);
        if (next.getAssignor().isEmpty()) {
            next.setAssignor(Assignors.DEFAULT.name());
        }
        return next.build();
    }

    /** As {@link #joined}, for a share group. Its members' epoch is that of the targets, and 0 would mean a join. */
    public static GroupRecord joinedQueue(GroupImage group) {
        return group.record().toBuilder()
                .setType(GroupType.GROUP_TYPE_SHARE)
                .setAssignor(ShareTargets.ASSIGNOR)
                .setEmptySinceMs(0)
                .setTargetEpoch(Math.max(1, group.generation()))
                .setEpoch(Math.max(1, group.record().getEpoch()) + 1)
                .build();
    }

    /** One epoch on, with members: targets are to be made again. */
    public static GroupRecord next(GroupImage group) {
        return group.record().toBuilder().setEpoch(nextEpoch(group)).build();
    }

    /** One epoch on, without members: there is nothing to assign. */
    public static GroupRecord emptied(GroupImage group, long nowMs) {
        int epoch = nextEpoch(group);
        GroupRecord.Builder emptied = group.record().toBuilder();
        if (group.isClassic()) {
            emptied.getClassicBuilder().clearProtocol().clearLeader();
        }
        return emptied.setEpoch(epoch)
                .setTargetEpoch(epoch)
                .setEmptySinceMs(nowMs)
                .build();
    }

    /** All changes during a classic rebalance lead to the same generation. */
    private static int nextEpoch(GroupImage group) {
        return (group.isClassic() ? group.generation() : group.record().getEpoch()) + 1;
    }
}
