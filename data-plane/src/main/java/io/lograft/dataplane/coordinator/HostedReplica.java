package io.lograft.dataplane.coordinator;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.replica.Partition;
import io.lograft.dataplane.replica.ReplicaContext;
import io.lograft.dataplane.replica.ReplicaListener;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The image of a state machine on one replica of its partition, whatever the replica's role. Reads the replica's own log in
 * slices, and lets other work of the loop pass between them. Owned by the partition's loop.
 *
 * <p>A follower applies up to the high watermark that it knows. A new leader reads on to its log's end, which may not be
 * committed yet; once the high watermark has come there, a {@link LeadingShard} takes over the image, and hands it back when
 * the leadership ends. A log that was cut below what is applied is read from its start again.
 *
 * <p>A leader that hears nothing from the controller may have been replaced, and its clients would not learn it from an idle
 * partition: it stops coordinating until it hears again.
 */
public final class HostedReplica<I> implements ReplicaListener {
    private static final Logger LOG = LogManager.getLogger(HostedReplica.class);
    private static final int SLICE_BYTES = 256 << 10;
    private static final int SLICE_RECORDS = 250;
    private static final long RETRY_MS = 100;
    private static final long COMMIT_TIMEOUT_MS = 10_000;

    /** An image, and the offset after the last record in it. */
    private record Applied<I>(I image, long endOffset) {}

    private final ShardHost<I> host;
    private final Partition partition;
    private final ReplicaContext context;
    private final EventLoop loop;
    private final ReplayScheduler replays;

    /** What is committed; null while a shard leads. */
    private Applied<I> committed;

    /** What was read; more than is committed at most while this replica prepares to lead. Null while a shard leads. */
    private Applied<I> applied;

    private LeadingShard<I> shard;
    private boolean leading;
    private boolean reading;
    private boolean watching;
    private boolean closed;

    /** Nothing is read any more: the replica is closed, or has a record that cannot be applied. */
    private boolean stopped;

    /** Grows when what is being read must not be applied any more. */
    private int attempt;

    /** Nothing is read before the replica starts. */
    public HostedReplica(ShardHost<I> host, Partition partition, ReplicaContext context, ReplayScheduler replays) {
        this.host = host;
        this.partition = partition;
        this.context = context;
        this.loop = context.loop();
        this.replays = replays;
        rewind(startOfLog());
    }

    /** The image of everything below {@link #committedEnd}. */
    I committedImage() {
        return shard == null ? committed.image() : shard.committed();
    }

    long committedEnd() {
        return shard == null ? committed.endOffset() : shard.committedEnd();
    }

    @Override
    public void onHighWatermark() {
        if (shard == null) {
            goOn();
        } else {
            shard.onHighWatermark(partition.highWatermark());
        }
    }

    @Override
    public void onLeading() {
        leading = true;
        watchController();
        if (stopped) {
            LOG.error(
                    "{}: this node leads a partition whose state it cannot read, and cannot act as its"
                            + " coordinator; see the previous error, and move the leadership to another replica",
                    partition.id());
        }
        goOn();
    }

    @Override
    public void onLeadingEnds(ErrorCode error, String message) {
        leading = false;
        endShard(error, message);
        goOn();
    }

    private void endShard(ErrorCode error, String message) {
        LeadingShard<I> over = shard;
        shard = null;
        rewind(over == null ? committed : new Applied<>(over.committed(), over.committedEnd()));
        if (over != null) {
            over.end(error, message);
        }
    }

    private void watchController() {
        if (watching || !leading || stopped) {
            return;
        }
        watching = true;
        loop.schedule(context.options().controllerSessionTimeoutMs(), () -> {
            watching = false;
            if (shard != null && context.isCutOffFromController()) {
                endShard(
                        ErrorCode.NOT_COORDINATOR,
                        "this leader has not heard from the controller for more than two session"
                                + " timeouts, another may have been elected; look up the coordinator again");
            }
            goOn();
            watchController();
        });
    }

    @Override
    public void onCut() {
        ReplicaLog log = partition.log();
        boolean held = log.logStartOffset() <= committed.endOffset() && committed.endOffset() <= log.endOffset();
        if (!held) {
            LOG.warn(
                    "{}: the log was truncated to {}..{}, and its state had been read up to {}; reloading it",
                    partition.id(),
                    log.logStartOffset(),
                    log.endOffset(),
                    committed.endOffset());
        }
        rewind(held ? committed : startOfLog());
        goOn();
    }

    @Override
    public void onClosed() {
        stopped = true;
        attempt++;
        report(host.stateMachine().empty());
        closed = true;
    }

    private void report(I image) {
        if (!closed) {
            host.onReplicaImage(partition.id().partition(), image);
        }
    }

    private Applied<I> startOfLog() {
        return new Applied<>(host.stateMachine().empty(), partition.log().logStartOffset());
    }

    /** Goes on from here; what is being read is dropped. */
    private void rewind(Applied<I> to) {
        committed = to;
        applied = to;
        report(to.image());
        reading = false;
        attempt++;
    }

    /** Does what is to be done next, if anything is. */
    private void goOn() {
        if (stopped || reading || shard != null) {
            return;
        }
        if (applied.endOffset() < bound()) {
            reading = true;
            int mine = attempt;
            loop.execute(() -> read(mine));
        } else if (mayLead()) {
            lead();
        }
    }

    /** Everything in the log is applied and committed, and no batch of an earlier shard is still on its way there. */
    private boolean mayLead() {
        return leading
                && partition.highWatermark() >= applied.endOffset()
                && !partition.hasUnacknowledged()
                && !context.isCutOffFromController();
    }

    private long bound() {
        return leading ? partition.log().endOffset() : partition.highWatermark();
    }

    private void lead() {
        LOG.debug("{}: leading with all state up to {}", partition.id(), applied.endOffset());
        shard = new LeadingShard<>(new Log(), host.stateMachine(), loop, applied.image(), applied.endOffset());
        committed = null;
        applied = null;
        shard.begin(host);
    }

    // -- reading

    private void read(int mine) {
        if (mine != attempt) {
            return;
        }
        ReplicaLog log = partition.log();
        if (applied.endOffset() < log.logStartOffset()) {
            rewind(startOfLog());
            goOn();
            return;
        }
        long bound = bound();
        log.read(applied.endOffset(), bound, SLICE_BYTES, new Slice(attempt, bound));
    }

    /** Clients wait for leaders, so those come first, starting with the shortest backlog. */
    private void applyInTurn(int mine, BatchReplay<I> replay, long nextOffset) {
        long backlog = bound() - applied.endOffset();
        replays.enqueue(() -> leading ? backlog : Long.MAX_VALUE, () -> apply(mine, replay, nextOffset));
    }

    private void apply(int mine, BatchReplay<I> replay, long nextOffset) {
        if (mine != attempt) {
            return;
        }
        boolean more;
        try {
            more = replay.applySome(SLICE_RECORDS);
        } catch (RuntimeException unreadable) {
            stopped = true;
            LOG.error(
                    "{}: a record between offsets {} and {} cannot be applied; this node will not"
                            + " coordinate anything on the partition. If another node has a newer version, upgrade"
                            + " this one; otherwise inspect the records with 'lograft log dump'",
                    partition.id(),
                    applied.endOffset(),
                    nextOffset,
                    unreadable);
            return;
        }
        if (more) {
            applyInTurn(mine, replay, nextOffset);
            return;
        }
        applied = new Applied<>(replay.image(), nextOffset);
        report(applied.image());
        if (nextOffset <= partition.highWatermark()) {
            committed = applied;
        }
        reading = false;
        goOn();
    }

    /** One read of the log. */
    private final class Slice implements ReplicaLog.ReadCallback {
        private final int mine;
        private final long bound;

        Slice(int mine, long bound) {
            this.mine = mine;
            this.bound = bound;
        }

        @Override
        public void onBatches(List<ByteBuffer> batches, long nextOffset) {
            if (mine != attempt) {
                return;
            }
            if (!batches.isEmpty()) {
                BatchReplay<I> replay =
                        new BatchReplay<>(host.stateMachine(), applied.image(), applied.endOffset(), batches);
                if (bound - applied.endOffset() < SLICE_RECORDS) {
                    apply(mine, replay, nextOffset);
                } else {
                    applyInTurn(mine, replay, nextOffset);
                }
                return;
            }
            // The bound lies within a batch: the rest of it has to be committed first.
            reading = false;
            if (bound() > bound) {
                goOn();
            }
        }

        /** A log that is being cut says so, and {@link #onCut} follows; one that failed is closed soon. */
        @Override
        public void onError(ErrorCode code, String message) {
            if (mine == attempt) {
                LOG.debug("{}: reading the state from {}: {} {}", partition.id(), applied.endOffset(), code, message);
                loop.schedule(RETRY_MS, () -> read(mine));
            }
        }
    }

    /** The partition, as its leader's shard sees it. */
    private final class Log implements ShardLog {
        @Override
        public int partition() {
            return partition.id().partition();
        }

        @Override
        public int maxBatchBytes() {
            return partition.metadata().config().maxMessageBytes();
        }

        @Override
        public void append(ByteBuffer batch, ProduceReply reply) {
            partition.produce(
                    partition.leaderEpoch(), Acks.ALL, COMMIT_TIMEOUT_MS, batch, new LeadershipReply(shard, reply));
        }

        @Override
        public LeaderHint leader() {
            return context.hint(partition.id());
        }
    }

    /**
     * The answer to a shard's batch. A leader that is cut off from the controller gives up on batches that are in its log, and
     * may go on leading: the shard cannot, since it does not know what the log holds. The log is read to its end before the next.
     */
    private final class LeadershipReply implements ProduceReply {
        private final LeadingShard<I> asking;
        private final ProduceReply reply;

        LeadershipReply(LeadingShard<I> asking, ProduceReply reply) {
            this.asking = asking;
            this.reply = reply;
        }

        @Override
        public void onAppended(long baseOffset) {
            reply.onAppended(baseOffset);
        }

        @Override
        public void onError(ErrorCode error, String message, LeaderHint leader) {
            if (error != ErrorCode.NOT_LEADER) {
                reply.onError(error, message, leader);
            } else if (shard == asking) {
                endShard(ErrorCode.NOT_COORDINATOR, message);
                loop.execute(HostedReplica.this::goOn);
            }
        }
    }
}
