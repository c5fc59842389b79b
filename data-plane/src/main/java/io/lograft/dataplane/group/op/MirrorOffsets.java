package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.OffsetCopy;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.Offsets;
import io.lograft.proto.group.v1.OffsetOrigin;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Stores the offsets that a cluster link has brought, and makes the group if need be. */
@NullMarked
public record MirrorOffsets(
        String group, List<GroupOffset> offsets, OffsetCopy copy, TopicCatalog topics, GroupLimits limits)
        implements Operation<GroupsImage, CommitReply> {
    /** THROTTLED (a limit); and for single offsets UNKNOWN_TOPIC, INVALID_REQUEST. */
    @Override
    public Decision<StateRecord, CommitReply> decide(GroupsImage image, long nowMs) {
        GroupImage before = image.group(group);
        Set<TopicId> read = topicsRead(before);
        if (copy == OffsetCopy.DELETE || copy == OffsetCopy.DELETE_LAST) {
            return new DeleteCopies(group, before, read).decide(offsets, copy == OffsetCopy.DELETE_LAST);
        }
        List<GroupOffset> changed = offsets.stream()
                .filter(offset -> (copy == OffsetCopy.LOWER
                                || copy == OffsetCopy.RESTORE
                                || !read.contains(offset.id().topicId()))
                        && replaces(offset, before.offsets()))
                .map(offset -> lowered(offset, before.offsets().get(offset.id())))
                .toList();
        String noRoom = changed.isEmpty() ? null : GroupErrors.noRoomForGroup(image, before, group, limits);
        if (noRoom != null) {
            return CommitReply.refused(ErrorCode.THROTTLED, noRoom);
        }
        CheckedOffsets checked = CheckedOffsets.of(
                group,
                changed.stream().filter(offset -> !keepsWindow(before, offset)).toList(),
                topics,
                before.offsets());
        List<StateRecord> records = new ArrayList<>(checked.records());
        changed.stream()
                .filter(offset -> keepsWindow(before, offset))
                .forEach(offset -> records.add(GroupRecords.share(
                        group,
                        offset.id(),
                        offset.offset(),
                        before.offsets().knownPartitions(offset.id().topicId()),
                        before.offsets().claim(offset.id()))));
        records.replaceAll(record -> GroupRecords.copied(
                record,
                copy == OffsetCopy.LAST || copy == OffsetCopy.RESTORE
                        ? OffsetOrigin.OFFSET_ORIGIN_PROMOTION
                        : OffsetOrigin.OFFSET_ORIGIN_LINK));
        // A group that the source still has must not expire here.
        if ((!records.isEmpty() || (copy == OffsetCopy.FOLLOW && before.exists()))
                && before.members().isEmpty()
                && nowMs - before.record().getEmptySinceMs() > SetOffsets.EMPTY_SINCE_PRECISION_MS) {
            records.add(GroupRecords.group(group, SetOffsets.used(before, nowMs, true)));
        }
        return new Decision<>(records, CommitReply.of(checked.refused()));
    }

    /** A queue whose start offset stays still knows which later records are finished. Its next leader truncates that window by itself. */
    private static boolean keepsWindow(GroupImage group, GroupOffset next) {
        GroupOffset known = group.offsets().get(next.id());
        return group.isShare() && known != null && known.offset() == next.offset();
    }

    private boolean replaces(GroupOffset offset, Offsets stored) {
        GroupOffset known = stored.get(offset.id());
        if (known == null) {
            return copy != OffsetCopy.LOWER;
        }
        OffsetOrigin origin = stored.origin(offset.id());
        boolean followed = origin == OffsetOrigin.OFFSET_ORIGIN_LINK;
        boolean differs = known.offset() != offset.offset() || !known.metadata().equals(offset.metadata());
        boolean ahead = offset.offset() > stored.reached(offset.id());
        return switch (copy) {
            case RESTORE, DELETE, DELETE_LAST -> false;
            case LOWER -> !followed || known.offset() > offset.offset();
            case FOLLOW -> followed ? differs : ahead;
            case LAST -> origin != OffsetOrigin.OFFSET_ORIGIN_UNSPECIFIED || ahead;
        };
    }

    private GroupOffset lowered(GroupOffset offset, @Nullable GroupOffset known) {
        return copy == OffsetCopy.LOWER && known != null && known.offset() <= offset.offset() ? known : offset;
    }

    private Set<TopicId> topicsRead(GroupImage group) {
        Set<TopicId> read = new HashSet<>();
        group.members()
                .ids()
                .forEach(member ->
                        read.addAll(group.assignments().of(member).target().topics()));
        group.members().subscriptions().stream()
                .flatMap(subscription -> subscription.topics().stream())
                .map(topics::topic)
                .filter(Objects::nonNull)
                .forEach(topic -> read.add(topic.id()));
        return read;
    }
}
