package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.proto.batch.DeadLetterHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Forgets groups that have been without members and commits for too long, some at a time. Replies whether those were all.
 */
public record ExpireGroups(long retentionMs, boolean keepsOffsets) implements Operation<GroupsImage, Boolean> {
    @Override
    public Decision<StateRecord, Boolean> decide(GroupsImage image, long nowMs) {
        List<StateRecord> records = new ArrayList<>();
        int recordsMax = ForgetTopic.OFFSETS_MAX;
        for (Map.Entry<String, GroupImage> entry : image.groups().entrySet()) {
            if (isExpired(entry.getValue(), nowMs)
                    && !entry.getKey().startsWith(DeadLetterHeaders.REDRIVE_GROUP_PREFIX)) {
                records.addAll(DeleteGroup.everything(entry.getKey(), entry.getValue()));
                recordsMax = Math.min(recordsMax, GroupLimits.scaled(ForgetTopic.OFFSETS_MAX, entry.getKey()));
                if (records.size() >= recordsMax) {
                    return new Decision<>(records, false);
                }
            }
        }
        return new Decision<>(records, true);
    }

    private boolean isExpired(GroupImage group, long nowMs) {
        long since = group.record().getEmptySinceMs();
        // A queue that started over would skip its waiting records, or repeat its finished ones.
        boolean kept = (keepsOffsets || group.isShare()) && group.offsets().size() > 0;
        return !kept && group.members().isEmpty() && since > 0 && nowMs - since > retentionMs;
    }
}
