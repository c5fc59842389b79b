package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.Offsets;
import io.lograft.proto.group.v1.GroupRecord;
import io.lograft.proto.group.v1.GroupType;
import io.lograft.proto.group.v1.OffsetOrigin;
import java.util.ArrayList;
import java.util.List;

/**
 * Sets offsets of a group without members, from outside; makes the group if need be.
 *
 * @param reset by an operator, which says nothing about the group's consumers
 */
public record SetOffsets(
        String group, List<GroupOffset> offsets, TopicCatalog topics, GroupLimits limits, boolean reset)
        implements Operation<GroupsImage, CommitReply> {
    /** How old the group's record of its last use may be: so that not every commit writes two records. */
    public static final long EMPTY_SINCE_PRECISION_MS = 60_000;

    /** GROUP_NOT_EMPTY, THROTTLED (a limit); and for single offsets UNKNOWN_TOPIC, INVALID_REQUEST. */
    @Override
    public Decision<StateRecord, CommitReply> decide(GroupsImage image, long nowMs) {
        GroupImage before = image.group(group);
        if (!before.members().isEmpty()) {
            return CommitReply.refused(
                    ErrorCode.GROUP_NOT_EMPTY,
                    GroupErrors.notEmpty(group, before.members().size()));
        }
        String noRoom = GroupErrors.noRoomForGroup(image, before, group, limits);
        if (noRoom != null) {
            return CommitReply.refused(ErrorCode.THROTTLED, noRoom);
        }
        for (GroupOffset offset : offsets) {
            if (reset && lowersCopy(offset, before.offsets())) {
                return CommitReply.refused(
                        ErrorCode.INVALID_REQUEST,
                        "a cluster link copies the offsets of group '" + group + "' in topic '"
                                + topics.topic(offset.id().topicId()).name()
                                + "', and raises them whenever the source commits a higher one; reset them at the source, or promote the topic first");
            }
        }
        CheckedOffsets checked = CheckedOffsets.of(group, offsets, topics, before.offsets());
        List<StateRecord> records = new ArrayList<>(checked.records());
        boolean unmarked = !reset && !before.record().getGrpcUsed();
        if (!records.isEmpty() && (unmarked || nowMs - before.record().getEmptySinceMs() > EMPTY_SINCE_PRECISION_MS)) {
            records.add(GroupRecords.group(group, used(before, nowMs, reset)));
        }
        return new Decision<>(records, CommitReply.of(checked.refused()));
    }

    private boolean lowersCopy(GroupOffset offset, Offsets stored) {
        GroupOffset known = stored.get(offset.id());
        return known != null
                && offset.offset() < known.offset()
                && stored.origin(offset.id()) == OffsetOrigin.OFFSET_ORIGIN_LINK
                && topics.isMirrored(offset.id().topicId());
    }

    static GroupRecord used(GroupImage group, long nowMs, boolean reset) {
        GroupRecord.Builder used = group.record().toBuilder()
                .setEmptySinceMs(nowMs)
                .setGrpcUsed(group.record().getGrpcUsed() || !reset);
        return group.exists()
                ? used.build()
                : used.setType(GroupType.GROUP_TYPE_CONSUMER).build();
    }
}
