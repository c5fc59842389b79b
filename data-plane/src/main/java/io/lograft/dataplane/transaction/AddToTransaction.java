package io.lograft.dataplane.transaction;

import static io.lograft.proto.v1.TransactionState.TRANSACTION_STATE_ONGOING;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.transaction.TransactionLimits;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.transaction.v1.TransactionRecord;
import io.lograft.proto.v1.AddToTransactionRequest;
import io.lograft.proto.v1.TopicPartitions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Records partitions and groups before anything is written to them, and so begins a transaction. Pure. */
final class AddToTransaction {
    /** Well below one batch of the internal topic, so that the record that ends the transaction always fits. */
    private static final int RECORD_BYTES_MAX = 1 << 20;

    private AddToTransaction() {}

    static Transition decide(Transaction known, AddToTransactionRequest request, long nowMs) {
        if (!known.isCurrent(request.getProducer())) {
            return Transition.outdated(known, request.getProducer());
        }
        if (known.isPrepared()) {
            return Transition.pending(known.id(), null);
        }
        TransactionRecord.Builder record = extended(known.record(), request);
        if (!known.isOpen()) {
            record.setState(TRANSACTION_STATE_ONGOING)
                    .setStartedAtMs(nowMs)
                    .setTransactionNumber((record.getTransactionNumber() + 1) & Integer.MAX_VALUE);
        }
        Transaction next = known.with(record);
        TransactionResponse added = TransactionResponse.newBuilder()
                .setTransactionNumber(record.getTransactionNumber())
                .build();
        if (known.isOpen() && next.participants() == known.participants()) {
            return Transition.unchanged(added);
        }
        if (request.getVerifyOnly()) {
            return Transition.refused(
                    ErrorCode.INVALID_TRANSACTION_STATE,
                    "the partition or group is not part of an open transaction of '" + known.id() + "'; add it first");
        }
        if (next.participants() > TransactionLimits.PARTICIPANTS
                || next.record().getSerializedSize() > RECORD_BYTES_MAX) {
            return Transition.refused(
                    ErrorCode.REQUEST_TOO_LARGE,
                    "the transaction would have " + next.participants() + " partitions and groups in "
                            + next.record().getSerializedSize() + " bytes; the limits are "
                            + TransactionLimits.PARTICIPANTS + " and " + RECORD_BYTES_MAX
                            + "; use smaller transactions");
        }
        return new Transition(next, added);
    }

    private static TransactionRecord.Builder extended(TransactionRecord before, AddToTransactionRequest request) {
        Map<ByteString, Set<Integer>> topics = new LinkedHashMap<>();
        Stream.concat(before.getPartitionsList().stream(), request.getPartitionsList().stream())
                .filter(topic -> topic.getPartitionsCount() > 0)
                .forEach(topic -> topics.computeIfAbsent(topic.getTopicId(), id -> new TreeSet<>())
                        .addAll(topic.getPartitionsList()));
        Set<String> groups = new TreeSet<>(before.getGroupsList());
        groups.addAll(request.getGroupsList());
        TransactionRecord.Builder record =
                before.toBuilder().clearPartitions().clearGroups().addAllGroups(groups);
        topics.forEach((id, indexes) ->
                record.addPartitions(TopicPartitions.newBuilder().setTopicId(id).addAllPartitions(indexes)));
        return record;
    }
}
