package io.lograft.serde;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.VersionSource;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Versions in memory, against which a command checks everything before it changes anything. */
public final class KnownVersions implements VersionSource {
    private final Map<String, NavigableMap<Integer, SchemaVersion>> subjects = new TreeMap<>();

    public void add(SchemaVersion version) {
        subjects.computeIfAbsent(version.getSubject(), subject -> new TreeMap<>())
                .put(version.getVersion(), version);
    }

    /** By subject and number, with the soft-deleted ones. */
    public Stream<SchemaVersion> all() {
        return subjects.values().stream().flatMap(versions -> versions.values().stream());
    }

    /** With the soft-deleted ones. */
    public Stream<SchemaVersion> newestFirst(String subject) {
        return subjects.getOrDefault(subject, Collections.emptyNavigableMap()).descendingMap().values().stream();
    }

    @Override
    public SchemaVersion version(String subject, int version) {
        return newestFirst(subject)
                .filter(each -> version > 0 ? each.getVersion() == version : !each.getDeleted())
                .findFirst()
                .orElseThrow(() -> new LograftException(
                        ErrorCode.UNKNOWN_SCHEMA_VERSION,
                        "subject " + Values.shown(subject) + " has no version" + (version > 0 ? " " + version : "")
                                + "; add that schema first"));
    }
}
