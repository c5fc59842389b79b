package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.Assignment;
import io.lograft.dataplane.group.image.Assignments;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.PartitionSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A member gave up partitions; they go to those that shall have them.
 *
 * @param released what it does not read any more
 */
public record ReleasePartitions(String group, String member, PartitionSet released)
        implements Operation<GroupsImage, Outcome> {
    /** Never refused: what the member does not have, or shall have again, stays as it is. */
    @Override
    public Decision<StateRecord, Outcome> decide(GroupsImage image, long nowMs) {
        Assignments assignments = image.group(group).assignments();
        Assignment before = assignments.of(member);
        PartitionSet free = before.revoked().and(released);
        if (free.isEmpty()) {
            return Decision.noChange(Outcome.DONE);
        }
        List<StateRecord> records = new ArrayList<>();
        records.add(GroupRecords.assignment(
                group, member, before.with(before.assigned().minus(free), before.target())));
        Map<String, Assignment> given = Handover.give(assignments, free);
        given.forEach((receiver, assignment) -> records.add(GroupRecords.assignment(group, receiver, assignment)));
        return new Decision<>(records, Outcome.done(given.keySet()));
    }
}
