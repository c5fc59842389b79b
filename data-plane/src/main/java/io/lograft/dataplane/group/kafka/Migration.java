package io.lograft.dataplane.group.kafka;

import static io.lograft.proto.group.v1.GroupType.GROUP_TYPE_CLASSIC;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupPhase;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.group.image.Assignment;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.Member;
import io.lograft.dataplane.group.image.PartitionSet;
import io.lograft.dataplane.group.image.Reconciliation;
import io.lograft.dataplane.group.op.GroupEdits;
import io.lograft.proto.group.v1.ClassicGroup;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Converts a live group between assignment by its leader and by the coordinator. Members keep their partitions. */
public final class Migration {
    private Migration() {}

    /** Lets the coordinator assign, if it does not already. Returns false, having changed nothing, if the members do not allow it. */
    public static boolean upgrade(GroupDraft draft) {
        GroupImage group = draft.group();
        if (!group.isClassic() || group.members().isEmpty()) {
            return true;
        }
        if (!group.protocolType().equals(GroupImage.CONSUMER_TYPE)) {
            return false;
        }
        Set<TopicIdPartition> taken = new HashSet<>();
        Map<String, PartitionSet> targets = new TreeMap<>();
        Map<String, PartitionSet> reported = new TreeMap<>();
        for (Member member : group.members().all()) {
            var subscription = ConsumerProtocol.subscription(member, draft.topics());
            var assigned = ConsumerProtocol.assignment(
                    group.assignments().of(member.id()).classic(), draft.topics());
            if (subscription == null || assigned == null || assigned.hasUserData()) {
                return false;
            }
            targets.put(member.id(), claim(assigned.partitions(), taken));
            reported.put(member.id(), subscription.owned());
        }
        targets.forEach((id, target) -> {
            // A cooperative member may still be revoking partitions that its last assignment omits.
            PartitionSet revoking = claim(reported.getOrDefault(id, PartitionSet.EMPTY), taken);
            PartitionSet owned = target.plus(revoking);
            draft.put(
                    id,
                    new Assignment(owned, target)
                            .with(Reconciliation.NONE
                                    .advance(group.generation(), 0)
                                    .grant(owned)
                                    .revoke(revoking)));
        });
        draft.put(GroupEdits.joined(group));
        return true;
    }

    private static PartitionSet claim(PartitionSet wanted, Set<TopicIdPartition> taken) {
        List<TopicIdPartition> free =
                wanted.stream().filter(id -> !taken.contains(id)).toList();
        taken.addAll(free);
        return PartitionSet.of(free);
    }

    /** Whether only classic members remain. They must have reached the same epoch, which becomes the generation. */
    public static boolean canDowngrade(GroupImage group) {
        return !group.isClassic()
                && group.members().all().stream().allMatch(member -> member.protocol() == MemberProtocol.CLASSIC)
                && group.phase() == GroupPhase.STABLE;
    }

    /** Makes the group classic, and starts a rebalance so that the members' own assignor takes over. */
    public static void downgrade(GroupDraft draft) {
        GroupImage group = draft.group();
        for (Member member : group.members().all()) {
            draft.put(member.id(), new Assignment(ConsumerProtocol.granted(group, member, draft.topics())));
        }
        draft.put(GroupEdits.next(group).toBuilder()
                .setType(GROUP_TYPE_CLASSIC)
                .clearAssignor()
                .setClassic(ClassicGroup.newBuilder()
                        .setProtocolType(GroupImage.CONSUMER_TYPE)
                        .setProtocol(ProtocolVote.winner(group)))
                .build());
    }
}
