package io.lograft.client.core;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.proto.v1.GroupOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * Finds leader epochs for a transaction's offsets that have none. The epoch of any leader that has the record before the offset
 * detects the same truncations as that record's own. Metadata alone could name an earlier leader, and the next consumer would then
 * take committed input for truncated and process it again, so the leader is asked. Owned by the client's loop.
 */
@NullMarked
record OffsetEpochs(OffsetLookup lookup, MetadataWatch metadata) {
    /** A transaction does not wait longer for an input partition that has no leader. */
    private static final long LOOKUP_MS_MAX = 2_000;

    /** Never fails: an epoch that no leader confirms in time stays unknown. */
    CompletableFuture<List<GroupOffset>> complete(List<GroupOffset> offsets, long timeoutMs) {
        Map<TopicIdPartition, OffsetSpec> wanted = new HashMap<>();
        offsets.stream()
                .filter(offset -> offset.getLeaderEpoch() < 0)
                .forEach(offset -> wanted.put(partition(offset), OffsetSpec.LATEST));
        if (wanted.isEmpty()) {
            return CompletableFuture.completedFuture(offsets);
        }
        return lookup.findEach(wanted, Math.min(timeoutMs, LOOKUP_MS_MAX))
                .thenApply(ends ->
                        offsets.stream().map(offset -> withEpoch(offset, ends)).toList());
    }

    private GroupOffset withEpoch(GroupOffset offset, FoundOffsets ends) {
        FoundOffset end = ends.found().get(partition(offset));
        PartitionView leader = metadata.view().partition(partition(offset));
        if (end == null || leader == null || end.offset() < offset.getOffset()) {
            return offset;
        }
        return offset.toBuilder()
                .setLeaderEpoch(leader.leaderEpoch())
                .setLeaderEpochKnown(leader.leaderEpoch() == 0)
                .build();
    }

    private static TopicIdPartition partition(GroupOffset offset) {
        return new TopicIdPartition(TopicId.fromBytes(offset.getTopicId().toByteArray()), offset.getPartition());
    }
}
