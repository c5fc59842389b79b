package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.DeleteReply;
import io.lograft.dataplane.api.KeyReply;
import io.lograft.dataplane.api.OffsetQuery;
import io.lograft.dataplane.api.OffsetReply;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.api.ReplicaFigures;
import io.lograft.dataplane.index.ReplicaIndexes;
import io.lograft.dataplane.log.EpochEnd;
import io.lograft.dataplane.log.EpochStart;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.internal.v1.Marker;
import io.lograft.proto.tier.v1.SpanningTransaction;
import io.lograft.proto.v1.ReadKeyRequest;
import java.nio.ByteBuffer;

/**
 * A replica that leads under one leader epoch: takes appends and reads, and moves the high watermark as its own position
 * and its followers' acknowledgements grow. {@link LeaderAppends} holds the produces, {@link LeaderFollowers} the
 * followers and the ISR, {@link ReplicaReads} the readers. Owned by the partition's loop.
 */
final class LeaderState implements ReplicaExtension.Leader {
    private final ReplicaContext context;
    private final ReplicaLog log;
    private final int leaderEpoch;
    private final long epochStart;
    private final HighWatermark highWatermark;
    private final ReplicaIndexes indexes;
    private final IndexTasks tasks;
    private final LeaderAppends appends;
    private final LeaderFollowers followers;
    private final ReplicaReads reads;
    private final PendingDeletions deletions;
    private final ReplicaListener listener;
    private final MirrorLeader mirror;
    private PartitionState state;
    private boolean closed;

    LeaderState(
            ReplicaContext context,
            ReplicaLog log,
            ReplicaIndexes indexes,
            PartitionState state,
            PartitionGauges gauges,
            ReplicaListener listener) {
        this.context = context;
        this.log = log;
        this.state = state;
        this.listener = listener;
        this.leaderEpoch = state.leaderEpoch();
        this.epochStart = log.endOffset();
        this.highWatermark = new HighWatermark(Bounds.knownHighWatermark(log));
        this.followers = new LeaderFollowers(context, log, state, epochStart, highWatermark, gauges, this::advance);
        this.deletions = new PendingDeletions(context, log, followers);
        this.indexes = indexes;
        this.tasks = new IndexTasks(context.loop(), log, indexes);
        this.appends = new LeaderAppends(context, tasks, leaderEpoch, highWatermark.offset(), gauges, this::onAppended);
        this.reads = new ReplicaReads(context, log, leaderEpoch, epochStart, highWatermark.offset(), gauges);
        this.mirror = new MirrorLeader(context, log, this, appends, state);
    }

    void start() {
        indexes.setLeading(true);
        followers.start();
        advance();
        mirror.start();
    }

    @Override
    public boolean endIfForgotten(SpanningTransaction transaction) {
        return mirror.endIfForgotten(transaction);
    }

    MirrorLeader mirror() {
        return mirror;
    }

    TopicIdPartition id() {
        return log.id();
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    long highWatermark() {
        return highWatermark.offset();
    }

    /** Whether everything committed in earlier epochs is known to be below the high watermark. */
    @Override
    public boolean isReady() {
        return highWatermark.offset() >= epochStart;
    }

    /** How far the slowest follower is behind. */
    ReplicaFigures.Lag lag() {
        return followers.lag();
    }

    boolean hasUnacknowledged() {
        return appends.hasUnacknowledged() || !tasks.isEmpty();
    }

    /** The same leader epoch, another ISR or other settings. */
    void onMetadata(PartitionState newState) {
        state = newState;
        followers.onMetadata(newState);
        advance();
    }

    void onPeers() {
        followers.evaluate();
    }

    void produce(int requestedEpoch, Acks acks, long timeoutMs, ByteBuffer batch, ProduceReply reply) {
        if (requestedEpoch != leaderEpoch) {
            refuse(
                    reply,
                    LeaderEpochs.mismatch(requestedEpoch, leaderEpoch),
                    LeaderEpochs.message(requestedEpoch, leaderEpoch));
            return;
        }
        if (refusesAppends(reply) || mirror.refuses(batch, (code, why) -> refuse(reply, code, why))) {
            return;
        }
        appends.produce(acks, acks == Acks.ALL ? missingReplicas() : 0, timeoutMs, batch, state.config(), reply);
    }

    /** Whether the reply was told that this leader takes no batch now. */
    boolean refusesAppends(ProduceReply reply) {
        if (context.isStopping()) {
            refuse(reply, ErrorCode.SHUTTING_DOWN, "the node is stopping; another node takes over, retry there");
            return true;
        }
        if (context.isCutOffFromController()) {
            refuse(
                    reply,
                    ErrorCode.NOT_LEADER,
                    "this leader has not heard from the controller for more than two"
                            + " session timeouts, another may have been elected; refresh metadata and retry");
            return true;
        }
        if (followers.fullFollower() >= 0) {
            refuse(
                    reply,
                    ErrorCode.DISK_FULL,
                    "the disk of broker " + followers.fullFollower()
                            + " is below disk.reserve.bytes, and min.insync.replicas=" + state.minInsyncReplicas()
                            + " needs its replica of " + id() + "; free space there, or lower the topics' retention");
            return true;
        }
        return false;
    }

    void writeMarker(Marker marker, ProduceReply reply) {
        if (!mirror.answers(marker, reply)) {
            appends.writeMarker(marker, reply);
        }
    }

    void read(Subscription subscription) {
        reads.read(subscription);
    }

    void forget(Subscription subscription) {
        reads.forget(subscription);
    }

    void listOffset(int requestedEpoch, OffsetQuery query, OffsetReply reply) {
        if (requestedEpoch != leaderEpoch) {
            reply.onError(
                    LeaderEpochs.mismatch(requestedEpoch, leaderEpoch),
                    LeaderEpochs.message(requestedEpoch, leaderEpoch),
                    context.hint(id()));
            return;
        }
        if (!isReady() && query.kind() != OffsetQuery.Kind.END_OF_EPOCH) {
            reply.onError(
                    ErrorCode.NOT_READY,
                    "the high watermark " + highWatermark.offset()
                            + " has not passed the start " + epochStart + " of leader epoch " + leaderEpoch
                            + "; retry when enough replicas are in sync",
                    context.hint(id()));
            return;
        }
        long bound = query.readCommitted() ? log.lastStableOffset(highWatermark.offset()) : highWatermark.offset();
        switch (query.kind()) {
            case EARLIEST -> reply.onOffset(log.logStartOffset(), -1, epochAt(log.logStartOffset()));
            case EARLIEST_LOCAL -> reply.onOffset(log.localLogStartOffset(), -1, epochAt(log.localLogStartOffset()));
            case UPLOADED_END -> {
                long end = log.uploadedEndOffset();
                reply.onOffset(end > log.logStartOffset() ? end : -1, -1, -1);
            }
            case LATEST -> reply.onOffset(bound, -1, leaderEpoch);
            case TRAILING_MARKER -> TrailingMarker.find(log, bound, callbackOf(reply));
            case TIMESTAMP -> log.offsetForTimestamp(query.timestampMs(), bound, callbackOf(reply));
            case MAX_TIMESTAMP -> new MaxTimestampSearch(log, bound, callbackOf(reply)).start();
            case END_OF_EPOCH -> {
                EpochEnd end = endOfEpoch(query.epoch());
                if (end.epoch() >= 0 && end.endOffset() < 0) {
                    reply.onError(ErrorCode.NOT_READY, LeaderEpochs.endUnknown(end.epoch()), context.hint(id()));
                } else {
                    reply.onOffset(end.endOffset(), -1, end.epoch());
                }
            }
        }
    }

    void readKey(int requestedEpoch, ReadKeyRequest query, KeyReply reply) {
        if (requestedEpoch != leaderEpoch) {
            reply.onError(
                    LeaderEpochs.mismatch(requestedEpoch, leaderEpoch),
                    LeaderEpochs.message(requestedEpoch, leaderEpoch));
        } else if (context.mayBeFenced()) {
            reply.onError(
                    ErrorCode.NOT_LEADER,
                    "this leader has lost the controller, and another may have been elected; retry");
        } else if (!isReady()) {
            reply.onError(ErrorCode.NOT_READY, "the new leader does not know yet which records are committed; retry");
        } else {
            new KeyRead(tasks, query, reply).start();
        }
    }

    /** -1 if only tiered storage knows it. librdkafka commits no offset while its records' epochs are below the committed one. */
    private int epochAt(long offset) {
        if (offset >= log.endOffset()) {
            return leaderEpoch;
        }
        return log.epochTail(Integer.MAX_VALUE).stream()
                .filter(start -> start.startOffset() <= offset)
                .mapToInt(EpochStart::epoch)
                .max()
                .orElse(-1);
    }

    private EpochEnd endOfEpoch(int epoch) {
        if (epoch < 0 || epoch > leaderEpoch) {
            return new EpochEnd(-1, -1);
        }
        EpochEnd known = epoch == leaderEpoch ? new EpochEnd(epoch, log.endOffset()) : log.endOffsetFor(epoch);
        return known.epoch() < 0 ? new EpochEnd(epoch, log.endOfOlderEpoch(epoch)) : known;
    }

    private ReplicaLog.TimestampCallback callbackOf(OffsetReply reply) {
        return new ReplicaLog.TimestampCallback() {
            @Override
            public void onOffset(long offset, long timestampMs, int epoch) {
                reply.onOffset(offset, timestampMs, epoch);
            }

            @Override
            public void onError(ErrorCode code, String message) {
                reply.onError(code, message, context.hint(id()));
            }
        };
    }

    /** Moves the log's start; -1 moves it to the high watermark. Answers when that is durable and replicated. */
    void deleteRecords(int requestedEpoch, long beforeOffset, DeleteReply reply) {
        if (requestedEpoch != leaderEpoch) {
            reply.onError(
                    LeaderEpochs.mismatch(requestedEpoch, leaderEpoch),
                    LeaderEpochs.message(requestedEpoch, leaderEpoch),
                    context.hint(id()));
            return;
        }
        if (mirror.refuses((code, why) -> reply.onError(code, why, context.hint(id())))) {
            return;
        }
        long end = highWatermark.offset();
        if (beforeOffset < -1 || beforeOffset > end) {
            reply.onError(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    "records cannot be deleted up to offset " + beforeOffset + ": the partition is committed up to "
                            + end + "; name an offset from 0 to that, or -1 for all",
                    context.hint(id()));
            return;
        }
        long target = beforeOffset < 0 ? end : beforeOffset;
        log.advanceStartOffset(target);
        if (log.logStartOffset() < target) {
            reply.onError(
                    ErrorCode.NOT_READY,
                    "the files of " + id()
                            + " are being opened or truncated; its records can be deleted afterwards; retry",
                    context.hint(id()));
            return;
        }
        followers.onDeletion(log.logStartOffset());
        deletions.add(log.logStartOffset(), reply);
    }

    void onDurableStart() {
        deletions.complete();
    }

    /** The log begins later now. */
    void onStartOffset() {
        if (!closed) {
            reads.onStartOffset();
            followers.onBounds();
        }
    }

    void onUploaded() {
        followers.onBounds();
    }

    void onOffer(Offer offer, OfferAnswers answers) {
        followers.onOffer(offer, answers);
    }

    void onPosition(long positionOffset) {
        if (!closed) {
            appends.onPosition(positionOffset);
            advance();
        }
    }

    void onWritable() {
        if (!closed) {
            appends.onWritable(this::missingReplicas);
        }
    }

    void onDiskFull(boolean full, String detail) {
        appends.onDiskFull(full, detail);
    }

    /** The leadership is over. Who waits learns nothing of the outcome, only that it was not awaited here. */
    void close(ErrorCode code, String message) {
        closed = true;
        mirror.close();
        followers.close();
        indexes.setLeading(false);
        tasks.failAll(code, message);
        appends.failAll(code, message);
        reads.endAll(code, message);
        deletions.failAll(code, message);
    }

    private void onAppended(long oldEndOffset) {
        long position = log.positionOffset();
        followers.onAppended(oldEndOffset);
        if (position >= log.endOffset()) {
            onPosition(position);
        }
    }

    private void advance() {
        deletions.complete();
        if (closed || !followers.advanceHighWatermark()) {
            return;
        }
        long offset = highWatermark.offset();
        log.noteHighWatermark(offset);
        followers.onBounds();
        appends.onHighWatermark(offset);
        reads.onHighWatermark(offset);
        indexes.catchUp();
        listener.onHighWatermark();
    }

    /** How many in-sync replicas are missing to accept {@code acks=all}; 0 if none. */
    int missingReplicas() {
        return Math.max(0, state.minInsyncReplicas() - followers.inSync());
    }

    private void refuse(ProduceReply reply, ErrorCode code, String message) {
        reply.onError(code, message, context.hint(id()));
    }
}
