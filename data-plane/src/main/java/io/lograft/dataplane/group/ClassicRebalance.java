package io.lograft.dataplane.group;

import io.lograft.base.ErrorCode;
import io.lograft.base.Timer;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupPhase;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberRequest.Generation;
import io.lograft.dataplane.api.group.MemberRequest.Identity;
import io.lograft.dataplane.api.group.MemberRequest.Synced;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.kafka.ClassicJoin;
import io.lograft.dataplane.group.kafka.ClassicSync;
import io.lograft.dataplane.group.kafka.Fencing;
import io.lograft.dataplane.group.kafka.GroupDraft;
import io.lograft.dataplane.group.kafka.Migration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds a group's waiting joins and syncs, at most one of each per member, and advances its rebalance. The phase is read from the
 * image after every change, so a rollback or a new coordinator needs no special handling. Owned by the partition's loop.
 */
@NullMarked
final class ClassicRebalance {
    private static final long RETRY_MS = 1_000;
    private static final int NOT_PREPARING = -1;

    /**
     * A join that waits for the next generation.
     *
     * @param formerLeader set for clients that cannot skip the assignment (KIP-814): a static leader that returns to a stable group must not learn that it leads
     */
    record WaitingJoin(Identity member, @Nullable String formerLeader, GroupReply<MemberResult<Generation>> reply) {}

    /** A sync that waits for the leader's. */
    record WaitingSync(
            Identity member, int generation, @Nullable String protocol, GroupReply<MemberResult<Synced>> reply) {}

    private final KafkaDecisions decisions;
    private final LiveGroup group;
    private final GroupShard owner;
    private final PendingMembers pending;
    private final Map<String, WaitingJoin> joins = new LinkedHashMap<>();
    private final Map<String, WaitingSync> syncs = new LinkedHashMap<>();

    private Timer timer = () -> {};
    private boolean scheduled;
    private int preparingGeneration = NOT_PREPARING;
    private long preparingSinceMs;
    private long initialDelayEndMs = Long.MIN_VALUE;
    private long retryAtMs = Long.MIN_VALUE;

    ClassicRebalance(KafkaDecisions decisions) {
        this.decisions = decisions;
        this.group = decisions.group();
        this.owner = decisions.owner();
        this.pending = new PendingMembers(group.name(), owner, this::advanceSoon);
    }

    PendingMembers pending() {
        return pending;
    }

    boolean isIdle() {
        return joins.isEmpty() && syncs.isEmpty() && pending.ids().isEmpty();
    }

    /** The first member starts the initial delay, and each one that arrives during it restarts it. */
    void onNewMember(boolean first) {
        if (first || now() < initialDelayEndMs) {
            initialDelayEndMs = now() + owner.limits().kafka().initialDelayMs();
        }
    }

    void park(WaitingJoin join) {
        String id = join.member().memberId();
        WaitingJoin older = joins.put(id, join);
        if (older != null) {
            older.reply().onReply(Generation.refused(MemberError.REBALANCE_IN_PROGRESS, id));
        }
        suspend(id);
    }

    void park(WaitingSync sync) {
        WaitingSync older = syncs.put(sync.member().memberId(), sync);
        if (older != null) {
            older.reply().onReply(MemberResult.status(MemberError.REBALANCE_IN_PROGRESS));
        }
        suspend(sync.member().memberId());
    }

    private void suspend(String id) {
        group.withSession(id, (session, nowMs) -> session.suspend());
        advanceSoon();
    }

    void advanceSoon() {
        if (!scheduled) {
            scheduled = true;
            owner.loop().execute(this::advance);
        }
    }

    private void advance() {
        scheduled = false;
        timer.cancel();
        if (!owner.has(group)) {
            end(ErrorCode.NOT_READY, "the group lost its members meanwhile; retry", LeaderHint.UNKNOWN);
            return;
        }
        GroupImage committed = decisions.committed();
        syncs.values().removeIf(sync -> answer(sync, committed));
        joins.values().removeIf(join -> answer(join, committed));
        GroupImage speculative = decisions.speculative();
        // Otherwise a change is in flight, and its outcome calls this again.
        if (committed.record().equals(speculative.record())
                && committed.members().equals(speculative.members())) {
            step(committed, speculative);
        }
        owner.dropIfEmpty(group);
    }

    private void step(GroupImage committed, GroupImage speculative) {
        if (now() < retryAtMs && !committed.members().isEmpty()) {
            wakeAt(retryAtMs);
        } else if (!committed.isClassic()) {
            if (Migration.canDowngrade(committed) && Migration.canDowngrade(speculative)) {
                submit(Migration::downgrade);
            }
        } else if (committed.phase() == GroupPhase.PREPARING_REBALANCE) {
            prepare(committed);
        } else if (committed.phase() == GroupPhase.COMPLETING_REBALANCE) {
            group.withSession(ClassicJoin.leader(committed), (session, nowMs) -> session.owesRelease(true, nowMs));
        }
    }

    private void prepare(GroupImage image) {
        if (preparingGeneration != image.generation()) {
            preparingGeneration = image.generation();
            preparingSinceMs = now();
            image.members()
                    .ids()
                    .forEach(id -> group.withSession(id, (session, nowMs) -> session.owesRelease(false, nowMs)));
        }
        long deadlineMs = preparingSinceMs
                + image.members().all().stream()
                        .mapToLong(member -> member.start().rebalanceTimeoutMs())
                        .max()
                        .orElse(0);
        boolean allJoined =
                joins.size() == image.members().size() && pending.ids().isEmpty();
        long dueMs = allJoined ? Math.min(initialDelayEndMs, deadlineMs) : deadlineMs;
        if (now() < dueMs) {
            wakeAt(dueMs);
            return;
        }
        initialDelayEndMs = Long.MIN_VALUE;
        if (joins.isEmpty()) {
            // Static members stay until their sessions expire, so wait for them again.
            preparingSinceMs = now() + RETRY_MS;
        }
        submit(draft -> ClassicJoin.complete(draft, joins.keySet()));
    }

    private void submit(Consumer<GroupDraft> change) {
        decisions.submit(
                StateBudget.Priority.ASSIGNMENT,
                draft -> {
                    change.accept(draft);
                    return MemberResult.of(draft.group().phase());
                },
                (error, message, coordinator) -> {
                    retryAtMs = now() + RETRY_MS;
                    advanceSoon();
                },
                result -> {
                    if (result.get() == GroupPhase.COMPLETING_REBALANCE) {
                        owner.counters().rebalanced();
                    }
                });
    }

    private boolean answer(WaitingJoin join, GroupImage image) {
        String id = join.member().memberId();
        MemberError error =
                image.isClassic() ? Fencing.identity(image, join.member()) : MemberError.REBALANCE_IN_PROGRESS;
        if (error == MemberError.NONE && image.needsTargets()) {
            return false;
        }
        group.withSession(id, MemberSession::awaitSync);
        if (error != MemberError.NONE) {
            join.reply().onReply(Generation.refused(error, id));
            return true;
        }
        String former = join.formerLeader();
        String leader = former != null && image.phase() == GroupPhase.STABLE ? former : ClassicJoin.leader(image);
        join.reply().onReply(MemberResult.of(ClassicJoin.generation(image, id, leader)));
        return true;
    }

    private boolean answer(WaitingSync sync, GroupImage image) {
        MemberResult<Synced> result = ClassicSync.answer(
                image,
                sync.member(),
                sync.generation(),
                sync.protocol(),
                owner.subscribedTopics().catalog());
        if (result == null) {
            return false;
        }
        if (!joins.containsKey(sync.member().memberId())) {
            group.withSession(sync.member().memberId(), MemberSession::resume);
        }
        sync.reply().onReply(result);
        return true;
    }

    void end(ErrorCode error, String message, LeaderHint leader) {
        timer.cancel();
        joins.values().forEach(join -> join.reply().onError(error, message, leader));
        syncs.values().forEach(sync -> sync.reply().onError(error, message, leader));
        joins.clear();
        syncs.clear();
        List.copyOf(pending.ids()).forEach(pending::remove);
    }

    private void wakeAt(long dueMs) {
        timer = owner.loop().schedule(Math.max(0, dueMs - now()), this::advanceSoon);
    }

    private long now() {
        return owner.loop().clock().monotonicMs();
    }
}
