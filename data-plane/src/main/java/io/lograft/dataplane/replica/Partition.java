package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.ControllerCalls.Kind;
import io.lograft.dataplane.api.ControllerCalls.ReplicaHealth;
import io.lograft.dataplane.api.DeleteReply;
import io.lograft.dataplane.api.FetchSubscription.End;
import io.lograft.dataplane.api.KeyReply;
import io.lograft.dataplane.api.OffsetQuery;
import io.lograft.dataplane.api.OffsetReply;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.api.ReplicaFigures;
import io.lograft.dataplane.index.ReplicaIndexes;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.replica.EarlyProduces.Early;
import io.lograft.proto.internal.v1.Marker;
import io.lograft.proto.v1.ReadKeyRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * One replica of a partition on this node: takes the role that metadata gives it (see {@link ReplicaState}), and routes
 * requests to that role. While its log is being cut, changes of role wait, so that no role ever begins on a log that is
 * still moving. Owned by the partition's loop.
 */
public final class Partition implements ReplicaLog.Listener {
    private static final Logger LOG = LogManager.getLogger(Partition.class);

    private final ReplicaContext context;
    private final LeaderLines lines;
    private final ReplicaRepairs repairs;
    private final PartitionGauges gauges;
    private final ParkedOffers parked;
    private final EarlyProduces early;
    private final ReplicaLog log;
    private final ReplicaIndexes indexes;
    private final List<ReplicaExtension> extensions;
    private ReplicaListener listener = ReplicaListener.NONE;
    private PartitionState metadata;
    private PartitionState inForce;
    private ReplicaState role = ReplicaState.STANDBY;
    private LeaderState leader;
    private FollowerState follower;
    private boolean cutting;
    private String diskFull;
    private boolean mustReportGood;

    /** What is wrong with the log alone, on a disk that works; null if nothing is. */
    private String damage;

    private boolean repairing;
    private int epochOfDamage;

    /** Since the damage, metadata has shown that no replica has all records. */
    private boolean lossKnown;

    private Runnable closeWhenCut;

    /** Opens the replica's log; {@link #start} gives it its first role. */
    public Partition(
            ReplicaContext context,
            LeaderLines lines,
            ReplicaRepairs repairs,
            ParkedOffers parked,
            PartitionState first) {
        this.context = context;
        this.lines = lines;
        this.repairs = repairs;
        this.parked = parked;
        this.early = new EarlyProduces(context.loop(), this::refuse);
        this.metadata = first;
        this.gauges = new PartitionGauges(context.counters(), first.topic());
        LogStore.Health health = context.store().health(first.id());
        this.mustReportGood = health == LogStore.Health.CUT || health == LogStore.Health.LOSSY;
        this.log = context.store().open(first.id(), first.topic(), first.config(), context.loop(), this);
        this.indexes = new ReplicaIndexes(log, context.indexResources());
        this.extensions = context.extensions().stream()
                .map(factory -> factory.attach(new CutGuard()))
                .toList();
        this.epochOfDamage = -1;
        if (health == LogStore.Health.OFFLINE) {
            role = ReplicaState.OFFLINE;
            gauges.offline();
        }
    }

    /** Has a coordinator follow the replica, once, before {@link #start}. Its records may use the disk's reserve. */
    public void listen(ReplicaListener newListener) {
        listener = newListener;
        log.useReserve();
    }

    public void start() {
        if (role != ReplicaState.OFFLINE) {
            indexes.configure(metadata.config());
        }
        enforce();
        listener.onHighWatermark();
    }

    /** Who follows the replica; {@link ReplicaListener#NONE} on ordinary topics. */
    public ReplicaListener listener() {
        return listener;
    }

    public TopicIdPartition id() {
        return log.id();
    }

    public ReplicaState role() {
        return role;
    }

    public ReplicaLog log() {
        return log;
    }

    /** What metadata says of the partition. */
    public PartitionState metadata() {
        return metadata;
    }

    /** The leader epoch that metadata last named. */
    public int leaderEpoch() {
        return metadata.leaderEpoch();
    }

    /** End of what is committed, as far as this replica knows. */
    public long highWatermark() {
        return switch (role) {
            case LEADING -> leader.highWatermark();
            case FOLLOWING -> follower.highWatermark();
            default -> Bounds.knownHighWatermark(log);
        };
    }

    /** The replica as it is now. */
    public ReplicaFigures figures() {
        boolean leads = role == ReplicaState.LEADING;
        return new ReplicaFigures(
                new TopicPartition(metadata.topic(), id().partition()),
                leads,
                metadata.replicas().size(),
                metadata.isr().size(),
                log.endOffset(),
                log.size(),
                leads ? leader.lag() : ReplicaFigures.Lag.NONE,
                leads && log.producers().openTransactions() > 0
                        ? log.producers().describe(1).get(0)
                        : null);
    }

    /** Whether produces wait for an answer. */
    public boolean hasUnacknowledged() {
        return role == ReplicaState.LEADING && leader.hasUnacknowledged();
    }

    /** Metadata says something new of this partition; anything older than what is known is ignored. */
    public void apply(PartitionState state) {
        if (state.leaderEpoch() < metadata.leaderEpoch() || state.partitionEpoch() < metadata.partitionEpoch()) {
            return;
        }
        if (!state.config().equals(metadata.config())) {
            log.updateConfig(state.config());
            indexes.configure(state.config());
        }
        metadata = state;
        enforce();
        for (Early each : early.takeUpTo(metadata.leaderEpoch())) {
            long leftMs = Math.max(1, each.deadlineMs() - context.nowMs());
            produce(each.leaderEpoch(), each.acks(), leftMs, each.batch(), each.reply());
        }
    }

    /** This broker registered anew. */
    public void onOwnBrokerEpoch() {
        enforce();
        if (role == ReplicaState.FOLLOWING) {
            follower.onOwnBrokerEpoch();
        }
    }

    /** Other brokers registered, left, or became eligible. */
    public void onPeers() {
        if (role == ReplicaState.LEADING) {
            leader.onPeers();
        }
    }

    /** Held back for a moment if the producer has heard of a leader epoch that metadata here has not reached. */
    public void produce(int leaderEpoch, Acks acks, long timeoutMs, ByteBuffer batch, ProduceReply reply) {
        boolean open = role != ReplicaState.OFFLINE && role != ReplicaState.CLOSED && !context.isStopping();
        if (open && leaderEpoch > metadata.leaderEpoch() && early.park(leaderEpoch, acks, timeoutMs, batch, reply)) {
            return;
        }
        if (role == ReplicaState.LEADING) {
            leader.produce(leaderEpoch, acks, timeoutMs, batch, reply);
            return;
        }
        reply.onError(refusalCode(leaderEpoch), refusalMessage(leaderEpoch), context.hint(id()));
    }

    private void refuse(Early overdue) {
        int leaderEpoch = overdue.leaderEpoch();
        overdue.reply().onError(refusalCode(leaderEpoch), refusalMessage(leaderEpoch), context.hint(id()));
    }

    public void writeMarker(Marker marker, ProduceReply reply) {
        if (role == ReplicaState.LEADING) {
            leader.writeMarker(marker, reply);
            return;
        }
        reply.onError(refusalCode(-1), refusalMessage(-1), context.hint(id()));
    }

    /** Empty unless this replica leads in that epoch. */
    public Optional<MirrorLeader> mirror(int leaderEpoch) {
        return role == ReplicaState.LEADING && leader.leaderEpoch() == leaderEpoch
                ? Optional.of(leader.mirror())
                : Optional.empty();
    }

    public void read(Subscription subscription) {
        if (role == ReplicaState.LEADING) {
            leader.read(subscription);
            return;
        }
        int requested = subscription.leaderEpoch();
        subscription.finish(new End(refusalCode(requested), refusalMessage(requested), context.hint(id()), -1));
    }

    /** As {@link #read}, but an in-sync follower serves it too. */
    public void readInSync(Subscription subscription) {
        if (follower != null && follower.reads().isServing()) {
            follower.reads().read(subscription);
            return;
        }
        read(subscription);
    }

    public void forget(Subscription subscription) {
        if (role == ReplicaState.LEADING) {
            leader.forget(subscription);
        } else if (follower != null) {
            follower.reads().forget(subscription);
        }
    }

    public void listOffset(int leaderEpoch, OffsetQuery query, OffsetReply reply) {
        if (role == ReplicaState.LEADING) {
            leader.listOffset(leaderEpoch, query, reply);
            return;
        }
        reply.onError(refusalCode(leaderEpoch), refusalMessage(leaderEpoch), context.hint(id()));
    }

    public void deleteRecords(int leaderEpoch, long beforeOffset, DeleteReply reply) {
        if (role == ReplicaState.LEADING) {
            leader.deleteRecords(leaderEpoch, beforeOffset, reply);
            return;
        }
        reply.onError(refusalCode(leaderEpoch), refusalMessage(leaderEpoch), context.hint(id()));
    }

    public void readKey(int leaderEpoch, ReadKeyRequest query, KeyReply reply) {
        if (role == ReplicaState.LEADING) {
            leader.readKey(leaderEpoch, query, reply);
            return;
        }
        reply.onError(refusalCode(leaderEpoch), refusalMessage(leaderEpoch));
    }

    /** A follower asks to be attached. Held back until metadata has reached its leader epoch. */
    public void onOffer(Offer offer, OfferAnswers answers) {
        if (role == ReplicaState.LEADING && offer.leaderEpoch() == leader.leaderEpoch()) {
            leader.onOffer(offer, answers);
            return;
        }
        if (offer.leaderEpoch() < metadata.leaderEpoch()) {
            answers.refuse(
                    ErrorCode.FENCED_LEADER_EPOCH,
                    LeaderEpochs.message(offer.leaderEpoch(), metadata.leaderEpoch()),
                    metadata.leaderEpoch());
            return;
        }
        parked.park(offer, answers);
    }

    /** Ends the replica: who waits gets this error; {@code done} once the log is closed. */
    public void close(ErrorCode code, String message, Runnable done) {
        leaveRole(code, message);
        parked.takeAll().forEach(waiting -> waiting.answers().refuse(code, message, metadata.leaderEpoch()));
        early.takeUpTo(Integer.MAX_VALUE).forEach(each -> each.reply().onError(code, message, context.hint(id())));
        role = ReplicaState.CLOSED;
        indexes.close();
        extensions.forEach(ReplicaExtension::onStopped);
        endListening();
        gauges.remove();
        if (cutting) {
            closeWhenCut = done;
        } else {
            log.close(done);
        }
    }

    private void endListening() {
        ReplicaListener last = listener;
        listener = ReplicaListener.NONE;
        last.onClosed();
    }

    private void closeLog() {
        Runnable done = closeWhenCut;
        closeWhenCut = null;
        log.close(done);
    }

    @Override
    public void onPosition(long positionOffset) {
        if (role == ReplicaState.LEADING) {
            leader.onPosition(positionOffset);
        } else if (role == ReplicaState.FOLLOWING) {
            follower.onPosition();
        }
    }

    @Override
    public void onStartOffset() {
        indexes.catchUp();
        if (role == ReplicaState.LEADING) {
            leader.onStartOffset();
        } else if (follower != null) {
            follower.reads().onStartOffset();
        }
    }

    @Override
    public void onDurableStart() {
        if (role == ReplicaState.LEADING) {
            leader.onDurableStart();
        } else if (role == ReplicaState.FOLLOWING) {
            follower.onPosition();
        }
    }

    @Override
    public void onUploaded() {
        if (role == ReplicaState.LEADING) {
            leader.onUploaded();
        }
    }

    @Override
    public void onWritable() {
        if (role == ReplicaState.LEADING) {
            leader.onWritable();
        } else if (role == ReplicaState.FOLLOWING) {
            follower.onWritable();
        }
    }

    @Override
    public void onFailed(String reason) {
        if (closeWhenCut != null) {
            // The cut that the end waited for will never be done.
            closeLog();
            return;
        }
        if (role == ReplicaState.OFFLINE || role == ReplicaState.CLOSED) {
            return;
        }
        boolean damaged = context.store().health(id()) == LogStore.Health.LOSSY;
        LOG.error(
                "{}: the replica goes offline: {}; {}",
                id(),
                reason,
                damaged
                        ? "it is replicated again from its leader once another replica leads; check the"
                                + " disk's health (kernel log, SMART) if it happens again"
                        : "its disk must be checked or replaced");
        if (role == ReplicaState.FOLLOWING) {
            follower.fail(reason);
        }
        leaveRole(ErrorCode.STORAGE_ERROR, "the leader's disk failed: " + reason + "; another replica takes over");
        role = ReplicaState.OFFLINE;
        indexes.close();
        endListening();
        extensions.forEach(ReplicaExtension::onStopped);
        cutting = false;
        gauges.offline();
        if (damaged) {
            damage = reason;
            epochOfDamage = metadata.leaderEpoch();
        }
        report(damaged ? Kind.LOSSY : Kind.OFFLINE, reason);
        repairIfOtherLeads();
    }

    /**
     * A damaged log is cut to what is good of it only where another replica leads, and has the rest, and once the controller
     * counts this one out: or it could be elected, and have the others cut as well. Where nobody else has the records, it is cut
     * once an operator has accepted the loss. Elected in any other way, it goes offline instead: a person may still save
     * something.
     */
    private void repairIfOtherLeads() {
        if (damage == null || repairing) {
            return;
        }
        int self = context.brokerId();
        boolean countedOut = !metadata.isr().contains(self) && !metadata.elr().contains(self);
        lossKnown |= metadata.isr().isEmpty() && metadata.elr().isEmpty();
        boolean lossAccepted = lossKnown && metadata.leader() == self && metadata.recovering();
        if (lossAccepted || (metadata.leader() >= 0 && metadata.leader() != self && countedOut)) {
            repairing = true;
            context.loop().execute(() -> repairs.repair(id()));
        } else if (metadata.leader() == self && metadata.leaderEpoch() > epochOfDamage) {
            epochOfDamage = metadata.leaderEpoch();
            report(
                    Kind.OFFLINE,
                    damage + "; no other replica has the data: restart a node that has it, or stop this one, save"
                            + " what 'lograft log dump' can still read, and create the topic again");
        }
    }

    @Override
    public void onDiskFull(boolean full, String detail) {
        diskFull = full ? detail : null;
        if (role == ReplicaState.LEADING) {
            leader.onDiskFull(full, detail);
        } else if (role == ReplicaState.FOLLOWING) {
            follower.onDiskFull(full);
        }
    }

    /** Brings the role into line with metadata. */
    private void enforce() {
        if (role == ReplicaState.OFFLINE) {
            repairIfOtherLeads();
        }
        if (role == ReplicaState.OFFLINE || role == ReplicaState.CLOSED || cutting) {
            return;
        }
        PartitionState before = inForce;
        inForce = metadata;
        ReplicaState target = targetRole();
        boolean same = before != null
                && role == target
                && before.leaderEpoch() == metadata.leaderEpoch()
                && before.leader() == metadata.leader();
        if (same) {
            if (role == ReplicaState.LEADING) {
                leader.onMetadata(metadata);
                extensions.forEach(extension -> extension.onLeading(metadata, leader));
            } else if (role == ReplicaState.FOLLOWING) {
                follower.reads().onInSync(metadata.isr().contains(context.brokerId()));
            }
            return;
        }
        leaveRole(
                ErrorCode.NOT_LEADER,
                "the leadership of " + id() + " moved at leader epoch " + metadata.leaderEpoch()
                        + "; the batch may be written, an idempotent retry at the new leader is safe");
        if (isDelayed(target)) {
            return;
        }
        role = target;
        switch (target) {
            case LEADING -> lead();
            case FOLLOWING -> follow();
            default -> {}
        }
        parked.takeAll().forEach(waiting -> onOffer(waiting.offer(), waiting.answers()));
    }

    private boolean isDelayed(ReplicaState target) {
        boolean mayLackRecords = target == ReplicaState.LEADING
                && (metadata.recovering()
                        || (mustReportGood && metadata.config().flushAsync()));
        for (ReplicaExtension extension : extensions) {
            if (extension.delaysRole(metadata, mayLackRecords)) {
                inForce = null;
                return true;
            }
        }
        return false;
    }

    /** A broker refuses to lead at an epoch that was assigned before it registered: its former self may have led there. */
    private ReplicaState targetRole() {
        if (metadata.leader() < 0) {
            return ReplicaState.STANDBY;
        }
        if (metadata.leader() != context.brokerId()) {
            return ReplicaState.FOLLOWING;
        }
        return metadata.leaderEpochIndex() >= context.ownBrokerEpoch() ? ReplicaState.LEADING : ReplicaState.STANDBY;
    }

    private void lead() {
        if (!log.beginLeading(metadata.leaderEpoch())) {
            return;
        }
        leader = new LeaderState(context, log, indexes, metadata, gauges, listener);
        leader.start();
        if (diskFull != null) {
            leader.onDiskFull(true, diskFull);
        }
        if (mustReportGood) {
            onCaughtUp();
        }
        listener.onLeading();
        extensions.forEach(extension -> extension.onLeading(metadata, leader));
    }

    private void follow() {
        follower = new FollowerState(context, log, metadata.leader(), metadata.leaderEpoch(), new CutGuard(), gauges);
        follower.reads().onInSync(metadata.isr().contains(context.brokerId()));
        if (diskFull != null) {
            follower.onDiskFull(true);
        }
        follower.start(lines);
    }

    private void leaveRole(ErrorCode code, String message) {
        if (leader != null) {
            extensions.forEach(ReplicaExtension::onStopped);
            listener.onLeadingEnds(code, message);
            leader.close(code, message);
            leader = null;
        }
        if (follower != null) {
            follower.close();
            follower = null;
        }
        gauges.notLeading();
        if (role == ReplicaState.LEADING || role == ReplicaState.FOLLOWING) {
            role = ReplicaState.STANDBY;
        }
    }

    private void onCaughtUp() {
        if (mustReportGood) {
            mustReportGood = false;
            log.resolveHealth();
            report(Kind.GOOD, "attached to the leader of epoch " + metadata.leaderEpoch());
        }
    }

    private void report(Kind kind, String detail) {
        context.controller().report(List.of(new ReplicaHealth(id(), kind, log.lastEpoch(), log.endOffset(), detail)));
    }

    private ErrorCode refusalCode(int requestedEpoch) {
        if (role == ReplicaState.OFFLINE) {
            return ErrorCode.STORAGE_ERROR;
        }
        return requestedEpoch > metadata.leaderEpoch() ? ErrorCode.UNKNOWN_LEADER_EPOCH : ErrorCode.NOT_LEADER;
    }

    private String refusalMessage(int requestedEpoch) {
        if (role == ReplicaState.OFFLINE) {
            return damage == null
                    ? "the disk of this replica of " + id()
                            + " is offline; another replica takes over, refresh metadata"
                    : "this replica of " + id() + " is damaged (" + damage + "); another takes over, refresh metadata";
        }
        return requestedEpoch > metadata.leaderEpoch()
                ? LeaderEpochs.message(requestedEpoch, metadata.leaderEpoch())
                : "this node does not lead " + id() + " (leader " + metadata.leader() + ", epoch "
                        + metadata.leaderEpoch() + "); retry on the leader";
    }

    /** Holds changes of role back while the log is being cut. */
    private final class CutGuard implements FollowerEvents, ReplicaExtension.Replica {
        @Override
        public EventLoop loop() {
            return context.loop();
        }

        @Override
        public ReplicaLog log() {
            return log;
        }

        @Override
        public void onTruncationBegins() {
            onCutBegins();
        }

        @Override
        public void onTruncated() {
            onCutDone();
        }

        @Override
        public void resume() {
            enforce();
        }

        @Override
        public void onCutBegins() {
            cutting = true;
        }

        @Override
        public void onCutDone() {
            cutting = false;
            if (closeWhenCut != null) {
                closeLog();
                return;
            }
            indexes.onCut();
            listener.onCut();
            enforce();
        }

        @Override
        public void onHighWatermark() {
            indexes.catchUp();
            listener.onHighWatermark();
        }

        @Override
        public void onCaughtUp() {
            Partition.this.onCaughtUp();
        }
    }
}
