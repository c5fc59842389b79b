package io.lograft.dataplane.group;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.Shard;
import io.lograft.dataplane.group.image.Assignment;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.Member;
import io.lograft.dataplane.group.image.Offsets;
import io.lograft.dataplane.group.image.PartitionSet;
import io.lograft.dataplane.group.kafka.ConsumerHeartbeats;
import io.lograft.dataplane.group.kafka.GroupDraft;
import io.lograft.dataplane.group.kafka.Migration;
import io.lograft.dataplane.group.op.ChangeSubscription;
import io.lograft.dataplane.group.op.CommitOffsets;
import io.lograft.dataplane.group.op.GroupErrors;
import io.lograft.dataplane.group.op.JoinGroup;
import io.lograft.dataplane.group.op.Outcome;
import io.lograft.dataplane.group.op.ReleasePartitions;
import io.lograft.dataplane.group.op.RemoveMembers;
import io.lograft.dataplane.group.op.ReplaceInstance;
import io.lograft.dataplane.group.op.ResumeMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * A group with members, while this node coordinates it: turns what they say into operations, and tells them what is committed.
 * There is a session for every member of the speculative image, and for no other. Owned by the partition's loop.
 */
final class LiveGroup {
    private static final long RETRY_MS = 1_000;

    private final String name;
    private final GroupShard owner;
    private final Shard<GroupsImage> shard;
    private final EventLoop loop;
    private final Rebalancing rebalancing;
    private final Map<String, MemberSession> sessions = new TreeMap<>();

    /** The members from which partitions with pending offsets are withheld. */
    private final Set<String> waitingForOffsets = new TreeSet<>();
    /** Null until a Kafka client uses the group. */
    private KafkaMembers kafka;

    LiveGroup(String name, GroupShard owner) {
        this.name = name;
        this.owner = owner;
        this.shard = owner.shard();
        this.loop = owner.loop();
        this.rebalancing = new Rebalancing(this, owner);
    }

    String name() {
        return name;
    }

    boolean isEmpty() {
        return sessions.isEmpty() && (kafka == null || kafka.rebalance().isIdle());
    }

    KafkaMembers kafka() {
        if (kafka == null) {
            kafka = new KafkaMembers(this, owner);
        }
        return kafka;
    }

    private void advanceClassic() {
        if (kafka != null) {
            kafka.rebalance().advanceSoon();
        }
    }

    /** Changes the member's session, if it has one, given the time. */
    void withSession(String member, ObjLongConsumer<MemberSession> change) {
        MemberSession session = sessions.get(member);
        if (session != null) {
            change.accept(session, now());
            owner.deadlines().watch(session);
        }
    }

    /** Opens, updates or closes a session after a Kafka request has changed its member. */
    void syncSession(String id) {
        Member member = speculative().members().get(id);
        MemberSession session = sessions.get(id);
        if (member == null) {
            if (session != null && closeIfOut(session) && session.connection() != null) {
                session.connection()
                        .end(ErrorCode.UNKNOWN_MEMBER, GroupErrors.unknownMember(name, id), LeaderHint.UNKNOWN);
            }
        } else if (session == null) {
            sessions.put(id, open(member));
        } else if (member.protocol() != MemberProtocol.GRPC) {
            withSession(id, (known, nowMs) -> known.update(member.start()));
        }
    }

    private GroupImage speculative() {
        return shard.speculative().group(name);
    }

    // -- coming

    void join(MemberConnection connection) {
        MemberStart start = connection.start();
        connection.attach(this);
        boolean accepted = submit(
                joining(start),
                outcome -> {
                    if (outcome.done()) {
                        joined(connection);
                    } else {
                        connection.end(outcome.error(), outcome.message(), LeaderHint.UNKNOWN);
                    }
                },
                (error, message, coordinator) -> lose(connection, error, message, coordinator));
        if (accepted) {
            connect(connection);
        }
        owner.dropIfEmpty(this);
    }

    private Operation<GroupsImage, Outcome> joining(MemberStart start) {
        GroupImage group = speculative();
        Member known = group.members().get(start.memberId());
        if (known != null) {
            return returning(known, start, new ResumeMember(start));
        }
        Member holder = group.members().ofInstance(start.instanceId());
        boolean replaces = holder != null
                && !start.resuming()
                && !isConnected(holder.id())
                && !ConsumerHeartbeats.isActive(group, holder);
        JoinGroup join = new JoinGroup(start, owner.limits());
        if (group.isClassic()) {
            return owner.budget().membership(name, upgrading(replaces ? new ReplaceInstance(start) : join, join));
        }
        return replaces
                ? returning(holder, start, new ReplaceInstance(start))
                : owner.budget().membership(name, join);
    }

    /** Migrates a classic group and runs the operation, or neither. */
    private Operation<GroupsImage, Outcome> upgrading(Operation<GroupsImage, Outcome> operation, JoinGroup refusing) {
        return (image, nowMs) -> {
            GroupDraft draft = owner.draft(image, name, nowMs);
            Outcome outcome = draft.run(Migration.upgrade(draft) ? operation : refusing);
            return outcome.done() ? draft.decision() : Decision.noChange(outcome);
        };
    }

    /** A member that returns with the same subscription is always admitted, even from a longer address. */
    private Operation<GroupsImage, Outcome> returning(
            Member before, MemberStart start, Operation<GroupsImage, Outcome> operation) {
        return before.start().subscription().equals(start.subscription())
                ? operation
                : owner.budget().membership(name, operation);
    }

    boolean isConnected(String member) {
        MemberSession session = sessions.get(member);
        return session != null && session.connection() != null;
    }

    private void connect(MemberConnection connection) {
        Member member = speculative().members().get(connection.start().memberId());
        if (member == null || !connection.takePlace()) {
            return;
        }
        MemberSession session = sessions.computeIfAbsent(member.id(), id -> open(member));
        MemberConnection older = session.connection();
        session.update(connection.start());
        session.connected(connection, now());
        owner.deadlines().watch(session);
        if (older != null) {
            older.end(
                    ErrorCode.UNKNOWN_MEMBER,
                    "member '" + session.member() + "' of group '" + name
                            + "' has a newer connection; give each process its own member id",
                    LeaderHint.UNKNOWN);
        }
    }

    /** The connection ends, and not by the member's fault: it has its whole session timeout to come back. */
    private void lose(MemberConnection connection, ErrorCode error, String message, LeaderHint coordinator) {
        MemberSession session = sessions.get(connection.start().memberId());
        connection.end(error, message, coordinator);
        if (session != null && session.connection() == connection) {
            session.lost(now());
            owner.deadlines().watch(session);
        }
    }

    private void joined(MemberConnection connection) {
        connect(connection);
        MemberSession session = sessions.get(connection.start().memberId());
        if (session == null || session.connection() != connection) {
            return;
        }
        GroupImage committed = shard.committed().group(name);
        connection.join(committed.record().getAssignor());
        // A new member hears what it gets as soon as that is decided, and not before that it gets nothing.
        if (!committed.needsTargets()
                || !committed.assignments().of(session.member()).readable().isEmpty()) {
            tell(session);
        }
    }

    // -- what members say

    void alive(MemberConnection connection) {
        current(connection);
    }

    void released(MemberConnection connection, long assignment) {
        MemberSession session = current(connection);
        if (session != null) {
            connection.acknowledged(assignment);
            tell(session);
        }
    }

    void subscribe(MemberConnection connection, GroupSubscription subscription) {
        MemberSession session = current(connection);
        if (session == null) {
            return;
        }
        String problem = MemberChecks.subscription(subscription);
        if (problem == null) {
            submit(
                    owner.budget()
                            .membership(
                                    name,
                                    new ChangeSubscription(name, session.member(), MemberChecks.inOrder(subscription))),
                    outcome -> {
                        if (outcome.error() == ErrorCode.THROTTLED) {
                            lose(connection, outcome.error(), outcome.message(), LeaderHint.UNKNOWN);
                        }
                    },
                    (error, message, coordinator) -> lose(connection, error, message, coordinator));
        } else {
            connection.end(ErrorCode.INVALID_REQUEST, problem, LeaderHint.UNKNOWN);
            session.disconnected(now());
            owner.deadlines().watch(session);
        }
    }

    void commit(MemberConnection connection, List<GroupOffset> offsets, GroupReply<List<RefusedOffset>> reply) {
        MemberSession session = current(connection);
        if (session == null) {
            reply.onError(ErrorCode.UNKNOWN_MEMBER, "the connection is not the member's newest", LeaderHint.UNKNOWN);
            return;
        }
        owner.requests()
                .commit(
                        name,
                        offsets,
                        reply,
                        known -> owner.budget()
                                .memberCommit(new CommitOffsets(
                                        name, session.member(), offsets, known, rebalancing.firstPartitionCounts())));
    }

    void leave(MemberConnection connection) {
        MemberSession session = current(connection);
        if (session != null) {
            remove(List.of(session), ErrorCode.NONE);
        }
    }

    void disconnected(MemberConnection connection) {
        MemberSession session = current(connection);
        connection.gone();
        if (session != null) {
            session.disconnected(now());
            owner.deadlines().watch(session);
        }
    }

    /** The session whose connection this is, with a sign of life; null if another one is. */
    private MemberSession current(MemberConnection connection) {
        MemberSession session = sessions.get(connection.start().memberId());
        if (session == null || session.connection() != connection) {
            return null;
        }
        session.heard(now());
        return session;
    }

    // -- going

    /** Members whose sessions are over. */
    void expired(List<MemberSession> over) {
        remove(over, ErrorCode.UNKNOWN_MEMBER);
    }

    private void remove(List<MemberSession> gone, ErrorCode error) {
        long nowMs = now();
        Map<MemberConnection, String> connections = new HashMap<>();
        TreeSet<String> members = new TreeSet<>();
        for (MemberSession session : gone) {
            members.add(session.member());
            if (session.connection() != null) {
                connections.put(
                        session.connection(),
                        error == ErrorCode.NONE
                                ? ""
                                : "member '" + session.member() + "' is out of group '" + name + "': "
                                        + session.reason(nowMs));
            }
        }
        submit(
                new RemoveMembers(name, members),
                outcome -> connections.forEach((connection, why) -> connection.end(error, why, LeaderHint.UNKNOWN)),
                (code, message, coordinator) ->
                        connections.keySet().forEach(connection -> lose(connection, code, message, coordinator)));
        for (MemberSession session : gone) {
            if (!closeIfOut(session)) {
                session.extend(RETRY_MS, now());
                owner.deadlines().watch(session);
            }
        }
        owner.dropIfEmpty(this);
    }

    /** Closes the session of a member that is out; false if it is not. */
    private boolean closeIfOut(MemberSession session) {
        if (speculative().members().get(session.member()) != null) {
            return false;
        }
        if (sessions.remove(session.member(), session)) {
            owner.deadlines().forget(session);
            waitingForOffsets.remove(session.member());
        }
        return true;
    }

    // -- who gets what

    /** Whether a member names one of these topics. */
    boolean isConcernedBy(Set<String> changed) {
        return speculative().members().subscriptions().stream()
                .anyMatch(subscription -> subscription.topics().stream().anyMatch(changed::contains));
    }

    /** Makes targets anew, soon: what changes until then counts. */
    void rebalanceSoon() {
        if (!speculative().isClassic()) {
            rebalancing.soon();
        }
    }

    /** New members hear their first assignment, also if it is empty. */
    void rebalanced(Outcome outcome) {
        if (!outcome.members().isEmpty()) {
            owner.counters().rebalanced();
        }
        for (MemberSession session : List.copyOf(sessions.values())) {
            if (session.connection() != null && !session.connection().assigned()) {
                tell(session);
            }
        }
    }

    /**
     * Tells a member what it may read: what is committed, without what is being taken away, or was and is not released yet.
     * Gives back at once what it never heard of.
     */
    private void tell(MemberSession session) {
        MemberConnection connection = session.connection();
        GroupImage committed = shard.committed().group(name);
        if (connection == null || !connection.joined() || committed.members().get(session.member()) == null) {
            return;
        }
        Assignment assignment = committed.assignments().of(session.member());
        GroupImage speculative = speculative();
        Assignment next = speculative.assignments().of(session.member());
        PartitionSet granted = assignment.readable().and(next.readable()).minus(connection.owed());
        // A new owner would read again what an open transaction has consumed.
        PartitionSet withheld =
                granted.and(speculative.transactions().unstable()).minus(connection.inUse());
        if (!withheld.isEmpty()) {
            waitingForOffsets.add(session.member());
        }
        PartitionSet readable = granted.minus(withheld);
        // An offset that is under way can only be the member's own: an older one would send it back.
        connection.assign(
                committed.record().getTargetEpoch(),
                readable,
                assignment.assigned().minus(readable),
                id -> startOffset(speculative.offsets(), id));
        release(session);
    }

    /** Null if the member chooses. */
    private GroupOffset startOffset(Offsets offsets, TopicIdPartition id) {
        GroupOffset start = rebalancing.wasCreatedMeanwhile(id.topicId())
                ? StartOffsets.orBeginning(offsets, id)
                : StartOffsets.assigned(
                        offsets, id, rebalancing.firstPartitionCounts().getOrDefault(id.topicId(), 0));
        return start == null
                ? null
                : offsets.toResume(start, owner.subscribedTopics().catalog());
    }

    private void release(MemberSession session) {
        MemberConnection connection = session.connection();
        session.owesRelease(connection.owesRelease(), now());
        owner.deadlines().watch(session);
        if (!connection.assigned()) {
            return;
        }
        PartitionSet unused =
                speculative().assignments().of(session.member()).revoked().minus(connection.inUse());
        if (!unused.isEmpty()) {
            submit(
                    new ReleasePartitions(name, session.member(), unused),
                    outcome -> {},
                    (error, message, coordinator) -> loop.schedule(RETRY_MS, () -> releaseAgain(session)));
        }
    }

    private void releaseAgain(MemberSession session) {
        if (owner.has(this) && sessions.get(session.member()) == session) {
            tell(session);
        }
    }

    // -- operations

    /** Takes what an operation was refused with by the shard. */
    @FunctionalInterface
    interface Refusal {
        void accept(ErrorCode error, String message, LeaderHint coordinator);
    }

    /** Submits a change of this group; says whether it was decided and is on its way, or done. */
    boolean submit(Operation<GroupsImage, Outcome> operation, Consumer<Outcome> onReply, Refusal onRefusal) {
        boolean[] accepted = new boolean[1];
        shard.submit(
                (image, nowMs) -> {
                    var decision = operation.decide(image, nowMs);
                    accepted[0] = decision.reply().done();
                    return decision;
                },
                new GroupReply<>() {
                    @Override
                    public void onReply(Outcome outcome) {
                        onReply.accept(outcome);
                        outcome.members().forEach(LiveGroup.this::tellMember);
                        advanceClassic();
                    }

                    @Override
                    public void onError(ErrorCode error, String message, LeaderHint coordinator) {
                        accepted[0] = false;
                        onRefusal.accept(error, message, coordinator);
                        owner.startOver(name);
                    }
                });
        owner.recount();
        if (accepted[0] && speculative().needsTargets()) {
            rebalanceSoon();
        }
        return accepted[0];
    }

    void onOffsetsResolved() {
        List<String> members = List.copyOf(waitingForOffsets);
        waitingForOffsets.clear();
        members.forEach(this::tellMember);
    }

    Map<TopicId, Integer> firstPartitionCounts() {
        return rebalancing.firstPartitionCounts();
    }

    private void tellMember(String member) {
        MemberSession session = sessions.get(member);
        if (session != null) {
            tell(session);
        }
    }

    /** A change was taken back, and with it what was decided since: goes by the image alone. */
    void startOver() {
        List.copyOf(sessions.values()).forEach(this::closeIfOut);
        for (Member member : speculative().members().all()) {
            sessions.computeIfAbsent(member.id(), id -> open(member));
        }
        List.copyOf(sessions.values()).forEach(this::tell);
        advanceClassic();
        if (speculative().needsTargets()) {
            rebalanceSoon();
        }
    }

    private MemberSession open(Member member) {
        if (member.protocol() == MemberProtocol.CLASSIC) {
            kafka().rebalance().advanceSoon();
        }
        MemberSession session = new MemberSession(this, member.start(), owner.nextNumber(), now());
        owner.deadlines().watch(session);
        return session;
    }

    void end(ErrorCode error, String message, LeaderHint leader) {
        for (MemberSession session : sessions.values()) {
            if (session.connection() != null) {
                session.connection().end(error, message, leader);
            }
        }
        sessions.clear();
        if (kafka != null) {
            kafka.rebalance().end(error, message, leader);
        }
    }

    private long now() {
        return loop.clock().monotonicMs();
    }
}
