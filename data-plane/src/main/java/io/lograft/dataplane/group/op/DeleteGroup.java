package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.TransactionRef;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import java.util.ArrayList;
import java.util.List;

/**
 * Forgets a group without members, with its offsets; if these are very many only a part of them, and is to be repeated for as
 * long as there is the group.
 */
public record DeleteGroup(String group) implements Operation<GroupsImage, Outcome> {
    /** UNKNOWN_GROUP, GROUP_NOT_EMPTY. */
    @Override
    public Decision<StateRecord, Outcome> decide(GroupsImage image, long nowMs) {
        GroupImage before = image.group(group);
        if (!before.exists()) {
            return Outcome.refused(ErrorCode.UNKNOWN_GROUP, GroupErrors.unknownGroup(group));
        }
        if (!before.members().isEmpty()) {
            return Outcome.refused(
                    ErrorCode.GROUP_NOT_EMPTY,
                    GroupErrors.notEmpty(group, before.members().size()));
        }
        return new Decision<>(everything(group, before), Outcome.DONE);
    }

    /** A group with more offsets than fit one batch goes in parts, itself last. */
    static List<StateRecord> everything(String name, GroupImage group) {
        List<StateRecord> records = new ArrayList<>();
        for (GroupOffset offset : group.offsets().all()) {
            if (records.size() == GroupLimits.scaled(ForgetTopic.OFFSETS_MAX, name)) {
                return records;
            }
            records.add(GroupRecords.noOffset(name, offset.id()));
        }
        for (var open : group.transactions().open().entrySet()) {
            if (records.size() == GroupLimits.scaled(ForgetTopic.OFFSETS_MAX, name)) {
                return records;
            }
            records.add(GroupRecords.transaction(
                    name, new TransactionRef(open.getKey(), open.getValue().number()), List.of()));
        }
        records.add(GroupRecords.noGroup(name));
        return records;
    }
}
