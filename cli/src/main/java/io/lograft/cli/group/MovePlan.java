package io.lograft.cli.group;

import io.lograft.base.TopicPartition;
import io.lograft.cli.records.Position;
import io.lograft.client.Admin;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.OffsetAndTimestamp;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Where a group would read on if it were moved, within what the logs hold. Asks leaders, and changes nothing. */
public final class MovePlan {
    private final Admin admin;
    private final Map<TopicPartition, OffsetAndMetadata> committed;

    /** @param committed how far the group is */
    public MovePlan(Admin admin, Map<TopicPartition, OffsetAndMetadata> committed) {
        this.admin = admin;
        this.committed = committed;
    }

    /** Each partition to this place; to its end where there is no record of the time or later. */
    public List<OffsetMove> to(Position place, Collection<TopicPartition> partitions) {
        Map<TopicPartition, LogRange> logs = logs(partitions);
        Map<TopicPartition, OffsetAndTimestamp> times =
                place.kind() == Position.Kind.TIME ? times(partitions, place.number()) : Map.of();
        List<OffsetMove> moves = new ArrayList<>(partitions.size());
        for (TopicPartition partition : partitions) {
            LogRange log = logs.get(partition);
            long wanted = switch (place.kind()) {
                case BEGINNING -> log.begin();
                case END -> log.end();
                case OFFSET -> place.number();
                case LAST -> log.end() - place.number();
                case TIME -> times.containsKey(partition) ? times.get(partition).offset() : log.end();
            };
            moves.add(OffsetMove.within(log, partition, from(partition), wanted));
        }
        return moves;
    }

    /** Each partition to its own offset. */
    public List<OffsetMove> to(Map<TopicPartition, Long> offsets) {
        Map<TopicPartition, LogRange> logs = logs(offsets.keySet());
        return offsets.keySet().stream()
                .map(partition ->
                        OffsetMove.within(logs.get(partition), partition, from(partition), offsets.get(partition)))
                .toList();
    }

    /** Each partition so many offsets on, or back if negative; something must be committed in all of them. */
    public List<OffsetMove> shifted(long by, Collection<TopicPartition> partitions) {
        Map<TopicPartition, LogRange> logs = logs(partitions);
        return partitions.stream()
                .map(partition -> OffsetMove.shifted(logs.get(partition), partition, from(partition), by))
                .toList();
    }

    private Long from(TopicPartition partition) {
        OffsetAndMetadata offset = committed.get(partition);
        return offset == null ? null : offset.offset();
    }

    private Map<TopicPartition, LogRange> logs(Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> begins = admin.beginningOffsets(partitions).join();
        Map<TopicPartition, Long> ends = admin.endOffsets(partitions).join();
        Map<TopicPartition, LogRange> logs = new HashMap<>();
        // Records may have been deleted between the two answers.
        begins.forEach((partition, begin) ->
                logs.put(partition, new LogRange(begin, Math.max(begin, ends.get(partition)))));
        return logs;
    }

    private Map<TopicPartition, OffsetAndTimestamp> times(Collection<TopicPartition> partitions, long timestampMs) {
        Map<TopicPartition, Long> wanted = new HashMap<>();
        partitions.forEach(partition -> wanted.put(partition, timestampMs));
        return admin.offsetsForTimes(wanted).join();
    }
}
