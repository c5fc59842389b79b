package io.lograft.dataplane.replica;

import io.lograft.base.Timer;
import io.lograft.dataplane.api.BrokerPeer;
import io.lograft.dataplane.api.PartitionState;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a slow follower from holding up a partition's writes, as long as enough replicas are fast. It only changes which ISR the
 * leader proposes, so the commit rule is untouched. Owned by the partition's loop.
 */
@NullMarked
final class SlowFollowers {
    /** Speed is never a reason to leave a partition with a single replica. */
    private static final int REPLICAS_KEPT_MIN = 2;

    private final ReplicaContext context;
    private final Collection<ReplicaProgress> followers;
    private final IsrTracker isr;
    private final Runnable onVerdict;
    private final long limitMs;
    private @Nullable Timer timer;
    private long timerAtMs = Long.MAX_VALUE;
    private boolean closed;

    /**
     * @param followers a live view of the other replicas
     * @param onVerdict called when a follower has become slow, or may have completed its probation
     */
    SlowFollowers(ReplicaContext context, Collection<ReplicaProgress> followers, IsrTracker isr, Runnable onVerdict) {
        this.context = context;
        this.followers = followers;
        this.isr = isr;
        this.onVerdict = onVerdict;
        this.limitMs = context.options().slowFollowerMs();
    }

    /** The leader's or a follower's position may have moved. */
    void onPositions(long leaderPosition, PartitionState state, long nowMs) {
        int kept = kept(state);
        if (limitMs == 0 || followers.size() < kept) {
            return;
        }
        long confirmed = Math.min(leaderPosition, confirmedBy(kept - 1));
        for (ReplicaProgress follower : followers) {
            if (follower.attached()) {
                follower.speed().onPositions(follower.positionOffset(), confirmed, nowMs);
            }
        }
        arm(nowMs);
    }

    /** Removes from the wanted ISR the slow members and the candidates on probation that it can do without. */
    void removeFrom(List<Integer> wanted, PartitionState state, long nowMs) {
        int kept = kept(state);
        int fastMembers = 1;
        int reliableMembers = 1;
        for (ReplicaProgress follower : followers) {
            if (isMember(follower) && wanted.contains(follower.brokerId()) && isStaying(follower)) {
                fastMembers += follower.speed().isSlow() ? 0 : 1;
                reliableMembers += follower.speed().isReliable(nowMs) ? 1 : 0;
            }
        }
        for (ReplicaProgress follower : followers) {
            FollowerSpeed speed = follower.speed();
            boolean unwanted = isMember(follower) ? speed.isSlow() : speed.isOnProbation(nowMs);
            boolean needed = (speed.isStalled() ? fastMembers : reliableMembers) < kept;
            if (unwanted && !needed && !state.reassigning() && wanted.remove((Integer) follower.brokerId())) {
                follower.noteJoinable(false, nowMs);
                speed.onRemoved(nowMs);
            } else if (isMember(follower) && !isr.isInFlight()) {
                speed.onMember(nowMs);
            }
        }
        arm(nowMs);
    }

    /** The end of a log line that names the followers which are kept out for their speed; empty if there is none. */
    String describe(long nowMs) {
        List<Integer> out = followers.stream()
                .filter(follower -> !isMember(follower) && follower.speed().isOnProbation(nowMs))
                .map(ReplicaProgress::brokerId)
                .toList();
        return out.isEmpty() ? "" : "; " + out + " trailed the others by more than replica.slow.time.ms=" + limitMs;
    }

    void close() {
        closed = true;
        if (timer != null) {
            timer.cancel();
        }
    }

    private static int kept(PartitionState state) {
        return Math.max(REPLICAS_KEPT_MIN, state.minInsyncReplicas());
    }

    /** A broker that is shutting down is about to leave the ISR. */
    private boolean isStaying(ReplicaProgress follower) {
        BrokerPeer peer = context.peer(follower.brokerId());
        return peer != null && peer.eligible();
    }

    private boolean isMember(ReplicaProgress follower) {
        return isr.committed().contains(follower.brokerId());
    }

    /** The highest position that this many followers have confirmed. */
    private long confirmedBy(int count) {
        long highest = ReplicaProgress.UNKNOWN;
        for (ReplicaProgress candidate : followers) {
            int atLeast = 0;
            for (ReplicaProgress follower : followers) {
                atLeast += follower.positionOffset() >= candidate.positionOffset() ? 1 : 0;
            }
            if (atLeast >= count) {
                highest = Math.max(highest, candidate.positionOffset());
            }
        }
        return highest;
    }

    /** A timer that has become needless is left to expire, because cancelling one for each acknowledgement costs more. */
    private void arm(long nowMs) {
        long next = Long.MAX_VALUE;
        for (ReplicaProgress follower : followers) {
            next = Math.min(next, follower.speed().nextVerdictMs(nowMs));
        }
        if (closed || next >= timerAtMs) {
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        timerAtMs = next;
        timer = context.loop().schedule(Math.max(0, next - nowMs), this::onTimer);
    }

    private void onTimer() {
        long nowMs = context.nowMs();
        long plannedMs = timerAtMs;
        timer = null;
        timerAtMs = Long.MAX_VALUE;
        boolean changed = false;
        for (ReplicaProgress follower : followers) {
            FollowerSpeed speed = follower.speed();
            boolean busy = follower.attached() && follower.target().isBusySince(nowMs - limitMs);
            changed |= speed.judge(busy, nowMs - plannedMs > limitMs / 10, nowMs);
            changed |= speed.hasServedProbation(nowMs);
        }
        if (changed) {
            onVerdict.run();
        }
        arm(nowMs);
    }
}
