package io.lograft.cli.apply;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.VersionSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A registry's versions, with the soft-deleted ones, as a plan leaves them. */
final class Versions implements VersionSource {
    record VersionKey(String subject, int number) {
        static VersionKey of(SchemaVersion version) {
            return new VersionKey(version.getSubject(), version.getVersion());
        }

        @Override
        public String toString() {
            return "version " + number + " of " + Values.shown(subject);
        }
    }

    private final Map<String, NavigableMap<Integer, SchemaVersion>> subjects = new TreeMap<>();

    Versions(Collection<SchemaVersion> versions) {
        versions.forEach(this::put);
    }

    void put(SchemaVersion version) {
        subjects.computeIfAbsent(version.getSubject(), subject -> new TreeMap<>())
                .put(version.getVersion(), version);
    }

    NavigableMap<Integer, SchemaVersion> of(String subject) {
        return subjects.getOrDefault(subject, Collections.emptyNavigableMap());
    }

    Optional<SchemaVersion> get(VersionKey key) {
        return Optional.ofNullable(of(key.subject()).get(key.number()));
    }

    /** The newest first. */
    Stream<SchemaVersion> live(String subject) {
        return of(subject).descendingMap().values().stream().filter(version -> !version.getDeleted());
    }

    @Override
    public SchemaVersion version(String subject, int number) {
        return (number > 0
                        ? get(new VersionKey(subject, number))
                        : live(subject).findFirst())
                .orElseThrow(() -> new LograftException(
                        ErrorCode.UNKNOWN_SCHEMA_VERSION,
                        "subject " + Values.shown(subject) + " has no version" + (number > 0 ? " " + number : "")
                                + "; add that schema first"));
    }

    static Stream<VersionKey> references(SchemaVersion version) {
        return version.getRegistered().getSchema().getReferencesList().stream()
                .map(reference -> new VersionKey(reference.getSubject(), reference.getVersion()));
    }

    /** Each after its references and its predecessor. */
    List<SchemaVersion> inOrder() {
        List<SchemaVersion> ordered = new ArrayList<>();
        Set<VersionKey> seen = new HashSet<>();
        Deque<SchemaVersion> path = new ArrayDeque<>();
        subjects.values()
                .forEach(versions -> versions.values().forEach(start -> {
                    if (seen.add(VersionKey.of(start))) {
                        path.push(start);
                    }
                    while (!path.isEmpty()) {
                        before(path.element())
                                .filter(earlier -> seen.add(VersionKey.of(earlier)))
                                .findFirst()
                                .ifPresentOrElse(path::push, () -> ordered.add(path.pop()));
                    }
                }));
        return ordered;
    }

    private Stream<SchemaVersion> before(SchemaVersion version) {
        Stream<VersionKey> predecessor = Stream.ofNullable(
                        of(version.getSubject()).lowerKey(version.getVersion()))
                .map(number -> new VersionKey(version.getSubject(), number));
        return Stream.concat(predecessor, references(version)).map(this::get).flatMap(Optional::stream);
    }
}
