package io.lograft.dataplane.group.image;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.TransactionRef;
import io.lograft.proto.batch.TransactionMarker;
import io.lograft.proto.group.v1.GroupTransactionRecord;
import io.lograft.proto.group.v1.PendingOffset;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The pending offsets of a group, and the ended transactions that fence late ones, by producer id. Immutable. */
@NullMarked
public record GroupTransactions(PSortedMap<Long, Open> open, PSortedMap<Long, Ended> ended, long bytes) {
    static final GroupTransactions NONE = new GroupTransactions(TreePMap.empty(), TreePMap.empty(), 0);

    private static final int TRANSACTION_BYTES = 120;
    private static final int OFFSET_BYTES = 280;

    /** A transaction with pending offsets. */
    public record Open(int number, PSortedMap<TopicIdPartition, PendingOffset> offsets, long bytes) {}

    /** A producer's last transaction. */
    public record Ended(int number, long endedMs) {}

    public static TopicIdPartition partitionOf(PendingOffset offset) {
        return new TopicIdPartition(TopicId.fromBytes(offset.getTopicId().toByteArray()), offset.getPartition());
    }

    /** The partitions whose committed offset may still change through a transaction. */
    public PartitionSet unstable() {
        return open.isEmpty()
                ? PartitionSet.EMPTY
                : PartitionSet.of(open.values().stream()
                        .flatMap(one -> one.offsets().entrySet().stream())
                        .filter(offset -> !offset.getValue().getSuperseded())
                        .map(Map.Entry::getKey)
                        .toList());
    }

    /** Whether the transaction has ended here, or a later one has begun. */
    public boolean isOver(TransactionRef transaction) {
        Open running = open.get(transaction.producerId());
        Ended last = ended.get(transaction.producerId());
        return running != null
                ? TransactionMarker.isAfter(running.number(), transaction.number())
                : last != null && !TransactionMarker.isAfter(transaction.number(), last.number());
    }

    public PSortedMap<TopicIdPartition, PendingOffset> pending(TransactionRef transaction) {
        Open running = open.get(transaction.producerId());
        return running != null && running.number() == transaction.number() ? running.offsets() : TreePMap.empty();
    }

    GroupTransactions without(long producerId) {
        Open running = open.get(producerId);
        long freed = (running == null ? 0 : running.bytes()) + (ended.containsKey(producerId) ? TRANSACTION_BYTES : 0);
        return new GroupTransactions(open.minus(producerId), ended.minus(producerId), bytes - freed);
    }

    GroupTransactions with(long producerId, GroupTransactionRecord record, long timestampMs) {
        GroupTransactions others = without(producerId);
        int number = record.getTransactionNumber();
        if (record.getOffsetsCount() == 0) {
            return new GroupTransactions(
                    others.open,
                    others.ended.plus(producerId, new Ended(number, timestampMs)),
                    others.bytes + TRANSACTION_BYTES);
        }
        PSortedMap<TopicIdPartition, PendingOffset> offsets = TreePMap.empty();
        long size = TRANSACTION_BYTES;
        for (PendingOffset offset : record.getOffsetsList()) {
            offsets = offsets.plus(partitionOf(offset), offset);
            size += OFFSET_BYTES + HeapBytes.of(offset.getValue().getMetadata());
        }
        return new GroupTransactions(
                others.open.plus(producerId, new Open(number, offsets, size)), others.ended, others.bytes + size);
    }

    /** An offset of this partition was committed after those that are pending. */
    GroupTransactions superseded(TopicIdPartition id) {
        PSortedMap<Long, Open> changed = open;
        for (Map.Entry<Long, Open> entry : open.entrySet()) {
            Open one = entry.getValue();
            PendingOffset offset = one.offsets().get(id);
            if (offset != null) {
                changed = changed.plus(
                        entry.getKey(),
                        new Open(
                                one.number(),
                                one.offsets()
                                        .plus(
                                                id,
                                                offset.toBuilder()
                                                        .setSuperseded(true)
                                                        .build()),
                                one.bytes()));
            }
        }
        return new GroupTransactions(changed, ended, bytes);
    }
}
