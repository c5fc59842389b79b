package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.PartitionSet;
import java.util.List;
import java.util.Map;

/** A member commits how far it has come. What fences it is ownership: another may read what it has released. */
public record CommitOffsets(
        String group,
        String member,
        List<GroupOffset> offsets,
        TopicCatalog topics,
        Map<TopicId, Integer> firstPartitionCounts)
        implements Operation<GroupsImage, CommitReply> {
    /** For a group whose topics have not grown since they were first assigned. */
    public CommitOffsets(String group, String member, List<GroupOffset> offsets, TopicCatalog topics) {
        this(group, member, offsets, topics, Map.of());
    }

    /** The same commit with other offsets. */
    public CommitOffsets with(List<GroupOffset> others) {
        return new CommitOffsets(group, member, others, topics, firstPartitionCounts);
    }

    /** UNKNOWN_MEMBER; and for single offsets NOT_ASSIGNED, UNKNOWN_TOPIC, INVALID_REQUEST. */
    @Override
    public Decision<StateRecord, CommitReply> decide(GroupsImage image, long nowMs) {
        GroupImage before = image.group(group);
        if (before.members().get(member) == null) {
            return CommitReply.refused(ErrorCode.UNKNOWN_MEMBER, GroupErrors.unknownMember(group, member));
        }
        PartitionSet assigned = before.assignments().of(member).assigned();
        CheckedOffsets checked = CheckedOffsets.of(
                group,
                offsets,
                topics,
                before.offsets(),
                firstPartitionCounts,
                offset -> assigned.contains(offset.id()) ? null : notAssigned(offset));
        return new Decision<>(checked.records(), CommitReply.of(checked.refused()));
    }

    private RefusedOffset notAssigned(GroupOffset offset) {
        return new RefusedOffset(
                offset.id(),
                ErrorCode.NOT_ASSIGNED,
                "partition " + offset.id() + " is not assigned to member '" + member + "' of group '" + group
                        + "', or was released; commit before you release it");
    }
}
