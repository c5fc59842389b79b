package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.TransactionalProduce;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import io.lograft.proto.internal.v1.Marker;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.v1.ActiveProducer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which transactional batches and markers a leader appends. A transaction's first batch waits until the coordinator has
 * recorded the partition; otherwise no marker would follow, and consumers would stop there forever. Only that producer waits. Owned by
 * the partition's loop.
 */
@NullMarked
final class TransactionGate {
    private static final Logger LOG = LogManager.getLogger(TransactionGate.class);
    private static final int OPEN_MAX = 10_000;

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
    private final Consumer<PendingProduce> append;
    private final BiConsumer<PendingProduce, AppendResult> answer;
    private final Map<Long, Verification> verifications = new LinkedHashMap<>();

    /** Each batch is passed either to {@code append}, or with its result to {@code answer}. */
    TransactionGate(
            EventLoop loop,
            ReplicaLog log,
            Consumer<PendingProduce> append,
            BiConsumer<PendingProduce, AppendResult> answer) {
        this.loop = loop;
        this.log = log;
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
        if (openEpoch(producerId) == batch.producerEpoch()) {
            append.accept(produce);
            return;
        }
        AppendResult verdict = log.producers().check(batch);
        if (verdict != null) {
            answer.accept(produce, verdict);
            return;
        }
        if (log.producers().openTransactions() + verifications.size() >= OPEN_MAX) {
            refuse(
                    produce,
                    ErrorCode.THROTTLED,
                    "partition " + log.id() + " has " + OPEN_MAX + " open transactions, which is the limit; retry");
            return;
        }
        Verification started = new Verification(batch.producerEpoch());
        started.waiting.add(produce);
        verifications.put(producerId, started);
        coordinator.verify(
                producerId, started.epoch, response -> loop.execute(() -> onVerified(producerId, started, response)));
    }

    private void onVerified(long producerId, Verification verification, TransactionResponse response) {
        if (!verifications.remove(producerId, verification)) {
            return;
        }
        for (PendingProduce produce : verification.waiting) {
            int openEpoch = openEpoch(producerId);
            if (verification.outdated || RecordBatch.of(produce.batch()).producerEpoch() != verification.epoch) {
                admit(produce);
            } else if (response.hasError()) {
                refuse(
                        produce,
                        TransactionResponses.code(response),
                        response.getError().getMessage());
            } else if (hasEnded(producerId, verification.epoch, response.getTransactionNumber())) {
                refuse(produce, ErrorCode.TRANSACTION_PENDING, "the transaction's coordinator is out of date; retry");
            } else if (openEpoch >= 0 && openEpoch < verification.epoch) {
                refuse(
                        produce,
                        ErrorCode.INVALID_TRANSACTION_STATE,
                        "partition " + log.id() + " lost the marker of producer " + producerId + " for epoch "
                                + openEpoch + "; abort the transaction");
            } else {
                append.accept(produce);
            }
        }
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
        } else if (marker.getCommit() && isOpenBefore(marker)) {
            append.accept(asAbort(produce, marker));
        } else {
            append.accept(produce);
        }
    }

    /** Whether the log lost the marker of an older epoch. It has refused the producer's batches since. */
    private boolean isOpenBefore(Marker marker) {
        int open = openEpoch(marker.getProducerId());
        return open >= 0 && open < marker.getProducerEpoch();
    }

    /** The committed transaction has no records here, and the outcome of the open one is not known. */
    private PendingProduce asAbort(PendingProduce produce, Marker marker) {
        LOG.warn(
                "{}: the marker of producer {} for epoch {} was lost; its records are aborted",
                log.id(),
                marker.getProducerId(),
                openEpoch(marker.getProducerId()));
        RecordBatch commit = RecordBatch.of(produce.batch());
        return new PendingProduce(
                produce.acks(),
                produce.deadlineMs(),
                TransactionMarker.of(
                        commit.producerId(),
                        commit.producerEpoch(),
                        false,
                        marker.getTransactionNumber(),
                        commit.maxTimestamp()),
                produce.reply(),
                marker);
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
        ActiveProducer known = log.producers().stateOf(producerId);
        return known != null && known.getTransactionStartOffset() >= 0 ? known.getProducerEpoch() : -1;
    }

    private void refuse(PendingProduce produce, ErrorCode error, String message) {
        answer.accept(produce, AppendResult.refused(error, message));
    }
}
