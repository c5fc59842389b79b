package io.lograft.dataplane.group.kafka;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.Assignment;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupStateMachine;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.Member;
import io.lograft.dataplane.group.image.Reconciliation;
import io.lograft.dataplane.group.op.GroupErrors;
import io.lograft.dataplane.group.op.Outcome;
import io.lograft.dataplane.group.op.RemoveMembers;
import io.lograft.proto.group.v1.GroupRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Collects the records of one decision and applies them, so that each step sees the effect of the earlier ones. */
public final class GroupDraft {
    private static final GroupStateMachine MACHINE = new GroupStateMachine();

    private final String name;
    private final TopicCatalog topics;
    private final GroupLimits limits;
    private final long nowMs;
    private final List<StateRecord> records = new ArrayList<>();
    private final Set<String> changedMembers = new TreeSet<>();
    private GroupsImage image;

    public GroupDraft(GroupsImage image, String name, TopicCatalog topics, GroupLimits limits, long nowMs) {
        this.image = image;
        this.name = name;
        this.topics = topics;
        this.limits = limits;
        this.nowMs = nowMs;
    }

    public GroupsImage image() {
        return image;
    }

    public GroupImage group() {
        return image.group(name);
    }

    /** The records so far, with the members that they add, change or remove. */
    public Decision<StateRecord, Outcome> decision() {
        return new Decision<>(records, new Outcome(ErrorCode.NONE, "", changedMembers));
    }

    /** Adds the records of an operation. */
    public Outcome run(Operation<GroupsImage, Outcome> operation) {
        Decision<StateRecord, Outcome> decision = operation.decide(image, nowMs);
        decision.records().forEach(this::add);
        changedMembers.addAll(decision.reply().members());
        return decision.reply();
    }

    String name() {
        return name;
    }

    TopicCatalog topics() {
        return topics;
    }

    GroupLimits limits() {
        return limits;
    }

    long nowMs() {
        return nowMs;
    }

    /** Why no member can be added; null if one can. */
    @Nullable
    String full() {
        boolean classic = group().isClassic();
        int membersMax = classic ? limits.classicMembers() : limits.consumerMembers();
        if (group().members().size() >= membersMax) {
            return "group '" + name + "' has reached " + (classic ? "group.max.size=" : "group.consumer.max.size=")
                    + membersMax + "; use fewer members, or raise the option";
        }
        return GroupErrors.full(image, group(), name, limits);
    }

    /** The bytes that these records would add to the state. */
    long growth(List<StateRecord> more) {
        GroupsImage after = image;
        for (StateRecord record : more) {
            after = MACHINE.apply(after, record, nowMs);
        }
        return after.bytes() - image.bytes();
    }

    void add(StateRecord record) {
        records.add(record);
        image = MACHINE.apply(image, record, nowMs);
    }

    void put(GroupRecord record) {
        if (!record.equals(group().record())) {
            add(GroupRecords.group(name, record));
        }
    }

    void put(Member member) {
        if (!member.equals(group().members().get(member.id()))) {
            add(GroupRecords.member(member));
            changedMembers.add(member.id());
        }
    }

    void put(String member, Assignment assignment) {
        if (!assignment.equals(group().assignments().of(member))) {
            add(GroupRecords.assignment(name, member, assignment));
        }
    }

    /** Removes members, which starts a rebalance. */
    void remove(Set<String> members) {
        run(new RemoveMembers(name, members));
        changedMembers.addAll(members);
    }

    /** Passes a static member's assignment to its successor, without a rebalance. */
    void replace(Member old, Member successor) {
        Assignment assignment = group().assignments().of(old.id());
        GroupRecords.noMember(name, old.id()).forEach(this::add);
        changedMembers.add(old.id());
        put(successor);
        put(successor.id(), assignment.with(Reconciliation.NONE));
    }
}
