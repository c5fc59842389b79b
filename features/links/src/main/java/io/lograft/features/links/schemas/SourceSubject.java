package io.lograft.features.links.schemas;

import io.lograft.features.links.copy.LinkedSubjects;
import io.lograft.proto.metadata.v1.StoredVersion;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaVersion;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A subject at the source, read without the versions that this cluster is known to have.
 *
 * @param live the numbers that are not soft-deleted there
 * @param copied the local copies, by their numbers there
 * @param fresh the other versions, ascending
 */
record SourceSubject(
        String name,
        Set<Integer> live,
        NavigableMap<Integer, StoredVersion> copied,
        List<SchemaVersion> fresh,
        SchemaSettings settings) {

    /** A recreated subject has the same numbers with other IDs. So {@code every} copy is compared, or the highest and one that {@code turn} chooses. */
    static SourceSubject read(SourceRegistry source, LinkedSubjects local, String name, int turn, boolean every) {
        // In this order, a version that is added in between is not taken for a deleted one.
        Set<Integer> all = new TreeSet<>(source.numbers(name, true));
        Set<Integer> live = new TreeSet<>(source.numbers(name, false));
        NavigableMap<Integer, StoredVersion> copied = copies(local, name);
        copied.keySet().retainAll(all);
        if (copied.entrySet().stream()
                .anyMatch(copy -> !copy.getValue().getDeleted() && !live.contains(copy.getKey()))) {
            // A list from a node that lags looks like a soft deletion.
            live.addAll(source.numbers(name, false));
        }
        copied.entrySet()
                .removeIf(copy -> copy.getValue().getDeleted()
                        && live.contains(copy.getKey())
                        && (local.isOfMirror(name)
                                || LocalVersions.revivesInPlace(copy.getValue(), copy.getKey(), local)));
        if (!copied.isEmpty()
                && (every
                                ? copied.entrySet().stream()
                                : Stream.of(
                                        copied.lastEntry(),
                                        List.copyOf(copied.entrySet()).get(turn % copied.size())))
                        .distinct()
                        .anyMatch(copy -> source.version(name, copy.getKey())
                                        .getRegistered()
                                        .getId()
                                != copy.getValue().getId())) {
            copied.clear();
        }
        List<SchemaVersion> fresh = all.stream()
                .filter(number -> !copied.containsKey(number))
                .map(number -> source.version(name, number).toBuilder()
                        .setDeleted(!live.contains(number))
                        .build())
                .toList();
        return new SourceSubject(name, live, copied, fresh, source.settings(name));
    }

    /** The local versions by their numbers at the source. One that the link cannot mark is assumed to have its own number there. */
    static NavigableMap<Integer, StoredVersion> copies(LinkedSubjects local, String name) {
        long mark = local.mark();
        NavigableMap<Integer, StoredVersion> copies = new TreeMap<>();
        for (StoredVersion version : local.image().schemas().versions(name).values()) {
            if (mark != 0 && version.getLink() == mark) {
                copies.merge(
                        version.getSourceVersion(),
                        version,
                        (older, newer) -> newer.getDeleted() && !older.getDeleted() ? older : newer);
            } else if (mark == 0 || version.getLink() != 0) {
                copies.putIfAbsent(version.getVersion(), version);
            }
        }
        return copies;
    }

    boolean exists() {
        return !copied.isEmpty() || !fresh.isEmpty();
    }
}
