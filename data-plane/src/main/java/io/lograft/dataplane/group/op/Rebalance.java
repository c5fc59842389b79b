package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.assign.Assignor;
import io.lograft.dataplane.group.assign.Assignors;
import io.lograft.dataplane.group.assign.Candidate;
import io.lograft.dataplane.group.image.Assignment;
import io.lograft.dataplane.group.image.Assignments;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.Member;
import io.lograft.dataplane.group.image.PartitionSet;
import io.lograft.proto.group.v1.GroupRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Says anew what each member shall have, and gives out what is free. Writes nothing where members, subscriptions and topics
 * are as before, so that it can be repeated at will.
 *
 * @param topics those that exist, for each subscription of the group
 */
public record Rebalance(String group, Map<GroupSubscription, List<TopicCatalog.Entry>> topics)
        implements Operation<GroupsImage, Outcome> {
    /** Never refused. */
    @Override
    public Decision<StateRecord, Outcome> decide(GroupsImage image, long nowMs) {
        GroupImage before = image.group(group);
        if (before.members().isEmpty() || before.type() == GroupType.CLASSIC) {
            return Decision.noChange(Outcome.DONE);
        }
        if (before.isShare()) {
            return ShareTargets.decide(group, before, topics);
        }
        Assignor assignor = Assignors.preferred(before.members().all().stream()
                .map(member -> member.start().assignor())
                .toList());
        Map<String, PartitionSet> targets = assignor.assign(candidates(before));
        PartitionSet taken = taken(before);
        List<StateRecord> records = new ArrayList<>();
        Set<String> changed = new HashSet<>();
        targets.forEach((member, target) -> {
            Assignment had = before.assignments().of(member);
            if (had.settled() && had.target().equals(target)) {
                return;
            }
            Assignment has = had.with(had.assigned().plus(target.minus(taken)), target);
            if (!has.equals(had)) {
                records.add(GroupRecords.assignment(group, member, has));
            }
            if (!has.readable().equals(had.readable())) {
                changed.add(member);
            }
        });
        if (!records.isEmpty() || before.needsTargets()) {
            records.add(GroupRecords.group(group, next(before, assignor)));
        }
        return new Decision<>(records, Outcome.done(changed));
    }

    private List<Candidate> candidates(GroupImage before) {
        List<Candidate> candidates = new ArrayList<>(before.members().size());
        for (Member member : before.members().all()) {
            candidates.add(new Candidate(
                    member.id(),
                    member.start().instanceId(),
                    topics.getOrDefault(member.start().subscription(), List.of()),
                    before.assignments().of(member.id())));
        }
        return candidates;
    }

    private static PartitionSet taken(GroupImage group) {
        Assignments assignments = group.assignments();
        return PartitionSet.union(group.members().ids().stream()
                .map(member -> assignments.of(member).assigned())
                .toList());
    }

    /** Topics that changed make an epoch of their own. */
    private static GroupRecord next(GroupImage group, Assignor assignor) {
        int epoch = group.record().getEpoch() + (group.needsTargets() ? 0 : 1);
        return group.record().toBuilder()
                .setEpoch(epoch)
                .setTargetEpoch(epoch)
                .setAssignor(assignor.name())
                .build();
    }
}
