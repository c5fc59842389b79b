package io.lograft.dataplane.group.kafka;

import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberRequest.Reconciled;
import io.lograft.dataplane.api.group.MemberRequest.ShareHeartbeat;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.Member;
import io.lograft.dataplane.group.image.PartitionSet;
import io.lograft.dataplane.group.op.GroupEdits;
import io.lograft.dataplane.group.op.GroupErrors;
import io.lograft.dataplane.group.op.GroupKinds;
import io.lograft.proto.group.v1.ClassicMember;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Decides ShareGroupHeartbeat requests. A member's epoch is that of the targets which it last got, so telling it writes nothing. */
public final class ShareHeartbeats {
    private static final int WAITING_INTERVAL_MS = 100;
    private static final int HEARTBEATS_PER_SESSION_MIN = 3;

    private ShareHeartbeats() {}

    /** Adds, updates or removes the member. */
    public static MemberResult<Void> update(GroupDraft draft, ShareHeartbeat request) {
        GroupImage group = draft.group();
        Member old = group.members().get(request.memberId());
        MemberResult<Void> checked = request.epoch() == 0 ? checkJoin(draft, old) : check(group, request);
        if (checked.failed()) {
            return checked;
        }
        if (request.epoch() < 0) {
            draft.remove(Set.of(request.memberId()));
            return checked;
        }
        Member member = member(request, old);
        if (old == null || !old.start().subscription().equals(member.start().subscription())) {
            draft.put(GroupEdits.joinedQueue(group));
        }
        draft.put(member);
        return checked;
    }

    private static MemberResult<Void> checkJoin(GroupDraft draft, @Nullable Member old) {
        if (!draft.topics().hasQueues()) {
            return MemberResult.refused(MemberError.UNSUPPORTED_VERSION, GroupKinds.NEEDS_LEVEL);
        }
        if (old != null && !old.consumerProtocol()) {
            return MemberResult.refused(
                    MemberError.INVALID_REQUEST, "a gRPC worker has this member ID; choose a new one");
        }
        String full = old == null ? GroupErrors.full(draft.image(), draft.group(), draft.name(), draft.limits()) : null;
        return full == null
                ? MemberResult.status(MemberError.NONE)
                : MemberResult.refused(MemberError.GROUP_MAX_SIZE_REACHED, full);
    }

    private static MemberResult<Void> check(GroupImage group, ShareHeartbeat request) {
        if (!group.exists()) {
            return MemberResult.refused(MemberError.GROUP_ID_NOT_FOUND, GroupErrors.unknownGroup(request.group()));
        }
        if (Fencing.member(group, new MemberRequest.Identity(request.memberId(), ""), MemberProtocol.CONSUMER)
                != MemberError.NONE) {
            return MemberResult.refused(
                    MemberError.UNKNOWN_MEMBER_ID, GroupErrors.unknownMember(request.group(), request.memberId()));
        }
        return request.epoch() <= group.generation()
                ? MemberResult.status(MemberError.NONE)
                : MemberResult.refused(
                        MemberError.FENCED_MEMBER_EPOCH,
                        "the member epoch " + request.epoch() + " is above the group's " + group.generation()
                                + "; join again");
    }

    private static Member member(ShareHeartbeat request, @Nullable Member old) {
        List<String> topics = Objects.requireNonNullElse(
                request.topics(),
                old == null ? List.of() : old.start().subscription().topics());
        return new Member(
                new MemberStart(
                        request.group(),
                        request.memberId(),
                        false,
                        "",
                        request.clientId(),
                        request.clientHost(),
                        Objects.requireNonNullElse(
                                request.rack(), old == null ? "" : old.start().rack()),
                        new GroupSubscription(List.copyOf(new TreeSet<>(topics)), ""),
                        "",
                        request.sessionTimeoutMs(),
                        request.sessionTimeoutMs()),
                ClassicMember.getDefaultInstance(),
                true);
    }

    /** The response to a member that stays. */
    public static MemberResult<Reconciled> report(GroupImage group, ShareHeartbeat request) {
        MemberResult<Void> checked = check(group, request);
        if (checked.failed()) {
            return checked.withoutValue();
        }
        PartitionSet partitions = group.assignments().of(request.memberId()).target();
        int intervalMs =
                Math.min(request.heartbeatIntervalMs(), request.sessionTimeoutMs() / HEARTBEATS_PER_SESSION_MIN);
        boolean known = request.epoch() == group.generation() && request.topics() == null;
        boolean waiting = group.needsTargets() && (partitions.isEmpty() || request.topics() != null);
        return MemberResult.of(new Reconciled(
                request.memberId(),
                group.generation(),
                waiting ? Math.min(intervalMs, WAITING_INTERVAL_MS) : intervalMs,
                known ? null : List.copyOf(partitions)));
    }
}
