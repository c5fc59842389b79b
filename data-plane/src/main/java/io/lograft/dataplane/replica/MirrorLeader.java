package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.MirrorLogs;
import io.lograft.dataplane.api.Mirroring;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.log.EpochEnd;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import io.lograft.proto.internal.v1.Marker;
import io.lograft.proto.tier.v1.SpanningTransaction;
import io.lograft.proto.v1.ActiveProducer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/** What a leader does for a cluster link under one leader epoch. Owned by the partition's loop. */
@NullMarked
public final class MirrorLeader {
    private static final long APPEND_TIMEOUT_MS = 30_000;
    private static final long RETRY_MS = 100;

    private final ReplicaContext context;
    private final ReplicaLog log;
    private final LeaderState leader;
    private final LeaderAppends appends;
    private final Mirroring mirroring;
    private final String topic;
    private boolean admitsProducers;
    private boolean closed;

    MirrorLeader(
            ReplicaContext context, ReplicaLog log, LeaderState leader, LeaderAppends appends, PartitionState state) {
        this.context = context;
        this.log = log;
        this.leader = leader;
        this.appends = appends;
        this.mirroring = state.mirroring();
        this.topic = state.topic();
        this.admitsProducers = mirroring.mode() == Mirroring.Mode.NONE;
    }

    void start() {
        if (mirroring.mode() == Mirroring.Mode.PROMOTED && !closed && !abortLeftovers()) {
            context.loop().schedule(RETRY_MS, this::start);
        }
    }

    void close() {
        closed = true;
    }

    /** Whether the producer or DeleteRecords was refused. */
    boolean refuses(BiConsumer<ErrorCode, String> refusal) {
        if (mirroring.isReadOnly()) {
            refusal.accept(ErrorCode.INVALID_REQUEST, readOnly());
        } else if (!admitsProducers) {
            refusal.accept(ErrorCode.NOT_READY, "topic '" + topic + "' is being promoted; retry");
        }
        return !admitsProducers;
    }

    /**
     * Whether the batch was refused. Of two producers with one ID, each could have its batches taken for retries of the other's. A
     * transactional batch is verified with this cluster's coordinator, so it comes from a local producer.
     */
    boolean refuses(ByteBuffer batch, BiConsumer<ErrorCode, String> refusal) {
        if (refuses(refusal)) {
            return true;
        }
        if (mirroring.sharedProducerIds() == 0 || !RecordBatch.isComplete(batch, batch.position())) {
            return false;
        }
        RecordBatch header = RecordBatch.of(batch);
        boolean shared = header.hasProducerId()
                && !header.isTransactional()
                && header.producerId() < mirroring.sharedProducerIds();
        if (shared) {
            refusal.accept(
                    ErrorCode.INVALID_REQUEST,
                    "topic '" + topic + "' was promoted, and a producer of its former source may also have the ID "
                            + header.producerId() + "; restart this producer, which gives it a new ID");
        }
        return shared;
    }

    /** Whether the marker was answered instead of appended. The source decides the outcome of every transaction in a copy. */
    boolean answers(Marker marker, ProduceReply reply) {
        if (mirroring.mode() != Mirroring.Mode.MIRRORED) {
            return mirroring.mode() == Mirroring.Mode.PROMOTED
                    && refuses((code, why) -> reply.onError(code, why, context.hint(log.id())));
        }
        if (marker.getTransactionNumber() == TransactionMarker.NO_NUMBER) {
            reply.onError(ErrorCode.INVALID_REQUEST, readOnly(), context.hint(log.id()));
        } else {
            reply.onAppended(log.endOffset());
        }
        return true;
    }

    private String readOnly() {
        return "topic '" + topic + "' is a read-only mirror; write to its source, or run `lograft link promote`";
    }

    /** Aborts the transactions from before the promotion, which no coordinator will end. False if the log cannot take that yet. */
    private boolean abortLeftovers() {
        EpochEnd before = log.endOffsetFor(mirroring.sinceEpoch() - 1);
        for (ActiveProducer open : openTransactions()) {
            boolean leftOver = (open.getProducerId() & Mirroring.PRODUCER_BIT) != 0
                    || (before.epoch() >= 0 && open.getTransactionStartOffset() < before.endOffset());
            if (leftOver && !appends.appendEnd(open.getProducerId(), open.getProducerEpoch(), false)) {
                log.prepare();
                return false;
            }
        }
        admitsProducers = true;
        return true;
    }

    /**
     * A mirror that started over at its manifest's end has forgotten the transactions that span it, and may have been promoted before it copied their
     * markers. A second marker does no harm. False if the log cannot take one yet.
     */
    boolean endIfForgotten(SpanningTransaction uploaded) {
        if (mirroring.mode() != Mirroring.Mode.PROMOTED || log.producers().stateOf(uploaded.getProducerId()) != null) {
            return true;
        }
        log.prepare();
        return appends.appendEnd(uploaded.getProducerId(), uploaded.getProducerEpoch(), !uploaded.getAborted());
    }

    private List<ActiveProducer> openTransactions() {
        return log.producers().describe(log.producers().openTransactions());
    }

    public CompletableFuture<MirrorLogs.Position> describe(boolean forAppends) {
        if (forAppends) {
            log.prepare();
        }
        long start = log.logStartOffset();
        long committed = leader.highWatermark();
        long end = log.endOffset();
        boolean writable = log.isWritable();
        List<ActiveProducer> open = openTransactions();
        if (!forAppends || start == end) {
            return CompletableFuture.completedFuture(
                    new MirrorLogs.Position(start, committed, end, writable, open, null));
        }
        CompletableFuture<MirrorLogs.Position> result = new CompletableFuture<>();
        log.read(end - 1, end, 1, new ReplicaLog.ReadCallback() {
            @Override
            public void onBatches(List<ByteBuffer> batches, long nextOffset) {
                result.complete(new MirrorLogs.Position(
                        start, committed, end, writable, open, batches.isEmpty() ? null : batches.get(0)));
            }

            @Override
            public void onError(ErrorCode code, String message) {
                // Only an adopted log, whose batches are all that can be compared, waits for tiered storage.
                if (log.localLogStartOffset() == end && mirroring.sinceEpoch() == 0) {
                    onBatches(List.of(), end);
                } else {
                    result.completeExceptionally(new LograftException(code, message));
                }
            }
        });
        return result;
    }

    public CompletableFuture<Void> append(ByteBuffer batches) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        ProduceReply reply = new ProduceReply() {
            @Override
            public void onAppended(long baseOffset) {
                result.complete(null);
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint hint) {
                result.completeExceptionally(new LograftException(error, message));
            }
        };
        if (mirroring.mode() != Mirroring.Mode.MIRRORED) {
            reply.onError(ErrorCode.NOT_LEADER, "topic '" + topic + "' is no longer mirrored", LeaderHint.UNKNOWN);
        } else if (!leader.refusesAppends(reply)) {
            appends.appendMirrored(
                    leader.missingReplicas(),
                    new PendingProduce(Acks.ALL, context.nowMs() + APPEND_TIMEOUT_MS, batches, reply));
        }
        return result;
    }

    public CompletableFuture<Long> advanceStart(long offset) {
        if (mirroring.mode() == Mirroring.Mode.MIRRORED) {
            log.advanceStartOffset(Math.min(offset, leader.highWatermark()));
        }
        return CompletableFuture.completedFuture(log.logStartOffset());
    }
}
