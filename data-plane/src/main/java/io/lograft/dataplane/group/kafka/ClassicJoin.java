package io.lograft.dataplane.group.kafka;

import static io.lograft.proto.group.v1.GroupType.GROUP_TYPE_CLASSIC;

import com.google.protobuf.ByteString;
import io.lograft.dataplane.api.group.GroupPhase;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.api.group.MemberRequest.Generation;
import io.lograft.dataplane.api.group.MemberRequest.Identity;
import io.lograft.dataplane.api.group.MemberRequest.Join;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.Member;
import io.lograft.dataplane.group.op.GroupEdits;
import io.lograft.proto.group.v1.ClassicGroup;
import io.lograft.proto.group.v1.ClassicMember;
import io.lograft.proto.group.v1.GroupRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides JoinGroup requests, and completes the generation that they join. */
public final class ClassicJoin {
    private ClassicJoin() {}

    /**
     * Adds or updates the member, and starts a rebalance if that needs one.
     *
     * @param id the ID in the request, or a new one if it has none
     * @param pending whether the ID was handed out with {@code MEMBER_ID_REQUIRED}
     * @param connected whether the gRPC member with an ID has a connection
     */
    public static MemberError admit(
            GroupDraft draft, Join request, String id, boolean pending, Predicate<String> connected) {
        GroupImage group = draft.group();
        MemberStart start = request.start();
        boolean anonymous = start.memberId().isEmpty();
        if (!anonymous && !pending && !group.exists()) {
            return MemberError.UNKNOWN_MEMBER_ID;
        }
        if (request.protocolType().isEmpty() || request.protocols().isEmpty()) {
            return MemberError.INCONSISTENT_GROUP_PROTOCOL;
        }
        Member old = anonymous
                ? group.members().ofInstance(start.instanceId())
                : group.members().get(id);
        Member member = member(request, id, (old == null ? start : old.start()).instanceId(), draft.topics());
        if (!isCompatible(draft, request.protocolType(), member)) {
            return MemberError.INCONSISTENT_GROUP_PROTOCOL;
        }
        MemberError fenced =
                anonymous || (pending && old == null && start.instanceId().isEmpty())
                        ? MemberError.NONE
                        : Fencing.member(group, new Identity(id, start.instanceId()), MemberProtocol.CLASSIC);
        if (fenced != MemberError.NONE) {
            return fenced;
        }
        if (anonymous && old != null && (connected.test(old.id()) || ConsumerHeartbeats.isActive(group, old))) {
            return MemberError.UNRELEASED_INSTANCE_ID;
        }
        if (old == null && draft.full() != null) {
            return MemberError.GROUP_MAX_SIZE_REACHED;
        }
        if (anonymous && start.instanceId().isEmpty() && request.memberIdRequired()) {
            return MemberError.MEMBER_ID_REQUIRED;
        }
        if (group.members().isEmpty()) {
            draft.put(GroupRecord.newBuilder()
                    .setType(GROUP_TYPE_CLASSIC)
                    .setEpoch(group.generation() + 1)
                    .setTargetEpoch(group.generation())
                    .setGrpcUsed(group.record().getGrpcUsed())
                    .setClassic(ClassicGroup.newBuilder().setProtocolType(request.protocolType()))
                    .build());
        }
        if (!draft.group().isClassic()) {
            Reconciler.enroll(draft, old, member);
        } else if (old != null && anonymous) {
            replace(draft, old, member);
        } else {
            update(draft, old, member);
        }
        return MemberError.NONE;
    }

    private static boolean isCompatible(GroupDraft draft, String protocolType, Member member) {
        GroupImage group = draft.group();
        return group.members().isEmpty()
                || (group.protocolType().equals(protocolType)
                        && !ProtocolVote.common(group, member).isEmpty()
                        && (group.isClassic() || ConsumerProtocol.subscription(member, draft.topics()) != null));
    }

    private static Member member(Join request, String id, String instanceId, TopicCatalog topics) {
        ClassicMember.Builder classic = ClassicMember.newBuilder();
        request.protocols()
                .forEach(protocol ->
                        classic.addProtocolsBuilder().setName(protocol.name()).setMetadata(protocol.metadata()));
        ConsumerProtocol.Subscription subscription = request.protocolType().equals(GroupImage.CONSUMER_TYPE)
                ? ConsumerProtocol.subscription(request.protocols().get(0).metadata(), topics)
                : null;
        MemberStart sent = request.start();
        return new Member(
                new MemberStart(
                        sent.group(),
                        id,
                        false,
                        instanceId,
                        sent.clientId(),
                        sent.clientHost(),
                        "",
                        new GroupSubscription(subscription == null ? List.of() : subscription.topics(), ""),
                        "",
                        sent.sessionTimeoutMs(),
                        sent.rebalanceTimeoutMs()),
                classic.build());
    }

    /** An unchanged join repeats a lost request, except from the leader of a stable group, which has seen the topics change. */
    private static void update(GroupDraft draft, @Nullable Member old, Member member) {
        GroupImage group = draft.group();
        if (old == null
                || !old.classic().equals(member.classic())
                || (group.phase() == GroupPhase.STABLE && leader(group).equals(member.id()))) {
            draft.put(GroupEdits.next(group));
        }
        draft.put(member);
    }

    private static void replace(GroupDraft draft, Member old, Member member) {
        draft.replace(old, member);
        GroupImage group = draft.group();
        // During a rebalance the leader may already be assigning to the old member ID.
        boolean stable = group.phase() == GroupPhase.STABLE
                && ProtocolVote.winner(group).equals(group.record().getClassic().getProtocol());
        GroupRecord.Builder record = (stable ? group.record() : GroupEdits.next(group)).toBuilder();
        if (leader(group).equals(old.id())) {
            record.getClassicBuilder().setLeader(member.id());
        }
        draft.put(record.build());
    }

    /**
     * Removes the dynamic members that have not joined, and starts the next generation if any member has.
     *
     * @param joined members of a group that is preparing a rebalance, in order of arrival
     */
    public static void complete(GroupDraft draft, Set<String> joined) {
        draft.remove(draft.group().members().all().stream()
                .filter(member -> !joined.contains(member.id())
                        && member.start().instanceId().isEmpty())
                .map(Member::id)
                .collect(Collectors.toCollection(TreeSet::new)));
        if (joined.isEmpty()) {
            return;
        }
        GroupImage group = draft.group();
        GroupRecord.Builder record =
                group.record().toBuilder().setTargetEpoch(group.record().getEpoch());
        record.getClassicBuilder()
                .setProtocol(ProtocolVote.winner(group))
                .setLeader(
                        joined.contains(leader(group))
                                ? leader(group)
                                : joined.iterator().next());
        draft.put(record.build());
    }

    /** The current generation of a classic group, as this member is told it. */
    public static Generation generation(GroupImage group, String id, String leader) {
        String protocol = group.record().getClassic().getProtocol();
        Map<Identity, ByteString> members = new LinkedHashMap<>();
        if (id.equals(leader)) {
            group.members()
                    .all()
                    .forEach(member -> members.put(
                            new Identity(member.id(), member.start().instanceId()), member.metadata(protocol)));
        }
        return new Generation(
                id,
                group.generation(),
                group.protocolType(),
                protocol,
                leader,
                id.equals(leader) && group.phase() == GroupPhase.STABLE,
                members);
    }

    /** Completes a join where the coordinator assigns. There is no leader, and the generation is the member's epoch. */
    public static MemberResult<Generation> reconcile(GroupDraft draft, Identity who) {
        String id = who.memberId();
        MemberError error = draft.group().isClassic()
                ? MemberError.REBALANCE_IN_PROGRESS
                : Fencing.member(draft.group(), who, MemberProtocol.CLASSIC);
        if (error != MemberError.NONE) {
            return Generation.refused(error, id);
        }
        Member member = draft.group().members().get(id);
        ConsumerProtocol.Subscription subscription =
                Objects.requireNonNull(ConsumerProtocol.subscription(member, draft.topics()));
        Reconciler.reconcile(draft, id, draft.group().epochOf(member), subscription.owned());
        return MemberResult.of(new Generation(
                id,
                draft.group().epochOf(member),
                GroupImage.CONSUMER_TYPE,
                member.classic().getProtocols(0).getName(),
                "",
                false,
                Map.of()));
    }

    public static String leader(GroupImage group) {
        return group.record().getClassic().getLeader();
    }
}
