package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.proto.group.v1.GroupRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Members left, or their time is up. What they had is free; {@link Rebalance} says who gets it.
 *
 * @param members ids; those that are not in the group are passed over
 */
public record RemoveMembers(String group, Set<String> members) implements Operation<GroupsImage, Outcome> {
    @Override
    public Decision<StateRecord, Outcome> decide(GroupsImage image, long nowMs) {
        GroupImage before = image.group(group);
        List<StateRecord> records = new ArrayList<>();
        int gone = 0;
        boolean grpcUsed = before.record().getGrpcUsed();
        for (String member : members) {
            if (before.members().get(member) != null) {
                records.addAll(GroupRecords.noMember(group, member));
                gone++;
                grpcUsed |= before.members().get(member).protocol() == MemberProtocol.GRPC;
            }
        }
        if (gone == 0) {
            return Decision.noChange(Outcome.DONE);
        }
        boolean empty = gone == before.members().size();
        GroupRecord after = empty ? GroupEdits.emptied(before, nowMs) : GroupEdits.next(before);
        records.add(GroupRecords.group(
                group, after.toBuilder().setGrpcUsed(grpcUsed).build()));
        return new Decision<>(records, Outcome.DONE);
    }
}
