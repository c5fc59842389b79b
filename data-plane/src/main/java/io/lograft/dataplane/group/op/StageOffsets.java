package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.TransactionRef;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupTransactions;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.proto.group.v1.PendingOffset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Makes the offsets of a commit pending. {@code commit} are the records that it would write outside a transaction. */
@NullMarked
public record StageOffsets(String group, TransactionRef transaction, List<StateRecord> commit)
        implements Operation<GroupsImage, Outcome> {
    /** For all pending offsets of a group, so that the end of a transaction fits one batch. */
    private static final long PENDING_BYTES_MAX = 4 << 20;

    private static final int RECORD_OVERHEAD_BYTES = 64;

    /** INVALID_TRANSACTION_STATE, REQUEST_TOO_LARGE. */
    @Override
    public Decision<StateRecord, Outcome> decide(GroupsImage image, long nowMs) {
        GroupTransactions known = image.group(group).transactions();
        if (known.isOver(transaction)) {
            return Outcome.refused(
                    ErrorCode.INVALID_TRANSACTION_STATE,
                    "the transaction ended before its offsets reached group '" + group + "'; abort it");
        }
        long order = 1
                + known.open().values().stream()
                        .flatMap(one -> one.offsets().values().stream())
                        .mapToLong(PendingOffset::getOrder)
                        .max()
                        .orElse(0);
        Map<TopicIdPartition, PendingOffset> offsets = new TreeMap<>(known.pending(transaction));
        List<StateRecord> records = new ArrayList<>();
        for (StateRecord record : commit) {
            PendingOffset offset = GroupRecords.pending(record, order);
            if (offset != null) {
                offsets.put(GroupTransactions.partitionOf(offset), offset);
            } else if (!GroupRecords.isTransaction(record)) {
                // A deletion that is only pending supersedes nothing yet.
                records.add(record);
            }
        }
        long bytes = bytes(offsets)
                + known.open().minus(transaction.producerId()).values().stream()
                        .mapToLong(other -> bytes(other.offsets()))
                        .sum();
        if (bytes > PENDING_BYTES_MAX) {
            return Outcome.refused(
                    ErrorCode.REQUEST_TOO_LARGE,
                    "the group's pending offsets would take " + bytes + " bytes, and the limit is " + PENDING_BYTES_MAX
                            + "; send fewer offsets or less metadata");
        }
        if (!offsets.isEmpty()) {
            records.add(GroupRecords.transaction(group, transaction, offsets.values()));
        }
        return new Decision<>(records, Outcome.DONE);
    }

    private long bytes(Map<TopicIdPartition, PendingOffset> offsets) {
        long perRecord = (long) RECORD_OVERHEAD_BYTES + group.getBytes(StandardCharsets.UTF_8).length;
        return offsets.values().stream()
                .mapToLong(offset -> perRecord + offset.getSerializedSize())
                .sum();
    }
}
