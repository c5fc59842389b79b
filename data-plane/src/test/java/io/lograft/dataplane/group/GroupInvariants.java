package io.lograft.dataplane.group;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.group.image.Assignment;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.Member;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** What must hold after every event, by name. */
final class GroupInvariants {
    private final GroupWorld world;
    private final List<SimMember> members;
    private final Map<TopicIdPartition, Long> acknowledged;
    private final Map<TopicIdPartition, Long> highest = new TreeMap<>();
    private final Map<TopicId, TopicCatalog.Entry> everKnown = new HashMap<>();
    private GroupImage checked = GroupImage.NONE;

    GroupInvariants(GroupWorld world, List<SimMember> members, Map<TopicIdPartition, Long> acknowledged) {
        this.world = world;
        this.members = members;
        this.acknowledged = acknowledged;
    }

    void check() {
        GroupImage group = world.committed();
        for (String name : world.topics.names()) {
            TopicCatalog.Entry topic = world.topics.topic(name);
            everKnown.put(topic.id(), topic);
        }
        if (group != checked) {
            checked = group;
            String wrong = GroupRules.violation(group);
            if (wrong != null) {
                throw new AssertionError(wrong);
            }
            legalTargetAssignment(group);
            committedOffsetsMonotonic(group);
        }
        nobodyReadsWhatIsNotAssigned(group);
    }

    /** The other half of NoDoubleAssignment: a member that is in the group reads only what is its own. */
    private void nobodyReadsWhatIsNotAssigned(GroupImage group) {
        for (SimMember member : members) {
            if (member.isRunning() && group.members().get(member.id()) != null) {
                Set<TopicIdPartition> foreign = new HashSet<>(member.reading());
                foreign.removeAll(group.assignments().of(member.id()).assigned());
                if (!foreign.isEmpty()) {
                    throw new AssertionError("NoDoubleAssignment: " + member.id() + " reads " + foreign
                            + ", which is not assigned to it");
                }
            }
        }
    }

    private void legalTargetAssignment(GroupImage group) {
        if (group.needsTargets()) {
            return;
        }
        for (Member member : group.members().all()) {
            for (TopicIdPartition id : group.assignments().of(member.id()).target()) {
                TopicCatalog.Entry topic = everKnown.get(id.topicId());
                if (id.partition() >= topic.partitions()
                        || !wants(member.start().subscription(), topic.name())) {
                    throw new AssertionError("LegalTargetAssignment: " + member.id() + " shall have " + topic.name()
                            + "-" + id.partition() + ", which it did not ask for");
                }
            }
        }
    }

    static boolean wants(GroupSubscription subscription, String topic) {
        return subscription.topics().contains(topic)
                || !subscription.pattern().isEmpty()
                        && !topic.equals(GroupCoordinator.TOPIC)
                        && Pattern.matches(subscription.pattern(), topic);
    }

    private void committedOffsetsMonotonic(GroupImage group) {
        for (GroupOffset offset : group.offsets().all()) {
            highest.merge(offset.id(), offset.offset(), Math::max);
        }
        acknowledged.forEach((id, offset) -> highest.merge(id, offset, Math::max));
        highest.keySet().removeIf(id -> world.topics.topic(id.topicId()) == null);
        highest.forEach((id, offset) -> {
            GroupOffset now = group.offsets().get(id);
            if (now == null || now.offset() < offset) {
                throw new AssertionError(
                        "CommittedOffsetsMonotonic: the offset of " + id + " was " + offset + ", and is " + now);
            }
        });
    }

    /** Whether everything has an owner that reads it, and nobody waits: what EventuallyConverges demands. */
    boolean hasConverged() {
        GroupImage group = world.committed();
        if (group.needsTargets() || !group.assignments().unsettled().isEmpty()) {
            return false;
        }
        Set<TopicIdPartition> wanted = new HashSet<>();
        Set<TopicIdPartition> read = new HashSet<>();
        for (String name : world.topics.names()) {
            TopicCatalog.Entry topic = world.topics.topic(name);
            if (group.members().subscriptions().stream().anyMatch(subscription -> wants(subscription, name))) {
                for (int i = 0; i < topic.partitions(); i++) {
                    wanted.add(new TopicIdPartition(topic.id(), i));
                }
            }
        }
        long running = members.stream().filter(SimMember::isRunning).count();
        members.stream().filter(SimMember::isRunning).forEach(member -> read.addAll(member.reading()));
        return group.members().size() == running && read.equals(wanted);
    }

    /** For the message of a failure. */
    String state() {
        GroupImage group = world.committed();
        StringBuilder text = new StringBuilder("the group stands so: ").append(group.record());
        for (Member member : group.members().all()) {
            Assignment assignment = group.assignments().of(member.id());
            text.append("\n  ")
                    .append(member.id())
                    .append(" wants ")
                    .append(member.start().subscription());
            text.append("\n    has ")
                    .append(assignment.assigned())
                    .append("\n    shall have ")
                    .append(assignment.target());
        }
        for (SimMember member : members) {
            text.append("\n  ").append(member);
        }
        return text.toString();
    }
}
