package io.lograft.dataplane.group;

import io.lograft.base.Clock;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberRequest.Commit;
import io.lograft.dataplane.api.group.MemberRequest.ConsumerHeartbeat;
import io.lograft.dataplane.api.group.MemberRequest.FetchOffsets;
import io.lograft.dataplane.api.group.MemberRequest.Generation;
import io.lograft.dataplane.api.group.MemberRequest.Heartbeat;
import io.lograft.dataplane.api.group.MemberRequest.Identity;
import io.lograft.dataplane.api.group.MemberRequest.Join;
import io.lograft.dataplane.api.group.MemberRequest.Leave;
import io.lograft.dataplane.api.group.MemberRequest.Reconciled;
import io.lograft.dataplane.api.group.MemberRequest.ShareHeartbeat;
import io.lograft.dataplane.api.group.MemberRequest.Sync;
import io.lograft.dataplane.api.group.MemberRequest.Synced;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.api.group.TransactionRef;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.PartitionSet;
import io.lograft.dataplane.group.kafka.ClassicJoin;
import io.lograft.dataplane.group.kafka.ClassicLeave;
import io.lograft.dataplane.group.kafka.ClassicSync;
import io.lograft.dataplane.group.kafka.ConsumerHeartbeats;
import io.lograft.dataplane.group.kafka.Fencing;
import io.lograft.dataplane.group.kafka.GroupDraft;
import io.lograft.dataplane.group.kafka.KafkaOffsets;
import io.lograft.dataplane.group.kafka.ShareHeartbeats;
import io.lograft.dataplane.group.op.Outcome;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Serves the Kafka members of one group. Their sessions do not depend on connections. Owned by the partition's loop. */
@NullMarked
final class KafkaMembers implements MemberRequest.Handler {
    private final LiveGroup group;
    private final GroupShard owner;
    private final KafkaDecisions decisions;
    private final ClassicRebalance rebalance;

    KafkaMembers(LiveGroup group, GroupShard owner) {
        this.group = group;
        this.owner = owner;
        this.decisions = new KafkaDecisions(group, owner);
        this.rebalance = new ClassicRebalance(decisions);
    }

    ClassicRebalance rebalance() {
        return rebalance;
    }

    @Override
    public void join(Join request, GroupReply<MemberResult<Generation>> reply) {
        MemberStart start = request.start();
        String id = start.memberId().isEmpty()
                ? newMemberId(start.instanceId().isEmpty() ? start.clientId() : start.instanceId())
                : start.memberId();
        Identity who = new Identity(id, start.instanceId());
        GroupImage before = decisions.speculative();
        boolean known = before.members().get(id) != null || before.members().ofInstance(who.instanceId()) != null;
        var waiting = new ClassicRebalance.WaitingJoin(
                who, request.canSkipAssignment() ? null : ClassicJoin.leader(before), reply);
        boolean pending = rebalance.pending().ids().contains(id);
        if (start.memberId().isEmpty() && who.instanceId().isEmpty() && request.memberIdRequired()) {
            offerMemberId(request, id, reply);
            return;
        }
        renew(who, MemberProtocol.CLASSIC);
        decisions.submit(
                known ? StateBudget.Priority.ASSIGNMENT : StateBudget.Priority.ADMISSION,
                draft -> MemberResult.status(ClassicJoin.admit(draft, request, id, pending, group::isConnected)),
                reply::onError,
                result -> {
                    rebalance.pending().remove(id);
                    if (result.error() == MemberError.UNRELEASED_INSTANCE_ID) {
                        // That error is fatal to classic clients, but the holder may have crashed.
                        reply.onError(
                                ErrorCode.NOT_READY,
                                "a live member holds the instance ID; retry until it has left or timed out",
                                LeaderHint.UNKNOWN);
                    } else if (result.failed()) {
                        reply.onReply(result.withoutValue());
                    } else if (decisions.committed().isClassic()) {
                        rebalance.park(waiting);
                    } else {
                        reconcileClassic(who, reply);
                    }
                });
        if (decisions.speculative().members().size() > before.members().size()) {
            rebalance.onNewMember(before.members().isEmpty());
        }
    }

    /** The first half of a join (KIP-394), which writes nothing: a client that never gets the response leaves no member behind. */
    private void offerMemberId(Join request, String id, GroupReply<MemberResult<Generation>> reply) {
        GroupDraft draft = owner.draft(
                owner.shard().speculative(), group.name(), owner.loop().clock().wallMs());
        MemberError error = ClassicJoin.admit(draft, request, id, false, group::isConnected);
        if (error != MemberError.MEMBER_ID_REQUIRED) {
            reply.onReply(MemberResult.status(error));
            return;
        }
        Outcome added = rebalance
                .pending()
                .add(id, request.start().sessionTimeoutMs(), draft.group().exists());
        if (added.done()) {
            reply.onReply(Generation.refused(error, id));
        } else {
            decisions.throttle(added, reply::onError);
        }
    }

    private void reconcileClassic(Identity who, GroupReply<MemberResult<Generation>> reply) {
        decisions.submit(
                StateBudget.Priority.ASSIGNMENT, draft -> ClassicJoin.reconcile(draft, who), reply::onError, result -> {
                    group.withSession(who.memberId(), MemberSession::awaitSync);
                    reply.onReply(result);
                });
    }

    @Override
    public void sync(Sync request, GroupReply<MemberResult<Synced>> reply) {
        var waiting =
                new ClassicRebalance.WaitingSync(request.member(), request.generation(), request.protocol(), reply);
        renew(request.member(), MemberProtocol.CLASSIC);
        decisions.submit(
                StateBudget.Priority.ASSIGNMENT,
                draft -> MemberResult.status(ClassicSync.accept(draft, request)),
                reply::onError,
                result -> {
                    if (result.failed()) {
                        reply.onReply(result.withoutValue());
                    } else {
                        rebalance.park(waiting);
                    }
                });
    }

    /** Answered from the committed image, so that a slow disk does not delay it. */
    @Override
    public void heartbeat(Heartbeat request, GroupReply<MemberResult<Void>> reply) {
        GroupImage image = decisions.committed();
        String id = request.member().memberId();
        MemberError error = Fencing.generation(image, request.member(), request.generation());
        if (error != MemberError.NONE) {
            reply.onReply(MemberResult.status(error));
            return;
        }
        renew(request.member(), MemberProtocol.CLASSIC);
        boolean rejoin = image.isClassic() ? image.needsTargets() : image.isBehind(id);
        if (rejoin && !image.isClassic()) {
            group.withSession(id, (session, nowMs) -> session.owesRelease(true, nowMs));
        }
        reply.onReply(MemberResult.status(rejoin ? MemberError.REBALANCE_IN_PROGRESS : MemberError.NONE));
    }

    @Override
    public void leave(Leave request, GroupReply<MemberResult<List<MemberError>>> reply) {
        decisions.submit(
                StateBudget.Priority.ASSIGNMENT,
                draft -> MemberResult.of(ClassicLeave.decide(
                        draft, request.members(), rebalance.pending().ids())),
                reply::onError,
                reply::onReply);
        request.members().forEach(who -> rebalance.pending().remove(who.memberId()));
    }

    @Override
    public void consumerHeartbeat(ConsumerHeartbeat request, GroupReply<MemberResult<Reconciled>> reply) {
        String id = request.member().memberId().isEmpty()
                ? newMemberId(request.clientId())
                : request.member().memberId();
        decisions.submit(
                StateBudget.Priority.ADMISSION,
                draft -> ConsumerHeartbeats.update(draft, request, id, group::isConnected),
                reply::onError,
                result -> {
                    if (result.failed()) {
                        reply.onReply(result.withoutValue());
                    } else if (request.epoch() < ConsumerHeartbeat.JOIN) {
                        group.withSession(id, MemberSession::resume);
                        reply.onReply(MemberResult.of(new Reconciled(id, request.epoch(), 0, null)));
                    } else {
                        reconcile(request, id, reply);
                    }
                });
        renew(request.member(), MemberProtocol.CONSUMER);
    }

    private void reconcile(ConsumerHeartbeat request, String id, GroupReply<MemberResult<Reconciled>> reply) {
        PartitionSet before = revoking(id);
        decisions.submit(
                StateBudget.Priority.ASSIGNMENT,
                draft -> ConsumerHeartbeats.reconcile(draft, request, id),
                reply::onError,
                reply::onReply);
        PartitionSet after = revoking(id);
        group.withSession(id, (session, nowMs) -> {
            if (!after.equals(before)) {
                session.resume(nowMs);
            }
            session.owesRelease(!after.isEmpty(), nowMs);
        });
    }

    @Override
    public void shareHeartbeat(ShareHeartbeat request, GroupReply<MemberResult<Reconciled>> reply) {
        decisions.submit(
                StateBudget.Priority.ADMISSION,
                draft -> ShareHeartbeats.update(draft, request),
                reply::onError,
                result -> {
                    if (result.failed()) {
                        reply.onReply(result.withoutValue());
                    } else if (request.epoch() < 0) {
                        reply.onReply(MemberResult.of(new Reconciled(request.memberId(), request.epoch(), 0, null)));
                    } else {
                        // The targets may have been made meanwhile.
                        decisions.submit(
                                StateBudget.Priority.ASSIGNMENT,
                                draft -> ShareHeartbeats.report(draft.group(), request),
                                reply::onError,
                                reply::onReply);
                    }
                });
        renew(new Identity(request.memberId(), ""), MemberProtocol.CONSUMER);
    }

    private PartitionSet revoking(String id) {
        return decisions.speculative().assignments().of(id).reconciliation().revoking();
    }

    @Override
    public void commit(Commit request, GroupReply<MemberResult<List<RefusedOffset>>> reply) {
        TransactionRef transaction = request.transaction();
        if (transaction != null) {
            new TransactionalOffsets(group, owner).add(request, transaction, reply);
            return;
        }
        if (Fencing.generation(decisions.speculative(), request.member(), request.epoch()) == MemberError.NONE) {
            renew(request.member(), MemberProtocol.CLASSIC);
        }
        decisions.submit(
                StateBudget.Priority.ADMISSION,
                draft -> KafkaOffsets.commit(draft, request, decisions::admitOffsets),
                reply::onError,
                reply::onReply);
    }

    @Override
    public void fetchOffsets(FetchOffsets request, GroupReply<MemberResult<List<GroupOffset>>> reply) {
        Runnable read = () -> reply.onReply(KafkaOffsets.fetch(
                decisions.committed(), request, owner.subscribedTopics().catalog()));
        if (request.requireStable()) {
            owner.requests().whenCurrent(reply, read);
        } else {
            read.run();
        }
    }

    private void renew(Identity who, MemberProtocol protocol) {
        GroupImage image = decisions.speculative();
        if (Fencing.member(image, who, protocol) == MemberError.NONE) {
            group.withSession(who.memberId(), (session, nowMs) -> {
                session.update(image.members().get(who.memberId()).start());
                session.heard(nowMs);
            });
        }
    }

    /** The counter makes IDs unique on this coordinator, and the clocks across coordinators. */
    private String newMemberId(String prefix) {
        Clock clock = owner.loop().clock();
        int end = prefix.offsetByCodePoints(
                0, Math.min(GroupLimits.NAME_CHARACTERS, prefix.codePointCount(0, prefix.length())));
        return prefix.substring(0, end) + "-"
                + new UUID(clock.wallMs(), (clock.monotonicNs() << Integer.SIZE) + owner.nextNumber());
    }
}
