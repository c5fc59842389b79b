package io.lograft.connect.migrate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.mirror.OffsetSync;

/**
 * Translates group offsets with MirrorMaker's offset syncs, once all records are copied. MirrorMaker's checkpoint connector is not
 * used: it leaves out a group that precedes the first sync, which then starts at the end, and it ignores a group that was rewound.
 *
 * <p>A translation is the target offset of the nearest earlier sync, plus the number of records from there to the group's offset.
 * Markers and duplicates on the target, and compaction on the source, can only make that too low, so no record is skipped.
 */
final class OffsetTranslation {
    /** Marks offsets that a migration committed, which it may therefore move backwards. */
    private static final String METADATA = "lograft-migrate";

    private final Cluster source;
    private final Cluster target;
    private final SourceState state;
    private final Map<TopicPartition, Long> sourceStarts;
    /** By partition and committed offset: the last sync before it that is not also before the next lower committed offset. */
    private final Map<TopicPartition, NavigableMap<Long, Optional<OffsetSync>>> syncs = new HashMap<>();

    OffsetTranslation(Cluster source, Cluster target, SourceState state) {
        this.source = source;
        this.target = target;
        this.state = state;
        sourceStarts = source.reader().starts(state.ends().keySet());
        state.offsets()
                .values()
                .forEach(offsets -> offsets.forEach((partition, committed) ->
                        syncsOf(partition).put(position(partition, committed), Optional.empty())));
    }

    /** Commits the groups' offsets on the target, and returns what prevented that for some of them. */
    List<String> commit(TopicPartition syncLog) throws IOException, InterruptedException {
        target.reader().read(syncLog, 0, target.ends(List.of(syncLog)).getOrDefault(syncLog, 0L), record -> {
            remember(OffsetSync.deserializeRecord(record));
            return true;
        });
        Map<TopicPartition, Long> starts = target.reader().starts(syncs.keySet());
        Map<TopicPartition, Long> ends = target.ends(syncs.keySet());
        Set<String> active = new HashSet<>();
        for (GroupListing group : target.groups()) {
            if (target.isActive(group)) {
                active.add(group.groupId());
            }
        }
        List<String> blockers = new ArrayList<>();
        Map<String, Map<TopicPartition, OffsetAndMetadata>> ready = new TreeMap<>();
        for (Map.Entry<String, Map<TopicPartition, OffsetAndMetadata>> group :
                state.offsets().entrySet()) {
            String id = group.getKey();
            Map<TopicPartition, OffsetAndMetadata> translated = new HashMap<>();
            List<TopicPartition> lost = new ArrayList<>();
            group.getValue().forEach((partition, committed) -> {
                long position = position(partition, committed);
                long offset = translate(partition, position);
                long start = starts.getOrDefault(partition, 0L);
                if (offset < start
                        && source.reader()
                                        .count(partition, position, state.ends().getOrDefault(partition, 0L), 1)
                                > 0) {
                    lost.add(partition);
                }
                translated.put(
                        partition,
                        new OffsetAndMetadata(
                                Math.max(start, offset),
                                committed.metadata().isEmpty() ? METADATA : committed.metadata()));
            });
            if (!lost.isEmpty()) {
                blockers.add("Lograft has already deleted records of " + lost + " that group " + id
                        + " has not read (let it catch up on Kafka, or exclude it with --groups)");
            } else if (translated.entrySet().stream()
                    .anyMatch(entry -> entry.getValue().offset() > ends.getOrDefault(entry.getKey(), 0L))) {
                blockers.add("group " + id
                        + " has read records that are missing on Lograft (check the connector's transforms)");
            } else if (active.contains(id) || hasReadFurther(id, translated)) {
                blockers.add(inUse(id));
            } else {
                ready.put(id, translated);
            }
        }
        for (Map.Entry<String, Map<TopicPartition, OffsetAndMetadata>> group : ready.entrySet()) {
            String id = group.getKey();
            Map<TopicPartition, OffsetAndMetadata> offsets = group.getValue();
            // Each commit is logged as a reset, and this step repeats while there is an obstacle. The last step commits
            // unchanged offsets too, so that their retention counts from the switch.
            if (!blockers.isEmpty() && target.offsets(id).entrySet().containsAll(offsets.entrySet())) {
                continue;
            }
            // The group may have run while later ones were translated. If it still has members, Lograft refuses the
            // commit.
            if (hasReadFurther(id, offsets)) {
                blockers.add(inUse(id));
            } else {
                target.await(
                        "commit the offsets of group " + id,
                        target.admin().alterConsumerGroupOffsets(id, offsets).all());
            }
        }
        return blockers;
    }

    private static String inUse(String group) {
        return "group " + group
                + " has members or later offsets on Lograft (delete it there, or exclude it with --groups)";
    }

    private long position(TopicPartition partition, OffsetAndMetadata committed) {
        return Math.max(committed.offset(), sourceStarts.getOrDefault(partition, 0L));
    }

    private NavigableMap<Long, Optional<OffsetSync>> syncsOf(TopicPartition partition) {
        return syncs.computeIfAbsent(partition, key -> new TreeMap<>());
    }

    private void remember(OffsetSync sync) {
        NavigableMap<Long, Optional<OffsetSync>> wanted =
                syncs.getOrDefault(sync.topicPartition(), Collections.emptyNavigableMap());
        Long offset = wanted.higherKey(sync.upstreamOffset());
        if (offset != null) {
            wanted.put(offset, Optional.of(sync));
        }
    }

    private long translate(TopicPartition partition, long offset) {
        Optional<OffsetSync> sync = syncsOf(partition).headMap(offset, true).descendingMap().values().stream()
                .flatMap(Optional::stream)
                .findFirst();
        long from = sync.map(found -> found.upstreamOffset() + 1).orElse(0L);
        long to = Math.min(offset, state.ends().getOrDefault(partition, 0L));
        return sync.map(found -> found.downstreamOffset() + 1).orElse(0L)
                + source.reader().count(partition, from, to, Long.MAX_VALUE);
    }

    private boolean hasReadFurther(String group, Map<TopicPartition, OffsetAndMetadata> translated)
            throws IOException, InterruptedException {
        return target.offsets(group).entrySet().stream()
                .anyMatch(own -> !own.getValue().metadata().equals(METADATA)
                        && own.getValue().offset()
                                > translated
                                        .getOrDefault(own.getKey(), own.getValue())
                                        .offset());
    }
}
