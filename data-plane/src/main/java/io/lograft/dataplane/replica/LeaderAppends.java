package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.Timer;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.CheckedProduce;
import io.lograft.dataplane.api.InvalidRecords;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.BatchCheck;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import io.lograft.proto.internal.v1.Marker;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;

/**
 * Produces under one leader epoch: validated, queued while the log cannot take them, appended, and held until their
 * bound has passed, unless the leader loses the controller meanwhile: then another one may have been elected, and whoever waits
 * here would learn so only at its deadline. One timer serves all of that, and only while something waits. Owned by the
 * partition's loop.
 */
final class LeaderAppends implements CheckedAppend.Leader {
    private static final long MARKER_TIMEOUT_MS = 5_000;

    private final ReplicaContext context;
    private final ReplicaLog log;
    private final IndexTasks tasks;
    private final int leaderEpoch;
    private final PartitionGauges gauges;
    private final LongConsumer onAppended;
    private final Function<ByteBuffer, AppendResult> asLeader;
    private final AdmissionQueue queue;
    private final TransactionGate gate;
    private final EvictionGate evicted;
    private final RepeatCheck repeats;
    private final Waiters forPosition = new Waiters();
    private final Waiters forHighWatermark = new Waiters();
    private long highWatermark;
    private String diskFull;
    private Timer deadline;
    private long deadlineAtMs = Waiters.NO_DEADLINE;

    /**
     * Appends of one epoch.
     *
     * @param onAppended called with the former log end after each append that was no duplicate
     */
    LeaderAppends(
            ReplicaContext context,
            IndexTasks tasks,
            int leaderEpoch,
            long highWatermark,
            PartitionGauges gauges,
            LongConsumer onAppended) {
        this.context = context;
        this.tasks = tasks;
        this.log = tasks.log;
        this.leaderEpoch = leaderEpoch;
        this.highWatermark = highWatermark;
        this.gauges = gauges;
        this.onAppended = onAppended;
        this.asLeader = batch -> log.appendAsLeader(batch, leaderEpoch);
        this.queue = new AdmissionQueue(context.admissionBudget());
        this.evicted = new EvictionGate(context, log, this::answer);
        this.repeats = new RepeatCheck(log, context.admissionBudget(), this::conclude);
        this.gate = new TransactionGate(
                context.loop(), log, leaderEpoch, produce -> evicted.admit(produce, this::append), this::answer);
    }

    boolean hasUnacknowledged() {
        return !queue.isEmpty()
                || !gate.isEmpty()
                || !evicted.isEmpty()
                || !repeats.isEmpty()
                || !forPosition.isEmpty()
                || !forHighWatermark.isEmpty();
    }

    /** Takes a produce whose leader epoch is right; {@code missing} in-sync replicas refuse it. */
    void produce(Acks acks, int missing, long timeoutMs, ByteBuffer batch, LogConfig config, ProduceReply reply) {
        reply.onLogStartOffset(log.logStartOffset());
        if (missing > 0) {
            refuse(reply, ErrorCode.NOT_ENOUGH_REPLICAS, missingMessage(missing));
            return;
        }
        BatchCheck check = context.validator().fromClient(batch, config.maxMessageBytes());
        InvalidRecords invalid = null;
        if (check.good()) {
            check = context.recordValidator()
                    .check(batch, config, context.loop().clock().wallMs());
            invalid = context.recordValidator().invalidRecords();
        }
        ByteBuffer stored = batch;
        if (check.good()) {
            try {
                invalid = reply.refusedRecords().orElse(null);
                if (invalid == null) {
                    stored = context.recordValidator().toStore(batch, config);
                } else {
                    check = new BatchCheck(ErrorCode.INVALID_BATCH, invalid.message());
                }
            } catch (LograftException refused) {
                check = new BatchCheck(refused.code(), refused.getMessage());
            }
        }
        if (!check.good()) {
            onInvalid(new PendingProduce(acks, context.nowMs() + timeoutMs, batch, reply), check, invalid);
            return;
        }
        reply.onValidated(stored.remaining());
        submit(new PendingProduce(acks, context.nowMs() + timeoutMs, stored, reply));
    }

    /** A marker is appended even while replicas are missing, since its transaction is decided. */
    void writeMarker(Marker marker, ProduceReply reply) {
        short epoch = (short) (marker.getProducerEpoch() + (marker.getBumpsEpoch() ? 1 : 0));
        ByteBuffer batch = TransactionMarker.of(
                marker.getProducerId(),
                epoch,
                marker.getCommit(),
                marker.getTransactionNumber(),
                context.loop().clock().wallMs());
        submit(new PendingProduce(Acks.ALL, context.nowMs() + MARKER_TIMEOUT_MS, batch, reply, marker));
    }

    /** Batches of a link's source, which has checked them and their producers. */
    void appendMirrored(int missing, PendingProduce produce) {
        if (missing > 0) {
            refuse(
                    produce.reply(),
                    ErrorCode.NOT_ENOUGH_REPLICAS,
                    missing + " in-sync replicas are missing to reach min.insync.replicas");
        } else if (diskFull != null) {
            refuse(produce.reply(), ErrorCode.DISK_FULL, diskFull);
        } else {
            append(produce, log::appendAsFollower);
        }
    }

    /** Whether the log has taken the marker. */
    boolean appendEnd(long producerId, int producerEpoch, boolean commit) {
        long oldEnd = log.endOffset();
        ByteBuffer marker = TransactionMarker.of(
                producerId,
                (short) producerEpoch,
                commit,
                TransactionMarker.NO_NUMBER,
                context.loop().clock().wallMs());
        boolean appended = log.appendAsLeader(marker, leaderEpoch).error() == ErrorCode.NONE;
        if (appended) {
            onAppended.accept(oldEnd);
        }
        return appended;
    }

    private void submit(PendingProduce produce) {
        ProduceReply reply = produce.reply();
        if (diskFull != null && (produce.marker() == null || !log.isWritableInReserve())) {
            if (produce.marker() != null) {
                // The coordinator repeats the marker, and finds the log open then.
                log.prepare();
            }
            refuse(reply, ErrorCode.DISK_FULL, diskFull);
            return;
        }
        if (queue.isEmpty() && (diskFull != null || log.isWritable())) {
            gate.admit(produce);
            return;
        }
        if (!queue.offer(produce)) {
            refuse(
                    reply,
                    ErrorCode.THROTTLED,
                    "the partition's log cannot accept appends at the moment and "
                            + context.admissionBudget().usedBytes() + " bytes are already queued, with a limit of "
                            + context.admissionBudget().limitBytes() + "; retry later");
            return;
        }
        armDeadline();
        log.prepare();
    }

    /** A retry gets its original offset, even if the clock or the topic's settings would refuse the batch by now. */
    private void onInvalid(PendingProduce produce, BatchCheck check, InvalidRecords invalid) {
        if (context.validator().fromClient(produce.batch(), Integer.MAX_VALUE).good()) {
            evicted.admit(produce, searched -> refuseUnlessWritten(searched, check, invalid));
        } else {
            refuse(produce.reply(), check.error(), check.message());
        }
    }

    private void refuseUnlessWritten(PendingProduce produce, BatchCheck check, InvalidRecords invalid) {
        RecordBatch batch = RecordBatch.of(produce.batch());
        AppendResult earlier = log.producers().check(batch);
        if (earlier != null) {
            answer(produce, earlier);
        } else if (!queue.isEmpty() || gate.holds(batch.producerId())) {
            refuse(produce.reply(), ErrorCode.THROTTLED, "an earlier attempt of the batch may still be queued; retry");
        } else if (invalid != null) {
            produce.reply().onInvalidRecords(invalid, context.hint(log.id()));
        } else {
            refuse(produce.reply(), check.error(), check.message());
        }
    }

    /** The log takes appends: what was queued goes first, unless replicas are missing by now. */
    void onWritable(IntSupplier missingReplicas) {
        while (!queue.isEmpty() && log.isWritable()) {
            PendingProduce next = queue.poll();
            int missing = next.acks() == Acks.ALL ? missingReplicas.getAsInt() : 0;
            if (missing > 0) {
                refuse(next.reply(), ErrorCode.NOT_ENOUGH_REPLICAS, missingMessage(missing));
            } else {
                gate.admit(next);
            }
        }
    }

    void onPosition(long positionOffset) {
        forPosition.onBound(positionOffset);
    }

    void onHighWatermark(long offset) {
        highWatermark = offset;
        forHighWatermark.onBound(offset);
    }

    void onDiskFull(boolean full, String detail) {
        diskFull = full ? detail : null;
        if (full) {
            queue.drain().forEach(produce -> refuse(produce.reply(), ErrorCode.DISK_FULL, detail));
        }
    }

    void failAll(ErrorCode code, String message) {
        if (deadline != null) {
            deadline.cancel();
            deadline = null;
        }
        LeaderHint hint = context.hint(log.id());
        queue.drain().forEach(produce -> produce.reply().onError(code, message, hint));
        gate.drain().forEach(produce -> produce.reply().onError(code, message, hint));
        evicted.drain().forEach(produce -> produce.reply().onError(code, message, hint));
        repeats.drain().forEach(produce -> produce.reply().onError(code, message, hint));
        forPosition.failAll(code, message, hint);
        forHighWatermark.failAll(code, message, hint);
    }

    private void append(PendingProduce produce) {
        CheckedProduce checked = produce.reply().checked().orElse(null);
        if (checked == null) {
            append(produce, asLeader);
        } else {
            new CheckedAppend(tasks, this, produce, checked).start();
        }
    }

    @Override
    public boolean mayBeReplaced() {
        return context.mayBeFenced();
    }

    @Override
    public int epoch() {
        return leaderEpoch;
    }

    @Override
    public void append(PendingProduce produce, Function<ByteBuffer, AppendResult> write) {
        long oldEnd = log.endOffset();
        int bytes = produce.batch().remaining();
        AppendResult result = write.apply(produce.batch());
        answer(produce, result);
        if (result.error() == ErrorCode.NONE && !result.duplicate()) {
            gauges.produced(bytes, result.endOffset() - result.baseOffset());
            onAppended.accept(oldEnd);
        }
    }

    private void answer(PendingProduce produce, AppendResult result) {
        repeats.check(produce, result);
    }

    @Override
    public void conclude(PendingProduce produce, AppendResult result) {
        if (result.error() == ErrorCode.NONE) {
            await(produce, result);
        } else {
            refuse(produce.reply(), result.error(), result.message());
        }
    }

    private void await(PendingProduce produce, AppendResult result) {
        Waiters waiters = produce.acks() == Acks.ALL ? forHighWatermark : forPosition;
        long bound = produce.acks() == Acks.ALL ? highWatermark : log.positionOffset();
        if (produce.acks() == Acks.NONE || result.endOffset() <= bound) {
            produce.reply().onAppended(result.baseOffset());
            return;
        }
        waiters.add(result.baseOffset(), result.endOffset(), produce.deadlineMs(), produce.reply());
        armDeadline();
    }

    private void armDeadline() {
        long earliest = Math.min(
                Math.min(forPosition.earliestDeadlineMs(), forHighWatermark.earliestDeadlineMs()),
                queue.earliestDeadlineMs());
        if (earliest == Waiters.NO_DEADLINE) {
            return;
        }
        earliest = Math.min(earliest, context.cutOffFromControllerAtMs());
        if (deadline != null && deadlineAtMs <= earliest) {
            return;
        }
        if (deadline != null) {
            deadline.cancel();
        }
        deadlineAtMs = earliest;
        deadline = context.loop().schedule(Math.max(0, earliest - context.nowMs()), this::onDeadline);
    }

    private void onDeadline() {
        deadline = null;
        deadlineAtMs = Waiters.NO_DEADLINE;
        if (context.isCutOffFromController()) {
            failAll(
                    ErrorCode.NOT_LEADER,
                    "this leader has not heard from the controller for more than two session timeouts, another may have been"
                            + " elected; the batch may be written, an idempotent retry at the new leader is safe");
            return;
        }
        long now = context.nowMs();
        LeaderHint hint = context.hint(log.id());
        for (PendingProduce expired : queue.expire(now)) {
            refuse(
                    expired.reply(),
                    ErrorCode.TIMED_OUT,
                    "the partition's log could not accept appends before the deadline; nothing was written, retry");
        }
        forPosition.expire(
                now,
                "the leader's disk did not confirm the batch before the deadline; it may be written,"
                        + " an idempotent retry is safe",
                hint);
        forHighWatermark.expire(
                now,
                "the in-sync replicas did not confirm the batch before the deadline; it may be"
                        + " written, an idempotent retry is safe",
                hint);
        armDeadline();
    }

    private String missingMessage(int missing) {
        return missing + " in-sync replicas are missing to reach min.insync.replicas; wait until replicas return, or"
                + " produce with fewer acks";
    }

    private void refuse(ProduceReply reply, ErrorCode code, String message) {
        reply.onError(code, message, context.hint(log.id()));
    }
}
