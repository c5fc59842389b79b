package io.lograft.dataplane.group.image;

import io.lograft.dataplane.api.group.GroupState;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.proto.group.v1.GroupRecord;

/**
 * One group. Its parts change by records of their own, which compaction may leave in any order; so each stands without the
 * others.
 *
 * @param record the group itself; the default while only other parts are known
 * @param members who is in it
 * @param assignments what they have and shall have
 * @param offsets how far it has come
 */
public record GroupImage(GroupRecord record, Members members, Assignments assignments, Offsets offsets) {
    /** A group that does not exist. */
    public static final GroupImage NONE =
            new GroupImage(GroupRecord.getDefaultInstance(), Members.NONE, Assignments.NONE, Offsets.NONE);

    private static final int OVERHEAD_BYTES = 260;
    private static final int LIVE_BYTES = 480;

    /** Whether there is such a group. */
    public boolean exists() {
        return !record.equals(GroupRecord.getDefaultInstance());
    }

    /** Who makes its assignments. */
    public GroupType type() {
        return record.getType() == io.lograft.proto.group.v1.GroupType.GROUP_TYPE_CLASSIC
                ? GroupType.CLASSIC
                : GroupType.CONSUMER;
    }

    /** How it stands. */
    public GroupState state() {
        if (members.isEmpty()) {
            return GroupState.EMPTY;
        }
        return needsTargets() || !assignments.unsettled().isEmpty() ? GroupState.RECONCILING : GroupState.STABLE;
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
                        + membershipBytes()
                        + offsets.bytes();
    }

    boolean isNone() {
        return !exists() && members.isEmpty() && assignments.isEmpty() && offsets.size() == 0;
    }

    GroupImage with(GroupRecord changed) {
        return new GroupImage(changed, members, assignments, offsets);
    }

    GroupImage with(Members changed) {
        return new GroupImage(record, changed, assignments, offsets);
    }

    GroupImage with(Assignments changed) {
        return new GroupImage(record, members, changed, offsets);
    }

    GroupImage with(Offsets changed) {
        return new GroupImage(record, members, assignments, changed);
    }
}
