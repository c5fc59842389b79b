package io.lograft.dataplane.replica;

import io.lograft.base.Backoff;
import io.lograft.base.ErrorCode;
import io.lograft.base.Timer;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.EpochEnd;
import io.lograft.dataplane.log.EpochStart;
import io.lograft.dataplane.log.EvictedPrefix;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.TieredLog;
import io.lograft.proto.batch.BatchChecksums;
import java.util.ArrayDeque;
import java.util.List;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A replica that follows a leader under one leader epoch: offers what it has, cuts what the leader does not have, then
 * appends what is pushed. Every offer is a new attempt with a generation of its own; whatever belongs to an older one is
 * dropped. Owned by the partition's loop.
 *
 * <pre>
 *   UNATTACHED → OFFERED    an offer goes out
 *   OFFERED    → ATTACHED   the leader found that the logs agree
 *   OFFERED    → CUTTING    the leader said where to cut; then UNATTACHED, and a new offer
 *   OFFERED    → UNATTACHED refused: again after a pause
 *   ATTACHED   → UNATTACHED the leader ended the attempt, a push does not fit or is damaged, or the log cannot take it: again after a pause
 *   any        → UNATTACHED the connection is gone
 *   any        → CLOSED     the role ends
 * </pre>
 */
public final class FollowerState {
    private static final Logger LOG = LogManager.getLogger(FollowerState.class);
    private static final int EPOCH_TAIL_MAX = 64;
    private static final Backoff BACKOFF = new Backoff(20, 1_000);

    private enum Step {
        UNATTACHED,
        OFFERED,
        CUTTING,
        ATTACHED,
        CLOSED
    }

    private final ReplicaContext context;
    private final ReplicaLog log;
    private final int leaderId;
    private final int leaderEpoch;
    private final FollowerEvents events;
    private final FollowerReads reads;
    private final ArrayDeque<PushedBatches> pending = new ArrayDeque<>(0);
    private LeaderLine line;

    private Step step = Step.UNATTACHED;
    private long generation = -1;
    private long highWatermark;
    private long caughtUpAt;
    private boolean caughtUpToLeader;
    private int failures;
    private Timer pause;
    private Offer.Space space = Offer.Space.FREE;

    /** The disk is full, and the leader is of a release that would push records regardless. */
    private boolean waitsForSpace;

    FollowerState(
            ReplicaContext context,
            ReplicaLog log,
            int leaderId,
            int leaderEpoch,
            FollowerEvents events,
            PartitionGauges gauges) {
        this.reads = new FollowerReads(context, log, leaderEpoch, gauges);
        this.context = context;
        this.log = log;
        this.leaderId = leaderId;
        this.leaderEpoch = leaderEpoch;
        this.events = events;
        this.highWatermark = Bounds.knownHighWatermark(log);
    }

    void start(LeaderLines lines) {
        line = lines.open(leaderId, this);
        line.wantOffer();
    }

    public TopicIdPartition id() {
        return log.id();
    }

    public int leaderEpoch() {
        return leaderEpoch;
    }

    public long generation() {
        return generation;
    }

    long highWatermark() {
        return highWatermark;
    }

    FollowerReads reads() {
        return reads;
    }

    /** What to acknowledge now; only while attached. */
    public long positionToAck() {
        return Math.min(log.positionOffset(), log.endOffset());
    }

    public long startToAck() {
        return log.durableStartOffset();
    }

    /** Whether an acknowledgement makes sense now. */
    public boolean mayAck() {
        return step == Step.ATTACHED;
    }

    /** The connection is gone, and with it the attempt. */
    public void onDisconnected() {
        if (step != Step.CUTTING && step != Step.CLOSED) {
            unattach();
        }
    }

    /** This broker registered anew: the leader must learn the new broker epoch. */
    void onOwnBrokerEpoch() {
        if (step == Step.OFFERED || step == Step.ATTACHED) {
            unattach();
            line.wantOffer();
        }
    }

    /** Begins an attempt; null if none is to be made now. */
    public Offer makeOffer() {
        if (step != Step.UNATTACHED || waitsForSpace || pause != null) {
            return null;
        }
        step = Step.OFFERED;
        generation = context.nextGeneration();
        long end = log.endOffset();
        List<EpochStart> tail = log.epochTail(EPOCH_TAIL_MAX).stream()
                .filter(epoch -> epoch.startOffset() < end && epoch.epoch() <= log.lastEpoch())
                .toList();
        return new Offer(
                id(),
                context.brokerId(),
                generation,
                leaderEpoch,
                context.ownBrokerEpoch(),
                context.store().directoryId(id()),
                log.logStartOffset(),
                end,
                tail,
                space,
                log.health().state() == LogStore.Health.LOSSY ? log.localLogStartOffset() : 0);
    }

    /** The leader does not take the offer, or ends an attempt that had begun. */
    public void onRefused(long answered, ErrorCode code, String message) {
        if ((step == Step.OFFERED || step == Step.ATTACHED) && answered == generation) {
            LOG.debug("{}: leader {} ends the attempt: {} {}", id(), leaderId, code, message);
            unattach();
            offerAfterPause();
        }
    }

    public void onTruncateTo(long answered, EpochEnd leaderEnd) {
        if (step != Step.OFFERED || answered != generation) {
            return;
        }
        EpochEnd own = log.endOffsetFor(leaderEnd.epoch());
        long ownEnd = own.epoch() < 0 ? log.localLogStartOffset() : own.endOffset();
        long target = Math.min(ownEnd, leaderEnd.endOffset());
        if (target >= log.endOffset()) {
            LOG.warn(
                    "{}: leader {} requests truncation to epoch {} end {}, but the log ends at {}; restarting replication",
                    id(),
                    leaderId,
                    leaderEnd.epoch(),
                    leaderEnd.endOffset(),
                    log.endOffset());
            unattach();
            offerAfterPause();
            return;
        }
        if (target < log.localLogStartOffset()) {
            // Tiered storage may have the records below; the leader says so when this empty log is behind its own.
            long offset = log.hasEvicted() ? 0 : target;
            cut(offset, () -> log.resetTo(offset, this::onCutDone));
            return;
        }
        cut(target, () -> log.truncateTo(target, this::onCutDone));
    }

    public void onResetTo(long answered, long offset, EvictedPrefix prefix) {
        if (step == Step.OFFERED && answered == generation && offset >= 0) {
            cut(
                    offset,
                    () -> log.tiered()
                            .ifPresentOrElse(
                                    tiered -> tiered.resetTo(offset, prefix, this::onCutDone),
                                    () -> log.resetTo(offset, this::onCutDone)));
        }
    }

    /** The logs agree; pushes follow. */
    public void onAttached(long answered, long leaderHighWatermark, boolean honorsDisk) {
        if (step != Step.OFFERED || answered != generation) {
            return;
        }
        if (space != Offer.Space.FREE && !honorsDisk) {
            waitsForSpace = true;
            stall(ErrorCode.DISK_FULL, "the follower's disk is full; free space on it");
            return;
        }
        step = Step.ATTACHED;
        reads.onAttached(highWatermark);
        caughtUpAt = leaderHighWatermark;
        caughtUpToLeader = false;
        raiseHighWatermark(leaderHighWatermark);
        line.wantAck();
        noteCaughtUp();
    }

    /** Batches, or only bounds, of an attempt. */
    public void onPush(long pushed, PushedBatches push) {
        if (step != Step.ATTACHED || pushed != generation) {
            return;
        }
        boolean hasData = push.batches().hasRemaining();
        if (!pending.isEmpty() || (hasData && !isWritable())) {
            pending.addLast(push);
            log.prepareAsFollower();
            return;
        }
        take(push);
    }

    void onWritable() {
        while (step == Step.ATTACHED && !pending.isEmpty()) {
            if (pending.peekFirst().batches().hasRemaining() && !isWritable()) {
                return;
            }
            take(pending.pollFirst());
        }
    }

    private boolean isWritable() {
        return space == Offer.Space.RESERVE ? log.isWritableInReserve() : log.isWritable();
    }

    /** The position or the durable start offset grew. */
    void onPosition() {
        if (step == Step.ATTACHED) {
            line.wantAck();
            noteCaughtUp();
        }
    }

    /** The leader learns of a change from a new offer. May come before {@link #start}. */
    void onDiskFull(boolean full) {
        Offer.Space before = space;
        space = !full ? Offer.Space.FREE : log.hasReserve() ? Offer.Space.RESERVE : Offer.Space.EXHAUSTED;
        if (space != before && line != null) {
            waitsForSpace = false;
            onDisconnected();
            line.wantOffer();
        }
    }

    /** The role ends: another leader or epoch, the disk failed, or the replica goes away. */
    void close() {
        if (step == Step.CLOSED) {
            return;
        }
        cancelPause();
        pending.clear();
        step = Step.CLOSED;
        line.close(generation);
        reads.onDetached();
    }

    /** The disk failed: the leader is told before the role ends. */
    void fail(String reason) {
        stall(ErrorCode.STORAGE_ERROR, reason);
        close();
    }

    private void take(PushedBatches push) {
        if (push.batches().hasRemaining() && !append(push)) {
            return;
        }
        raiseHighWatermark(push.highWatermark());
        if (push.logStartOffset() > log.logStartOffset()) {
            log.advanceStartOffset(Math.min(push.logStartOffset(), highWatermark));
        }
        if (push.uploadedEndOffset() > 0 || log.uploadedEndOffset() > 0) {
            log.tiered().ifPresent(tiered -> onUploaded(tiered, push));
        }
        noteCaughtUp();
    }

    /** A replica that has lost its log start offset must get it back: as the leader it would delete what the store has below its own. */
    private void onUploaded(TieredLog tiered, PushedBatches push) {
        tiered.noteUploaded(push.uploadedEndOffset());
        if (push.logStartOffset() < log.logStartOffset() && log.localLogStartOffset() <= push.uploadedEndOffset()) {
            tiered.lowerStartOffset(push.logStartOffset());
        }
    }

    private boolean append(PushedBatches push) {
        if (push.previousEndOffset() != log.endOffset() || push.previousEpoch() != log.lastEpoch()) {
            retry("a push follows epoch " + push.previousEpoch() + " end " + push.previousEndOffset()
                    + ", the log has epoch " + log.lastEpoch() + " end " + log.endOffset());
            return false;
        }
        if (BatchChecksums.ofHeaders(push.batches()) != push.headerCrc()) {
            retry("the checksum over the batches' headers does not match");
            return false;
        }
        int bytes = push.batches().remaining();
        long positionBefore = log.positionOffset();
        AppendResult result = log.appendAsFollower(push.batches());
        if (result.error() != ErrorCode.NONE) {
            onAppendRefused(result);
            return false;
        }
        context.counters().replicatedBytes.add(bytes);
        failures = 0;
        if (log.positionOffset() != positionBefore) {
            line.wantAck();
        }
        return true;
    }

    private void onAppendRefused(AppendResult result) {
        if (step != Step.ATTACHED) {
            return;
        }
        if (result.error() == ErrorCode.DISK_FULL || result.error() == ErrorCode.STORAGE_ERROR) {
            stall(result.error(), result.message());
            offerAfterPause();
            return;
        }
        retry(result.message());
    }

    private void retry(String why) {
        LOG.warn("{}: {}; restarting replication from leader {}", id(), why, leaderId);
        unattach();
        offerAfterPause();
    }

    private void stall(ErrorCode code, String message) {
        if (step == Step.OFFERED || step == Step.ATTACHED) {
            line.sendStalled(generation, code, message);
            unattach();
        }
    }

    private void unattach() {
        if (step != Step.CLOSED) {
            step = Step.UNATTACHED;
        }
        pending.clear();
        reads.onDetached();
    }

    private void offerAfterPause() {
        if (pause != null || step == Step.CLOSED) {
            return;
        }
        pause = context.loop().schedule(BACKOFF.delayMs(++failures), () -> {
            pause = null;
            line.wantOffer();
        });
    }

    private void cancelPause() {
        if (pause != null) {
            pause.cancel();
            pause = null;
        }
    }

    private void cut(long offset, Runnable cutting) {
        step = Step.CUTTING;
        long before = log.endOffset();
        if (offset < highWatermark && before > offset) {
            LOG.warn(
                    "{}: truncating from {} to {}, below the high watermark {}, as requested by leader"
                            + " {} of epoch {}",
                    id(),
                    before,
                    offset,
                    highWatermark,
                    leaderId,
                    leaderEpoch);
        }
        if (before > offset) {
            context.counters().truncations.increment();
        }
        events.onCutBegins();
        cutting.run();
    }

    private void onCutDone() {
        highWatermark = Math.min(highWatermark, log.endOffset());
        if (step == Step.CUTTING) {
            step = Step.UNATTACHED;
            line.wantOffer();
        }
        events.onCutDone();
    }

    private void raiseHighWatermark(long leaders) {
        long known = Math.min(leaders, log.endOffset());
        if (known > highWatermark) {
            highWatermark = known;
            log.noteHighWatermark(known);
            events.onHighWatermark();
            reads.onHighWatermark(known);
        }
    }

    private void noteCaughtUp() {
        if (!caughtUpToLeader && positionToAck() >= caughtUpAt) {
            caughtUpToLeader = true;
            events.onCaughtUp();
        }
    }
}
