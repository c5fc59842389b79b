package io.lograft.cli.group;

import io.lograft.base.TopicPartition;
import io.lograft.client.Admin;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.OffsetAndMetadata;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Where the logs ended at one moment, and whether a group has read up to there, whoever of its members did. Used by one
 * thread.
 */
public final class GroupEnd {
    private static final long LOOKUP_MS = 2_000;

    private final Admin admin;
    private final String group;
    private final Map<TopicPartition, Long> ends;
    private final Map<TopicPartition, Long> open;
    private final Set<TopicPartition> uncommitted = new HashSet<>();

    private GroupEnd(Admin admin, String group, Map<TopicPartition, Long> ends, Map<TopicPartition, Long> open) {
        this.admin = admin;
        this.group = group;
        this.ends = ends;
        this.open = open;
    }

    /**
     * The ends of now. Partitions without a committed offset are read from their beginning.
     *
     * @param ends the end offsets at the consumer's isolation level
     */
    public static GroupEnd now(Admin admin, String group, Map<TopicPartition, Long> ends) {
        Set<TopicPartition> partitions = ends.keySet();
        Map<TopicPartition, Long> starts = admin.beginningOffsets(partitions).join();
        Map<TopicPartition, OffsetAndMetadata> committed =
                admin.listGroupOffsets(group).join();
        Map<TopicPartition, Long> open = new HashMap<>(ends);
        open.entrySet().removeIf(end -> {
            OffsetAndMetadata offset = committed.get(end.getKey());
            return offset == null ? starts.get(end.getKey()) >= end.getValue() : offset.offset() == end.getValue();
        });
        GroupEnd end = new GroupEnd(admin, group, ends, open);
        partitions.stream()
                .filter(partition -> !committed.containsKey(partition))
                .forEach(end.uncommitted::add);
        return end;
    }

    /** Whether the group has no offset in some partition, so that it must commit a start position even at the end. */
    public boolean lacksOffsets() {
        return !uncommitted.isEmpty();
    }

    /** These partitions are assigned to this member: the end is not reached before they have an offset. */
    public void onAssigned(Collection<TopicPartition> partitions) {
        partitions.stream()
                .filter(uncommitted::contains)
                .forEach(partition -> open.put(partition, ends.get(partition)));
    }

    /** Whether the record was there at that moment. */
    public boolean isBehind(ConsumerRecord record) {
        Long end = ends.get(record.partition());
        return end == null || record.offset() >= end;
    }

    /** Asks the group's coordinator, unless the end was reached before. */
    public boolean isReached() {
        if (!open.isEmpty()) {
            Map<TopicPartition, OffsetAndMetadata> committed =
                    admin.listGroupOffsets(group).join();
            // A truncation can leave the committed offset, or the end, beyond the log.
            Map<TopicPartition, Long> highWatermarks = admin.endOffsets(Set.copyOf(open.keySet()))
                    .exceptionally(offline -> Map.of())
                    .completeOnTimeout(Map.of(), LOOKUP_MS, TimeUnit.MILLISECONDS)
                    .join();
            open.entrySet().removeIf(end -> {
                OffsetAndMetadata offset = committed.get(end.getKey());
                long highWatermark = highWatermarks.getOrDefault(end.getKey(), Long.MAX_VALUE);
                return offset != null
                        && offset.offset() <= highWatermark
                        && offset.offset() >= Math.min(end.getValue(), highWatermark);
            });
        }
        return open.isEmpty();
    }
}
