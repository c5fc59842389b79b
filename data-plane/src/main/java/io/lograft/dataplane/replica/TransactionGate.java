package io.lograft.dataplane.replica;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.api.TransactionalProduce;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.EpochEnd;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import io.lograft.proto.internal.v1.EpochHistory;
import io.lograft.proto.internal.v1.Marker;
import io.lograft.proto.internal.v1.PartitionStart;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.v1.ActiveProducer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which transactional batches and markers a leader appends. A transaction's first batch waits until the coordinator has
 * recorded the partition; otherwise no marker would follow, and consumers would stop there forever. Only that producer waits. Owned by
 * the partition's loop.
 *
 * <p>A log loses a marker only with its tail, and so with a change of leader. A transaction that an earlier leader opened is therefore
 * verified again, and ended first if the producer has gone on to a later one. A deposed leader lacks markers too, but cannot commit
 * the ones that it writes.
 */
@NullMarked
final class TransactionGate {
    private static final Logger LOG = LogManager.getLogger(TransactionGate.class);
    private static final int OPEN_MAX = 10_000;

    /** For a marker that only precedes a batch, whose own reply covers it. */
    private static final ProduceReply NO_REPLY = new ProduceReply() {
        @Override
        public void onAppended(long baseOffset) {}

        @Override
        public void onError(ErrorCode error, String message, LeaderHint leader) {}
    };

    /** The batches of one producer, the first of which is being verified. */
    private static final class Verification {
        final List<PendingProduce> waiting = new ArrayList<>(2);
        final short epoch;
        /** A marker has ended the transaction that the coordinator may have confirmed. */
        boolean outdated;

        Verification(short epoch) {
            this.epoch = epoch;
        }
    }

    private final EventLoop loop;
    private final ReplicaLog log;
    private final int leaderEpoch;
    private final long epochStartOffset;
    private final Consumer<PendingProduce> append;
    private final BiConsumer<PendingProduce, AppendResult> answer;
    private final Map<Long, Verification> verifications = new LinkedHashMap<>();

    /** The producers whose transaction from before this leader epoch is known to be their current one. */
    private final Set<Long> confirmed = new HashSet<>();

    /** Each batch is passed either to {@code append}, or with its result to {@code answer}. */
    TransactionGate(
            EventLoop loop,
            ReplicaLog log,
            int leaderEpoch,
            Consumer<PendingProduce> append,
            BiConsumer<PendingProduce, AppendResult> answer) {
        this.loop = loop;
        this.log = log;
        this.leaderEpoch = leaderEpoch;
        this.epochStartOffset = log.endOffset();
        this.append = append;
        this.answer = answer;
    }

    boolean isEmpty() {
        return verifications.isEmpty();
    }

    boolean holds(long producerId) {
        return verifications.containsKey(producerId);
    }

    /** Removes the batches that wait. */
    List<PendingProduce> drain() {
        List<PendingProduce> all = verifications.values().stream()
                .flatMap(one -> one.waiting.stream())
                .toList();
        verifications.clear();
        return all;
    }

    void admit(PendingProduce produce) {
        RecordBatch batch = RecordBatch.of(produce.batch());
        if (produce.marker() != null) {
            admitMarker(produce, produce.marker());
        } else if (!batch.isTransactional()) {
            append.accept(produce);
        } else if (produce.reply() instanceof TransactionalProduce coordinator && produce.acks() == Acks.ALL) {
            admitBatch(produce, batch, coordinator);
        } else {
            refuse(
                    produce,
                    ErrorCode.INVALID_BATCH,
                    "the batch is transactional, with acks " + produce.acks()
                            + "; send it with acks=all and its transactional id");
        }
    }

    private void admitBatch(PendingProduce produce, RecordBatch batch, TransactionalProduce coordinator) {
        long producerId = batch.producerId();
        Verification running = verifications.get(producerId);
        if (running != null) {
            running.waiting.add(produce);
            return;
        }
        ActiveProducer open = open(producerId);
        if (open != null
                && open.getProducerEpoch() == batch.producerEpoch()
                && (open.getTransactionStartOffset() >= epochStartOffset || confirmed.contains(producerId))) {
            append.accept(produce);
            return;
        }
        AppendResult verdict = log.producers().check(batch);
        if (verdict != null) {
            answer.accept(produce, verdict);
            return;
        }
        if (open == null && log.producers().openTransactions() + verifications.size() >= OPEN_MAX) {
            refuse(
                    produce,
                    ErrorCode.THROTTLED,
                    "partition " + log.id() + " has " + OPEN_MAX + " open transactions, which is the limit; retry");
            return;
        }
        Verification started = new Verification(batch.producerEpoch());
        started.waiting.add(produce);
        verifications.put(producerId, started);
        PartitionStart start = PartitionStart.newBuilder()
                .setTopicId(topicId())
                .setPartition(log.id().partition())
                .setLeaderEpoch(leaderEpoch)
                .setOffset(log.endOffset())
                .build();
        coordinator.verify(
                producerId,
                started.epoch,
                start,
                response -> loop.execute(() -> onVerified(producerId, started, response)));
    }

    private void onVerified(long producerId, Verification verification, TransactionResponse response) {
        if (!verifications.remove(producerId, verification)) {
            return;
        }
        for (PendingProduce produce : verification.waiting) {
            if (verification.outdated || RecordBatch.of(produce.batch()).producerEpoch() != verification.epoch) {
                admit(produce);
            } else if (response.hasError()) {
                refuse(
                        produce,
                        TransactionResponses.code(response),
                        response.getError().getMessage());
            } else if (hasEnded(producerId, verification.epoch, response.getTransactionNumber())) {
                refuse(produce, ErrorCode.TRANSACTION_PENDING, "the transaction's coordinator is out of date; retry");
            } else {
                appendVerified(produce, producerId, verification.epoch, response);
            }
        }
    }

    private void appendVerified(PendingProduce produce, long producerId, short epoch, TransactionResponse verified) {
        ActiveProducer open = open(producerId);
        boolean olderEpoch = open != null && open.getProducerEpoch() < epoch;
        if (open != null && (olderEpoch || isEarlier(open, verified.getHistory()))) {
            int number = (verified.getTransactionNumber() - 1) & Integer.MAX_VALUE;
            ByteBuffer marker = replaceLostMarker(
                    open,
                    (short) open.getProducerEpoch(),
                    number,
                    !olderEpoch && hasCommitted(open, verified.getHistory()));
            append.accept(new PendingProduce(Acks.NONE, produce.deadlineMs(), marker, NO_REPLY));
            if (open(producerId) != null) {
                refuse(produce, ErrorCode.TRANSACTION_PENDING, "the log cannot append a lost marker yet; retry");
                return;
            }
        } else if (open != null && open.getTransactionStartOffset() < epochStartOffset) {
            confirmed.add(producerId);
        }
        append.accept(produce);
    }

    private void admitMarker(PendingProduce produce, Marker marker) {
        Verification running = verifications.get(marker.getProducerId());
        if (running != null && running.epoch <= marker.getProducerEpoch()) {
            running.outdated = true;
        }
        if (marker.getTransactionNumber() == TransactionMarker.NO_NUMBER) {
            if (openEpoch(marker.getProducerId()) == marker.getProducerEpoch()) {
                append.accept(produce);
            } else {
                refuse(
                        produce,
                        ErrorCode.INVALID_TRANSACTION_STATE,
                        "producer " + marker.getProducerId() + " has no open transaction with epoch "
                                + marker.getProducerEpoch() + " in this partition; describe its producers again");
            }
        } else if (isRepeated(marker)) {
            // The first copy may not be replicated yet.
            answer.accept(produce, AppendResult.duplicateOf(log.endOffset() - 1, log.endOffset()));
        } else {
            append.accept(forOpenRecords(produce, marker));
        }
    }

    /** If the open records are an earlier transaction's, the marker's own has none here, and it takes their outcome. */
    private PendingProduce forOpenRecords(PendingProduce produce, Marker marker) {
        ActiveProducer open = open(marker.getProducerId());
        boolean olderEpoch = open != null && open.getProducerEpoch() < marker.getProducerEpoch();
        if (open == null || !(olderEpoch || isEarlier(open, marker.getHistory()))) {
            return produce;
        }
        ByteBuffer replacement = replaceLostMarker(
                open,
                RecordBatch.of(produce.batch()).producerEpoch(),
                marker.getTransactionNumber(),
                !olderEpoch && hasCommitted(open, marker.getHistory()));
        return new PendingProduce(produce.acks(), produce.deadlineMs(), replacement, produce.reply(), marker);
    }

    /** Whether the open records were written before the transaction with this history started here. */
    private boolean isEarlier(ActiveProducer open, EpochHistory history) {
        if (!history.getShared()) {
            return false;
        }
        long first = open.getTransactionStartOffset();
        ByteString topicId = topicId();
        for (PartitionStart start : history.getStartsList()) {
            if (start.getPartition() == log.id().partition()
                    && start.getTopicId().equals(topicId)) {
                EpochEnd end = log.endOffsetFor(start.getLeaderEpoch());
                return first < end.endOffset() && (end.epoch() < start.getLeaderEpoch() || first < start.getOffset());
            }
        }
        return true;
    }

    /** The records may be those of any transaction since the log's last marker, so all of these must have committed. */
    private static boolean hasCommitted(ActiveProducer open, EpochHistory history) {
        return !history.hasLastAborted()
                || !TransactionMarker.isAfter(history.getLastAborted(), open.getTransactionNumber());
    }

    private ByteBuffer replaceLostMarker(ActiveProducer open, short epoch, int number, boolean commit) {
        LOG.warn(
                "{}: the marker of producer {} for its transaction from offset {} was lost; {}",
                log.id(),
                open.getProducerId(),
                open.getTransactionStartOffset(),
                commit
                        ? "it had committed, and its records are committed now"
                        : "it is not known to have committed, so its records are aborted");
        return TransactionMarker.of(
                open.getProducerId(), epoch, commit, number, loop.clock().wallMs());
    }

    /** Also covers a deposed coordinator: it sends only committed decisions, which its successor has sent too. */
    private boolean isRepeated(Marker marker) {
        ActiveProducer known = log.producers().stateOf(marker.getProducerId());
        return (known != null && marker.getProducerEpoch() < known.getProducerEpoch())
                || (!marker.getBumpsEpoch()
                        && hasEnded(marker.getProducerId(), marker.getProducerEpoch(), marker.getTransactionNumber()));
    }

    /** Whether the log has the marker of this transaction of the producer's current epoch. */
    private boolean hasEnded(long producerId, int epoch, int number) {
        ActiveProducer known = log.producers().stateOf(producerId);
        return known != null
                && known.getProducerEpoch() == epoch
                && !TransactionMarker.isAfter(number, known.getTransactionNumber());
    }

    /** The epoch of the producer's open transaction; -1 if it has none. */
    private int openEpoch(long producerId) {
        ActiveProducer open = open(producerId);
        return open == null ? -1 : open.getProducerEpoch();
    }

    /** Null if the producer has no open transaction. */
    private @Nullable ActiveProducer open(long producerId) {
        ActiveProducer known = log.producers().stateOf(producerId);
        return known != null && known.getTransactionStartOffset() >= 0 ? known : null;
    }

    private ByteString topicId() {
        return ByteString.copyFrom(log.id().topicId().toBytes());
    }

    private void refuse(PendingProduce produce, ErrorCode error, String message) {
        answer.accept(produce, AppendResult.refused(error, message));
    }
}
