package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Removes the records of transactions that ended before this time, some at a time. Replies whether those were all. */
@NullMarked
public record ExpireFences(long beforeMs) implements Operation<GroupsImage, Boolean> {
    private static final int RECORDS_MAX = 200;

    @Override
    public Decision<StateRecord, Boolean> decide(GroupsImage image, long nowMs) {
        List<StateRecord> records = image.groups().entrySet().stream()
                .flatMap(group -> group.getValue().transactions().ended().entrySet().stream()
                        .filter(fence -> fence.getValue().endedMs() < beforeMs)
                        .map(fence -> GroupRecords.noTransaction(group.getKey(), fence.getKey())))
                .limit(RECORDS_MAX)
                .toList();
        return new Decision<>(records, records.size() < RECORDS_MAX);
    }
}
