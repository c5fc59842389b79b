package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.Assignment;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.PartitionSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Forgets offsets of partitions that no member reads or shall read: all of them, or none. */
public record DeleteOffsets(String group, PartitionSet partitions, TopicCatalog topics)
        implements Operation<GroupsImage, Outcome> {
    /** UNKNOWN_GROUP, GROUP_NOT_EMPTY. */
    @Override
    public Decision<StateRecord, Outcome> decide(GroupsImage image, long nowMs) {
        GroupImage before = image.group(group);
        if (!before.exists()) {
            return Outcome.refused(ErrorCode.UNKNOWN_GROUP, GroupErrors.unknownGroup(group));
        }
        if (before.isShare() && !before.members().isEmpty()) {
            return Outcome.refused(
                    ErrorCode.GROUP_NOT_EMPTY,
                    GroupErrors.notEmpty(group, before.members().size()));
        }
        for (String member : before.members().ids()) {
            Assignment assignment = before.assignments().of(member);
            PartitionSet read = before.isClassic()
                    ? subscribed(before, member)
                    : partitions.and(assignment.assigned().plus(assignment.target()));
            if (!read.isEmpty()) {
                return Outcome.refused(
                        ErrorCode.GROUP_NOT_EMPTY,
                        stillRead(member, read.iterator().next()));
            }
        }
        PartitionSet pending = before.transactions().unstable();
        List<StateRecord> records = new ArrayList<>(GroupRecords.supersede(group, before.transactions(), partitions));
        partitions.stream()
                .filter(id -> before.offsets().get(id) != null || pending.contains(id))
                .forEach(id -> records.add(GroupRecords.noOffset(group, id)));
        return new Decision<>(records, Outcome.DONE);
    }

    /** Members that are not consumers may use any offset. */
    private PartitionSet subscribed(GroupImage classic, String member) {
        if (!classic.protocolType().equals(GroupImage.CONSUMER_TYPE)) {
            return partitions;
        }
        return partitions.and(PartitionSet.allOf(classic.members().get(member).start().subscription().topics().stream()
                .map(topics::topic)
                .filter(Objects::nonNull)
                .toList()));
    }

    private String stillRead(String member, TopicIdPartition id) {
        return "member '" + member + "' of group '" + group + "' reads partition " + id
                + "; nothing was deleted, stop the group's members first";
    }
}
