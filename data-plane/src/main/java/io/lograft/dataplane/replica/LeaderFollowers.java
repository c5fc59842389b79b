package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.base.Timer;
import io.lograft.dataplane.api.BrokerPeer;
import io.lograft.dataplane.api.ControllerCalls.IsrProposal;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.api.ReplicaFigures.Lag;
import io.lograft.dataplane.log.EvictedPrefix;
import io.lograft.dataplane.log.ReplicaLog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The followers of a partition under one leader epoch, and which of them are in sync. Joins are judged as followers
 * acknowledge, leaves by a timer that runs only while some in-sync replica is behind. Owned by the partition's loop.
 */
final class LeaderFollowers {
    private static final Logger LOG = LogManager.getLogger(LeaderFollowers.class);

    private final ReplicaContext context;
    private final ReplicaLog log;
    private final int leaderEpoch;
    private final long epochStart;
    private final HighWatermark highWatermark;
    private final PartitionGauges gauges;
    private final Runnable onChange;
    private final IsrTracker isr;
    private final Map<Integer, ReplicaProgress> others = new LinkedHashMap<>();
    private final SlowFollowers slow;
    private PartitionState state;

    /** Where replicas begin to copy; null until one had to start again. */
    private CopyStart copyStart;

    /** A deletion below this offset may have been acknowledged, so a replica must have done it to join the ISR. */
    private long deletedBelow;

    /** A follower with a full disk that is kept in sync for markers; -1 if there is none. */
    private int fullFollower = -1;

    private Timer lagTimer;
    private long lagTimerAtMs;

    /** Nobody leaves for being late until then. */
    private long graceUntilMs = Long.MIN_VALUE;

    private Timer retryTimer;
    private boolean closed;

    /**
     * Followers of one epoch.
     *
     * @param onChange called after anything that may let the high watermark move
     */
    LeaderFollowers(
            ReplicaContext context,
            ReplicaLog log,
            PartitionState state,
            long epochStart,
            HighWatermark highWatermark,
            PartitionGauges gauges,
            Runnable onChange) {
        this.context = context;
        this.log = log;
        this.state = state;
        this.leaderEpoch = state.leaderEpoch();
        this.epochStart = epochStart;
        this.highWatermark = highWatermark;
        this.gauges = gauges;
        this.onChange = onChange;
        this.deletedBelow = log.logStartOffset();
        this.isr = new IsrTracker(context.brokerId(), state.isr(), state.partitionEpoch(), state.recovering());
        this.slow = new SlowFollowers(context, others.values(), isr, () -> {
            evaluate();
            onChange.run();
        });
        keepReplicas(state.replicas());
    }

    void start() {
        updateGauges();
        evaluate();
    }

    int inSync() {
        return isr.committed().size();
    }

    /** A follower whose full disk stops producers; -1 if there is none. */
    int fullFollower() {
        return fullFollower;
    }

    void onDeletion(long beforeOffset) {
        deletedBelow = Math.max(deletedBelow, beforeOffset);
        long now = context.nowMs();
        others.values().forEach(other -> other.awaitStart(deletedBelow, now));
        armLagTimer(now);
    }

    /** Whether enough followers start at this offset or later, among them all that could be elected. */
    boolean startAtOrAfter(long offset) {
        int confirmed = 1;
        for (ReplicaProgress other : others.values()) {
            if (other.startOffset() >= offset) {
                confirmed++;
            } else if (isr.isInMaximal(other.brokerId()) || state.elr().contains(other.brokerId())) {
                return false;
            }
        }
        return confirmed >= state.minInsyncReplicas();
    }

    /** How far the slowest one is behind. */
    Lag lag() {
        Lag slowest = Lag.NONE;
        for (ReplicaProgress other : others.values()) {
            boolean member = isr.isInMaximal(other.brokerId());
            long known = Math.max(other.positionOffset(), member ? highWatermark.offset() : log.localLogStartOffset());
            slowest = slowest.max(other.lag(log.endOffset() - known, context.nowMs()));
        }
        return slowest;
    }

    boolean advanceHighWatermark() {
        long now = context.nowMs();
        slow.onPositions(log.positionOffset(), state, now);
        return highWatermark.advance(
                log.positionOffset(),
                others.values(),
                isr,
                state.minInsyncReplicas(),
                now,
                context.options().replicaLagTimeMaxMs());
    }

    void onMetadata(PartitionState newState) {
        state = newState;
        keepReplicas(newState.replicas());
        List<Integer> before = isr.committed();
        // The metadata can overtake the reply to a proposal, which is then ignored.
        boolean proposed = isr.isInFlight();
        if (isr.onMetadata(newState.isr(), newState.partitionEpoch(), newState.recovering()) && proposed) {
            reportChange(before);
        }
        updateGauges();
        evaluate();
    }

    void onAppended(long oldEndOffset) {
        long now = context.nowMs();
        long newEnd = log.endOffset();
        for (ReplicaProgress other : others.values()) {
            other.onAppend(oldEndOffset, newEnd, now);
            if (other.attached()) {
                other.target().dataAppended();
            }
        }
        armLagTimer(now);
    }

    /** The high watermark or the log's start has moved. */
    void onBounds() {
        for (ReplicaProgress other : others.values()) {
            if (other.attached()) {
                other.target().boundsMoved();
            }
        }
    }

    void onOffer(Offer offer, OfferAnswers answers) {
        ReplicaProgress replica = others.get(offer.brokerId());
        BrokerPeer peer = context.peer(offer.brokerId());
        if (replica == null) {
            answers.refuse(
                    ErrorCode.INELIGIBLE_REPLICA,
                    "broker " + offer.brokerId() + " is not among the replicas " + state.replicas() + " of " + log.id(),
                    leaderEpoch);
            return;
        }
        if (peer != null && offer.brokerEpoch() < peer.brokerEpoch()) {
            answers.refuse(
                    ErrorCode.STALE_BROKER_EPOCH,
                    "broker " + offer.brokerId() + " offers with broker epoch " + offer.brokerEpoch()
                            + ", it has registered again as " + peer.brokerEpoch(),
                    leaderEpoch);
            return;
        }
        if (replica.isOutdated(offer.brokerEpoch(), offer.generation())) {
            answers.refuse(
                    ErrorCode.INVALID_REQUEST,
                    "a newer offer of broker " + offer.brokerId() + " was already accepted",
                    leaderEpoch);
            return;
        }
        boolean lacksCommitted = isr.isInMaximal(offer.brokerId()) && offer.endOffset() < highWatermark.offset();
        replica.speed().onOffer(offer.brokerEpoch() != replica.brokerEpoch(), context.nowMs());
        replica.onOffer(offer.brokerEpoch(), offer.directoryId(), offer.generation(), offer.endOffset());
        replica.heardThrough(answers.liveness());
        replica.setSpace(offer.space());
        answer(offer, answers, replica);
        if (lacksCommitted) {
            LOG.warn(
                    "{}: in-sync replica {} ends at {}, below the high watermark {}; it leaves the ISR",
                    log.id(),
                    offer.brokerId(),
                    offer.endOffset(),
                    highWatermark.offset());
            replica.markUnfit();
        }
        evaluate();
    }

    /** Decides who should be in the ISR, proposes it if it may, and sees to it that time brings it up again. */
    void evaluate() {
        if (closed) {
            return;
        }
        pauseFullFollowers();
        long now = context.nowMs();
        discountPause(now);
        List<Integer> wanted = wanted(now);
        if (isr.shouldPropose(wanted, now)) {
            propose(wanted);
        } else if (isr.isWanting(wanted) && !isr.isInFlight() && retryTimer == null) {
            retryTimer = context.loop().schedule(Math.max(0, isr.retryAtMs() - now), () -> {
                retryTimer = null;
                evaluate();
            });
        }
        armLagTimer(now);
    }

    void close() {
        closed = true;
        slow.close();
        if (lagTimer != null) {
            lagTimer.cancel();
        }
        if (retryTimer != null) {
            retryTimer.cancel();
        }
        others.values().forEach(ReplicaProgress::detach);
    }

    private void answer(Offer offer, OfferAnswers answers, ReplicaProgress replica) {
        long start = copyStart == null ? log.localLogStartOffset() : copyStart.offset();
        LogAgreement.Verdict verdict = LogAgreement.compare(offer, start, log.endOffset(), log::endOffsetFor);
        switch (hasHole(offer) ? LogAgreement.Kind.RESET : verdict.kind()) {
            case TRUNCATE -> answers.truncateTo(verdict.end());
            case RESET -> reset(answers);
            case AGREES -> {
                replica.attach(answers.attach(new Source(replica)));
                if (offer.endOffset() < log.endOffset()) {
                    replica.target().dataAppended();
                }
            }
        }
    }

    /** Whether a replica that cannot be elected has lost records that the store may not have. */
    private boolean hasHole(Offer offer) {
        return (state.config().tiering().isEnabled() || log.hasEvicted())
                && offer.lossyStartOffset() > Math.max(log.localLogStartOffset(), log.uploadedEndOffset())
                && !isr.isInMaximal(offer.brokerId())
                && !state.elr().contains(offer.brokerId());
    }

    private void reset(OfferAnswers answers) {
        if (copyStart == null) {
            copyStart = new CopyStart(log);
        }
        copyStart.find(new CopyStart.Finding() {
            @Override
            public void onFound(long offset) {
                if (closed) {
                    onFailed(ErrorCode.NOT_LEADER, "the leadership of epoch " + leaderEpoch + " is over");
                } else {
                    answers.resetTo(
                            offset,
                            log.tiered()
                                    .map(tiered -> tiered.prefixBelow(offset))
                                    .orElseGet(() -> new EvictedPrefix(offset)));
                }
            }

            @Override
            public void onFailed(ErrorCode code, String message) {
                answers.refuse(code, message, leaderEpoch);
            }
        });
    }

    /**
     * A follower with a full disk is paused, and leaves the ISR. But below {@code min.insync.replicas} no marker could be committed,
     * so a follower that is needed for that continues in its disk's reserve, and producers are refused instead.
     */
    private void pauseFullFollowers() {
        int withSpace = 1;
        for (ReplicaProgress other : others.values()) {
            if (other.space() == Offer.Space.FREE && isr.committed().contains(other.brokerId())) {
                withSpace++;
            }
        }
        fullFollower = -1;
        for (ReplicaProgress other : others.values()) {
            boolean needed = other.space() == Offer.Space.RESERVE
                    && withSpace < state.minInsyncReplicas()
                    && (isr.isInMaximal(other.brokerId()) || other.positionOffset() >= highWatermark.offset());
            other.setPaused(other.space() != Offer.Space.FREE && !needed);
            if (needed && other.attached()) {
                fullFollower = other.brokerId();
            }
        }
    }

    private List<Integer> wanted(long now) {
        List<Integer> wanted = new ArrayList<>(state.replicas().size());
        for (int member : isr.committed()) {
            ReplicaProgress other = others.get(member);
            if (member == context.brokerId() || (other != null && !isr.recovering() && !mustLeave(other, now))) {
                wanted.add(member);
            }
            if (other != null) {
                other.noteJoinable(false, now);
            }
        }
        if (!wanted.contains(context.brokerId())) {
            wanted.add(context.brokerId());
        }
        for (ReplicaProgress other : others.values()) {
            if (isr.committed().contains(other.brokerId())) {
                continue;
            }
            boolean welcome = !isr.recovering() && !mustLeave(other, now);
            boolean joins = welcome && mayJoin(other);
            // Under steady writes a slow follower reaches the high watermark only if that waits for it.
            boolean awaited = welcome
                    && state.reassigning()
                    && other.attached()
                    && other.speed().wasRemoved();
            other.noteJoinable(joins || awaited, now);
            if (joins) {
                wanted.add(other.brokerId());
            }
        }
        slow.removeFrom(wanted, state, now);
        return wanted;
    }

    private boolean mayJoin(ReplicaProgress replica) {
        BrokerPeer peer = context.peer(replica.brokerId());
        return replica.attached()
                && !replica.unfit()
                && replica.positionOffset() >= highWatermark.offset()
                && replica.positionOffset() >= epochStart
                && replica.startOffset() >= deletedBelow
                && peer != null
                && peer.eligible()
                && peer.brokerEpoch() == replica.brokerEpoch()
                && peer.directories().contains(replica.directoryId());
    }

    private boolean mustLeave(ReplicaProgress replica, long now) {
        return replica.unfit() || replica.paused() || now >= dueMs(replica);
    }

    /** When it must leave unless it confirms records or a deletion; {@link Long#MAX_VALUE} if it owes neither. */
    private long dueMs(ReplicaProgress replica) {
        long dueMs = Math.min(
                isBehind(replica) ? leaveDeadlineMs(replica) : Long.MAX_VALUE,
                replica.deletionDeadlineMs(
                        context.options().silentFollowerMs(), context.options().replicaLagTimeMaxMs()));
        // The grace keeps members. It must not readmit a replica that left for being late.
        return isr.isInMaximal(replica.brokerId()) ? Math.max(dueMs, graceUntilMs) : dueMs;
    }

    /**
     * An overdue timer means that this loop did not run, so acknowledgements may be waiting unread. The followers get one more
     * interval, but not twice in a row: a loop that is always late must still remove a dead one.
     */
    private void discountPause(long now) {
        long silentMs = context.options().silentFollowerMs();
        if (lagTimer != null && now - lagTimerAtMs > silentMs / 20 && lagTimerAtMs - silentMs / 4 > graceUntilMs) {
            graceUntilMs = now + silentMs / 4;
        }
    }

    /** Members have everything below the high watermark, whatever they have said so far; who may join has it too. */
    private boolean isBehind(ReplicaProgress replica) {
        return Math.max(replica.positionOffset(), highWatermark.offset()) < log.endOffset();
    }

    private long leaveDeadlineMs(ReplicaProgress replica) {
        if (leaderEpoch == 0 && replica.brokerEpoch() == ReplicaProgress.UNKNOWN) {
            // The follower of a new partition offers only after it has created its log; until then its broker is
            // judged.
            replica.heardThrough(context.followerLink(replica.brokerId()));
        }
        return replica.leaveDeadlineMs(
                context.options().silentFollowerMs(), context.options().replicaLagTimeMaxMs());
    }

    private void armLagTimer(long now) {
        // No timer is ever set nearer than that.
        if (closed
                || (lagTimer != null && lagTimerAtMs <= now + context.options().silentFollowerMs() / 4)) {
            return;
        }
        long next = Long.MAX_VALUE;
        for (ReplicaProgress other : others.values()) {
            if (isr.isInMaximal(other.brokerId())) {
                next = other.unfit() ? next : Math.min(next, dueMs(other));
            } else if (other.joinableSinceMs() != ReplicaProgress.UNKNOWN) {
                long holdsUntil = other.joinableSinceMs() + context.options().replicaLagTimeMaxMs();
                next = holdsUntil > now ? Math.min(next, holdsUntil) : next;
            }
        }
        if (next == Long.MAX_VALUE) {
            return;
        }
        // Never at once: a member whose removal is proposed but not committed stays overdue.
        long atMs = Math.max(next, now + context.options().silentFollowerMs() / 4);
        if (lagTimer != null) {
            if (lagTimerAtMs <= atMs) {
                return;
            }
            lagTimer.cancel();
        }
        lagTimerAtMs = atMs;
        lagTimer = context.loop().schedule(atMs - now, () -> {
            discountPause(context.nowMs());
            lagTimer = null;
            evaluate();
            onChange.run();
        });
    }

    private void propose(List<Integer> wanted) {
        List<Integer> before = isr.committed();
        List<Long> epochs = wanted.stream().map(this::brokerEpochOf).toList();
        boolean recovered = isr.recovering();
        long token = isr.propose(wanted);
        context.controller()
                .alterPartition(
                        new IsrProposal(
                                log.id(), leaderEpoch, isr.partitionEpoch(), List.copyOf(wanted), epochs, recovered),
                        (error, message, partitionEpoch) -> context.loop()
                                .execute(() -> onProposalReply(token, before, error, message, partitionEpoch)));
    }

    private void onProposalReply(
            long token, List<Integer> before, ErrorCode error, String message, int partitionEpoch) {
        if (closed) {
            return;
        }
        if (isr.onReply(token, error, partitionEpoch, context.nowMs())) {
            reportChange(before);
            updateGauges();
        } else if (error != ErrorCode.NONE) {
            LOG.debug("{}: ISR proposal on {} was not confirmed: {} {}", log.id(), before, error, message);
        }
        evaluate();
        onChange.run();
    }

    private long brokerEpochOf(int member) {
        if (member == context.brokerId()) {
            return context.ownBrokerEpoch();
        }
        ReplicaProgress replica = others.get(member);
        BrokerPeer peer = context.peer(member);
        return replica.brokerEpoch() != ReplicaProgress.UNKNOWN || peer == null
                ? replica.brokerEpoch()
                : peer.brokerEpoch();
    }

    private void reportChange(List<Integer> before) {
        List<Integer> after = isr.committed();
        LOG.info(
                "{} of topic {}: ISR {} -> {} at partition epoch {}{}",
                log.id(),
                state.topic(),
                before,
                after,
                isr.partitionEpoch(),
                slow.describe(context.nowMs()));
        if (!after.containsAll(before)) {
            context.counters().isrShrinks.increment();
        }
        if (!before.containsAll(after)) {
            context.counters().isrExpands.increment();
        }
    }

    private void updateGauges() {
        gauges.leading(inSync(), state.replicas().size(), state.minInsyncReplicas());
    }

    private void keepReplicas(List<Integer> replicas) {
        others.values().stream()
                .filter(other -> !replicas.contains(other.brokerId()))
                .forEach(ReplicaProgress::detach);
        others.keySet().retainAll(replicas);
        for (int replica : replicas) {
            if (replica != context.brokerId()) {
                others.computeIfAbsent(
                        replica,
                        added -> new ReplicaProgress(
                                added, log.endOffset(), context.options().slowFollowerMs(), context.nowMs()));
            }
        }
    }

    /** One attached replica, as its link sees the leader. */
    private final class Source implements PushSource {
        private final ReplicaProgress replica;

        Source(ReplicaProgress replica) {
            this.replica = replica;
        }

        @Override
        public ReplicaLog log() {
            return log;
        }

        @Override
        public long highWatermark() {
            return highWatermark.offset();
        }

        @Override
        public boolean isInSync() {
            return isr.committed().contains(replica.brokerId())
                    || (replica.speed().wasRemoved() && context.nowMs() < leaveDeadlineMs(replica));
        }

        @Override
        public boolean isPaused() {
            return replica.paused();
        }

        @Override
        public void onStartOffset(long startOffset) {
            boolean owed = replica.owesDeletion();
            replica.onStartOffset(startOffset);
            if (owed) {
                replica.awaitStart(deletedBelow, context.nowMs());
            }
        }

        @Override
        public void onAck(int ackedLeaderEpoch, long positionOffset) {
            if (closed || ackedLeaderEpoch != leaderEpoch) {
                return;
            }
            long end = log.endOffset();
            if (positionOffset > end) {
                LOG.error(
                        "{}: replica {} acknowledges {}, the leader's log ends at {}; closing its connection",
                        log.id(),
                        replica.brokerId(),
                        positionOffset,
                        end);
                replica.stall();
                evaluate();
                return;
            }
            replica.onPosition(positionOffset, end, context.nowMs());
            if (replica.unfit() && positionOffset >= highWatermark.offset()) {
                replica.markFit();
            }
            if (!isr.committed().contains(replica.brokerId())) {
                evaluate();
            }
            onChange.run();
        }

        @Override
        public void onStalled(ErrorCode code, String message) {
            LOG.warn("{}: replica {} cannot continue: {} {}", log.id(), replica.brokerId(), code, message);
            replica.stall();
            evaluate();
        }

        @Override
        public void onDetached() {
            replica.detach();
            evaluate();
        }

        @Override
        public void onTooOld(long nextOffset) {
            LOG.info(
                    "{}: replica {} needs records from offset {}, but the log starts at {}; it restarts"
                            + " from there",
                    log.id(),
                    replica.brokerId(),
                    nextOffset,
                    log.localLogStartOffset());
            copyStart = null;
            replica.detach();
            evaluate();
        }

        @Override
        public void onReadFailed(ErrorCode code, String message) {
            LOG.error("{}: reading for replica {} failed: {} {}", log.id(), replica.brokerId(), code, message);
            replica.detach();
            evaluate();
        }
    }
}
