package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.Offsets;
import io.lograft.proto.group.v1.OffsetOrigin;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Deletes the copies of offsets that a link's source has deleted. A group that has moved to this cluster needs them, so in the topics that it
 * reads or has committed here they become its own instead.
 *
 * @param read the topics that its members read
 */
@NullMarked
public record DeleteCopies(String name, GroupImage group, Set<TopicId> read) {
    /** The partitions whose offsets a link has stored. */
    public static List<TopicIdPartition> copies(Offsets offsets) {
        return offsets.all().stream()
                .map(GroupOffset::id)
                .filter(id -> offsets.origin(id) != OffsetOrigin.OFFSET_ORIGIN_UNSPECIFIED)
                .toList();
    }

    /** Without {@code last} the request may be older than a promotion, and leaves its offsets alone. */
    Decision<StateRecord, CommitReply> decide(List<GroupOffset> deleted, boolean last) {
        Offsets stored = group.offsets();
        Set<TopicId> used = topicsUsed();
        List<TopicIdPartition> copies = deleted.stream()
                .map(GroupOffset::id)
                .distinct()
                .filter(id -> stored.origin(id) == OffsetOrigin.OFFSET_ORIGIN_LINK
                        || (last && stored.origin(id) == OffsetOrigin.OFFSET_ORIGIN_PROMOTION))
                .toList();
        List<StateRecord> records = new ArrayList<>();
        copies.forEach(id -> records.add(used.contains(id.topicId()) ? own(id) : GroupRecords.noOffset(name, id)));
        if (!copies.isEmpty()
                && copies.size() == stored.size()
                && used.isEmpty()
                && group.members().isEmpty()
                && group.transactions().open().isEmpty()) {
            records.add(GroupRecords.noGroup(name));
        }
        return new Decision<>(records, CommitReply.of(List.of()));
    }

    private Set<TopicId> topicsUsed() {
        Set<TopicId> used = new HashSet<>(read);
        used.addAll(group.transactions().unstable().topics());
        group.offsets().all().stream()
                .filter(offset -> group.offsets().origin(offset.id()) == OffsetOrigin.OFFSET_ORIGIN_UNSPECIFIED)
                .forEach(offset -> used.add(offset.id().topicId()));
        return used;
    }

    private StateRecord own(TopicIdPartition id) {
        Offsets stored = group.offsets();
        int known = stored.knownPartitions(id.topicId());
        return group.isShare()
                ? GroupRecords.share(name, id, stored.get(id).offset(), known, stored.claim(id))
                : GroupRecords.offset(name, stored.get(id), known);
    }
}
