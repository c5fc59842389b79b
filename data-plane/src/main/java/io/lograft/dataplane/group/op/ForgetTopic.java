package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.base.TopicId;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import java.util.ArrayList;
import java.util.List;

/** Forgets the offsets of a deleted topic, a part at a time. Replies whether that was the last. */
public record ForgetTopic(TopicId topic) implements Operation<GroupsImage, Boolean> {
    /** Offsets that are forgotten at once: their records fit one batch, whatever the groups are called. */
    static final int OFFSETS_MAX = 5_000;

    @Override
    public Decision<StateRecord, Boolean> decide(GroupsImage image, long nowMs) {
        List<StateRecord> records = new ArrayList<>();
        int recordsMax = OFFSETS_MAX;
        for (String group : image.groupsOf(topic)) {
            recordsMax = Math.min(recordsMax, GroupLimits.scaled(OFFSETS_MAX, group));
            for (GroupOffset offset : image.group(group).offsets().of(topic)) {
                if (records.size() >= recordsMax) {
                    return new Decision<>(records, false);
                }
                records.add(GroupRecords.noOffset(group, offset.id()));
            }
        }
        return new Decision<>(records, true);
    }
}
