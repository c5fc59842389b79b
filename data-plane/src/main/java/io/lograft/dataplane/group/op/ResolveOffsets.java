package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.api.group.TransactionRef;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupTransactions;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.proto.group.v1.PendingOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Commits or drops the pending offsets of a transaction, and fences late ones. Of two offsets, the one written later wins. */
@NullMarked
public record ResolveOffsets(String group, TransactionRef transaction, boolean commit, TopicCatalog topics)
        implements Operation<GroupsImage, Outcome> {
    @Override
    public Decision<StateRecord, Outcome> decide(GroupsImage image, long nowMs) {
        GroupImage before = image.group(group);
        GroupTransactions known = before.transactions();
        if (known.isOver(transaction)) {
            return Decision.noChange(Outcome.DONE);
        }
        Map<TopicIdPartition, PendingOffset> winners = new TreeMap<>();
        known.pending(transaction).forEach((id, offset) -> {
            if (commit && before.exists() && !offset.getSuperseded() && topics.topic(id.topicId()) != null) {
                winners.put(id, offset);
            }
        });
        List<StateRecord> records = new ArrayList<>();
        records.add(GroupRecords.transaction(group, transaction, List.of()));
        winners.values().forEach(offset -> records.add(GroupRecords.committed(group, offset)));
        // Those records supersede every pending offset of their partitions. Restore the ones that were written later.
        known.open().minus(transaction.producerId()).forEach((producerId, other) -> {
            if (!Collections.disjoint(winners.keySet(), other.offsets().keySet())) {
                records.add(GroupRecords.transaction(
                        group,
                        new TransactionRef(producerId, other.number()),
                        other.offsets().entrySet().stream()
                                .map(entry -> after(winners.get(entry.getKey()), entry.getValue()))
                                .toList()));
            }
        });
        return new Decision<>(records, Outcome.DONE);
    }

    private static PendingOffset after(@Nullable PendingOffset winner, PendingOffset other) {
        return winner != null && winner.getOrder() > other.getOrder()
                ? other.toBuilder().setSuperseded(true).build()
                : other;
    }
}
