package io.lograft.dataplane.transaction;

import static io.lograft.proto.v1.TransactionState.TRANSACTION_STATE_COMPLETE_ABORT;
import static io.lograft.proto.v1.TransactionState.TRANSACTION_STATE_COMPLETE_COMMIT;
import static io.lograft.proto.v1.TransactionState.TRANSACTION_STATE_ONGOING;
import static io.lograft.proto.v1.TransactionState.TRANSACTION_STATE_PREPARE_ABORT;
import static io.lograft.proto.v1.TransactionState.TRANSACTION_STATE_PREPARE_COMMIT;

import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.proto.internal.v1.Marker;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.transaction.v1.ProducerEpoch;
import io.lograft.proto.transaction.v1.TransactionRecord;
import io.lograft.proto.v1.TopicPartitions;
import io.lograft.proto.v1.TransactionDescription;
import io.lograft.proto.v1.TransactionalProducer;
import java.nio.charset.StandardCharsets;

/**
 * The state of one transactional id. Immutable.
 *
 * <pre>
 *   EMPTY, COMPLETE_* → ONGOING         a partition or group is added
 *   ONGOING           → PREPARE_*       the producer ends it; a timeout, an operator or a new producer aborts it
 *   PREPARE_*         → COMPLETE_*      all markers are committed
 *   EMPTY, COMPLETE_* → COMPLETE_ABORT  the producer aborts without having added anything
 *   EMPTY, COMPLETE_* → EMPTY           the id is initialized
 * </pre>
 */
record Transaction(String id, TransactionRecord record, long updatedMs) {
    /** The last epoch that a producer gets. The one above it is for the marker. */
    static final int EPOCH_MAX = Short.MAX_VALUE - 1;

    private static final int ID_BYTES = 400;
    /** Includes its start, and the producer's entry in the partition, which cannot be evicted while the transaction is open. */
    private static final int PARTICIPANT_BYTES = 520;

    boolean isOpen() {
        return record.getState() == TRANSACTION_STATE_ONGOING;
    }

    boolean isPrepared() {
        return record.getState() == TRANSACTION_STATE_PREPARE_COMMIT
                || record.getState() == TRANSACTION_STATE_PREPARE_ABORT;
    }

    boolean isCurrent(TransactionalProducer producer) {
        return matches(record.getProducer(), producer);
    }

    boolean isPrevious(TransactionalProducer producer) {
        return record.hasPrevious() && matches(record.getPrevious(), producer);
    }

    static boolean matches(ProducerEpoch known, TransactionalProducer producer) {
        return known.getId() == producer.getProducerId() && known.getEpoch() == producer.getProducerEpoch();
    }

    int participants() {
        return record.getGroupsCount()
                + record.getPartitionsList().stream()
                        .mapToInt(TopicPartitions::getPartitionsCount)
                        .sum();
    }

    long bytes() {
        int recordBytes = record.getSerializedSize() - record.getHistory().getSerializedSize();
        return ID_BYTES + 2L * (id.length() + recordBytes) + (long) PARTICIPANT_BYTES * participants();
    }

    Transaction with(TransactionRecord.Builder changed) {
        return new Transaction(id, changed.build(), updatedMs);
    }

    /** With the next epoch, or with {@code spareId} if the epochs are used up. */
    Transaction bumped(long spareId) {
        ProducerEpoch old = record.getProducer();
        return with(record.toBuilder()
                .setPrevious(old)
                .setProducer(
                        old.getEpoch() < EPOCH_MAX
                                ? old.toBuilder().setEpoch(old.getEpoch() + 1)
                                : ProducerEpoch.newBuilder().setId(spareId)));
    }

    /** The holder of the previous epoch can no longer get the current one. */
    Transaction fenced() {
        return with(record.toBuilder().clearPrevious());
    }

    Transaction prepared(boolean commit, boolean bumpsEpoch, long spareId) {
        Transaction decided = with(record.toBuilder()
                .setState(commit ? TRANSACTION_STATE_PREPARE_COMMIT : TRANSACTION_STATE_PREPARE_ABORT)
                .setOutcome(Marker.newBuilder()
                        .setProducerId(record.getProducer().getId())
                        .setProducerEpoch(record.getProducer().getEpoch())
                        .setTransactionNumber(record.getTransactionNumber())
                        .setCommit(commit)
                        .setBumpsEpoch(bumpsEpoch)));
        return bumpsEpoch ? decided.bumped(spareId) : decided.fenced();
    }

    Transaction completed() {
        TransactionRecord.Builder completed = record.toBuilder();
        if (record.hasHistory()) {
            completed.getHistoryBuilder().clearStarts();
        }
        return with(completed
                .setState(
                        record.getOutcome().getCommit()
                                ? TRANSACTION_STATE_COMPLETE_COMMIT
                                : TRANSACTION_STATE_COMPLETE_ABORT)
                .clearPartitions()
                .clearGroups());
    }

    TransactionalProducer producer() {
        return TransactionalProducer.newBuilder()
                .setTransactionalId(id)
                .setProducerId(record.getProducer().getId())
                .setProducerEpoch(record.getProducer().getEpoch())
                .build();
    }

    TransactionResponse identity() {
        return TransactionResponse.newBuilder().setProducer(producer()).build();
    }

    /** Without partitions and groups. */
    TransactionDescription summary() {
        return TransactionDescription.newBuilder()
                .setProducer(producer())
                .setState(record.getState())
                .setTimeoutMs(record.getTimeoutMs())
                .setStartedAtMs(record.getStartedAtMs())
                .build();
    }

    StateRecord stored() {
        return new StateRecord(id.getBytes(StandardCharsets.UTF_8), record.toByteArray());
    }

    static StateRecord removal(String id) {
        return new StateRecord(id.getBytes(StandardCharsets.UTF_8), null);
    }
}
