package io.lograft.dataplane.group.kafka;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.api.group.MemberRequest.ConsumerHeartbeat;
import io.lograft.dataplane.api.group.MemberRequest.Identity;
import io.lograft.dataplane.api.group.MemberRequest.Reconciled;
import io.lograft.dataplane.api.group.MemberRequest.Settings;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.group.image.Assignment;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.Member;
import io.lograft.dataplane.group.image.PartitionSet;
import io.lograft.dataplane.group.image.Reconciliation;
import io.lograft.dataplane.group.op.GroupErrors;
import io.lograft.proto.group.v1.ClassicMember;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Decides ConsumerGroupHeartbeat requests in two steps, so that new targets can be computed in between. */
public final class ConsumerHeartbeats {
    /** The interval for a member that is waiting for partitions, which it learns of only by asking. */
    private static final int WAITING_INTERVAL_MS = 500;

    private static final int HEARTBEATS_PER_SESSION_MIN = 3;

    private ConsumerHeartbeats() {}

    /**
     * Adds, updates or removes the member.
     *
     * @param id the ID in the request, or a new one if it has none
     * @param connected whether the gRPC member with an ID has a connection
     */
    public static MemberResult<Void> update(
            GroupDraft draft, ConsumerHeartbeat request, String id, Predicate<String> connected) {
        if (request.epoch() == ConsumerHeartbeat.JOIN) {
            return join(draft, request, id, connected);
        }
        MemberResult<Void> checked = check(draft.group(), request, id);
        if (checked.failed()) {
            return checked;
        }
        Member old = draft.group().members().get(id);
        switch (request.epoch()) {
            case ConsumerHeartbeat.LEAVE -> draft.remove(Set.of(id));
            case ConsumerHeartbeat.LEAVE_TEMPORARILY ->
                Reconciler.store(draft, id, Reconciliation.NONE.advance(request.epoch(), 0));
            default -> Reconciler.enroll(draft, old, member(draft, request, id, old.start()));
        }
        return checked;
    }

    private static MemberResult<Void> join(
            GroupDraft draft, ConsumerHeartbeat request, String id, Predicate<String> connected) {
        if (!Migration.upgrade(draft)) {
            return MemberResult.refused(
                    MemberError.GROUP_ID_NOT_FOUND,
                    "the group has classic members that are not consumers, or whose assignor sends its own data; stop them, or use group.protocol=classic");
        }
        GroupImage group = draft.group();
        String instanceId = request.member().instanceId();
        Member known = group.members().get(id);
        if (known != null
                && (!known.consumerProtocol() || !known.start().instanceId().equals(instanceId))) {
            return MemberResult.refused(
                    MemberError.INVALID_REQUEST,
                    "the member ID is in use with another protocol or instance ID; choose a new one");
        }
        Member old = known == null ? group.members().ofInstance(instanceId) : known;
        if (known == null && old != null && (connected.test(old.id()) || isActive(group, old))) {
            return MemberResult.refused(
                    MemberError.UNRELEASED_INSTANCE_ID,
                    "instance ID '" + instanceId + "' belongs to member '" + old.id()
                            + "'; stop it, or give each process its own group.instance.id");
        }
        String full = old == null ? draft.full() : null;
        if (full != null) {
            return MemberResult.refused(MemberError.GROUP_MAX_SIZE_REACHED, full);
        }
        MemberStart defaults = new MemberStart(
                draft.name(), id, false, instanceId, "", "", "", new GroupSubscription(List.of(), ""), "", 0, 0);
        Reconciler.enroll(draft, old, member(draft, request, id, defaults));
        return MemberResult.status(MemberError.NONE);
    }

    /** Whether this is a KIP-848 member that has not left. Such a member cannot be replaced. */
    public static boolean isActive(GroupImage group, Member member) {
        return member.consumerProtocol() && group.epochOf(member) != ConsumerHeartbeat.LEAVE_TEMPORARILY;
    }

    private static Member member(GroupDraft draft, ConsumerHeartbeat request, String id, MemberStart before) {
        Settings sent = request.settings();
        List<String> topics = sent.topics();
        GroupSubscription subscription = new GroupSubscription(
                topics == null ? before.subscription().topics() : List.copyOf(new TreeSet<>(topics)),
                Objects.requireNonNullElse(sent.pattern(), before.subscription().pattern()),
                sent.subscriber());
        return new Member(
                new MemberStart(
                        draft.name(),
                        id,
                        false,
                        before.instanceId(),
                        request.clientId(),
                        request.clientHost(),
                        Objects.requireNonNullElse(sent.rack(), before.rack()),
                        subscription,
                        Objects.requireNonNullElse(sent.assignor(), before.assignor()),
                        sessionTimeoutMs(draft, request),
                        sent.rebalanceTimeoutMs() < 0 ? before.rebalanceTimeoutMs() : sent.rebalanceTimeoutMs()),
                ClassicMember.getDefaultInstance(),
                true);
    }

    private static MemberResult<Void> check(GroupImage group, ConsumerHeartbeat request, String id) {
        if (!group.exists()) {
            return MemberResult.refused(MemberError.GROUP_ID_NOT_FOUND, GroupErrors.unknownGroup(request.group()));
        }
        MemberError error =
                Fencing.member(group, new Identity(id, request.member().instanceId()), MemberProtocol.CONSUMER);
        if (error != MemberError.NONE) {
            return MemberResult.refused(error, "member '" + id + "' has left, timed out or been replaced; join again");
        }
        Reconciliation reported = group.assignments().of(id).reconciliation();
        List<TopicIdPartition> owned = request.owned();
        boolean responseLost = request.epoch() == reported.previousEpoch()
                && owned != null
                && reported.owned().containsAll(owned);
        return request.epoch() <= ConsumerHeartbeat.JOIN || request.epoch() == reported.epoch() || responseLost
                ? MemberResult.status(MemberError.NONE)
                : MemberResult.refused(
                        MemberError.FENCED_MEMBER_EPOCH,
                        "the member epoch is " + reported.epoch() + ", not " + request.epoch()
                                + "; abandon all partitions and join again");
    }

    /** Advances the member's assignment, and builds the response. */
    public static MemberResult<Reconciled> reconcile(GroupDraft draft, ConsumerHeartbeat request, String id) {
        MemberResult<Void> checked = check(draft.group(), request, id);
        if (checked.failed()) {
            return checked.withoutValue();
        }
        Reconciliation before = draft.group().assignments().of(id).reconciliation();
        Reconciler.reconcile(draft, id, request.epoch(), request.owned());
        Assignment assignment = draft.group().assignments().of(id);
        PartitionSet granted = assignment.reconciliation().granted();
        // A client sends all fields when it joins, and after any error or timeout.
        boolean fullRequest = request.settings().rebalanceTimeoutMs() != -1 && request.owned() != null;
        boolean send = fullRequest || request.epoch() != before.epoch() || !granted.equals(before.granted());
        int intervalMs = Math.min(
                request.config().heartbeatIntervalMs().orElse((int)
                        draft.limits().kafka().consumerHeartbeatMs()),
                sessionTimeoutMs(draft, request) / HEARTBEATS_PER_SESSION_MIN);
        boolean waiting = draft.group().needsTargets() || !granted.equals(assignment.target());
        return MemberResult.of(new Reconciled(
                id,
                assignment.reconciliation().epoch(),
                waiting ? Math.min(intervalMs, WAITING_INTERVAL_MS) : intervalMs,
                send ? List.copyOf(granted) : null));
    }

    private static int sessionTimeoutMs(GroupDraft draft, ConsumerHeartbeat request) {
        return request.config().sessionTimeoutMs().orElse((int)
                draft.limits().kafka().consumerSessionMs());
    }
}
