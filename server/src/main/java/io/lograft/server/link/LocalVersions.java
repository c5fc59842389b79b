package io.lograft.server.link;

import io.lograft.broker.link.LinkedSubjects;
import io.lograft.proto.metadata.v1.StoredVersion;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.serde.OtherRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntBiFunction;
import java.util.stream.Collectors;

/**
 * Gives a source's versions their numbers in this cluster. A number is taken here if the source has recreated the subject, or if both clusters have
 * registered a version. Records need the ID all the same, so such a version gets the next free number. Pure.
 */
final class LocalVersions {
    private LocalVersions() {}

    /** In the order of their import, and with references to the local numbers. */
    static List<SchemaVersion> of(OtherRegistry source, LinkedSubjects local) {
        Map<String, Map<Integer, Integer>> numbers = new HashMap<>();
        source.versions()
                .all()
                .collect(Collectors.groupingBy(SchemaVersion::getSubject))
                .forEach((subject, versions) -> numbers.put(
                        subject,
                        numbers(versions, local.image().schemas().versions(subject), local.isOfMirror(subject))));
        ToIntBiFunction<String, Integer> here =
                (subject, number) -> numbers.getOrDefault(subject, Map.of()).getOrDefault(number, number);
        return source.inOrder().stream()
                .map(version -> {
                    SchemaVersion.Builder copy =
                            version.toBuilder().setVersion(here.applyAsInt(version.getSubject(), version.getVersion()));
                    copy.getRegisteredBuilder()
                            .getSchemaBuilder()
                            .getReferencesBuilderList()
                            .forEach(reference -> reference.setVersion(
                                    here.applyAsInt(reference.getSubject(), reference.getVersion())));
                    // Its ID is needed, but it must not become the latest version of a local topic.
                    boolean displaces =
                            copy.getVersion() != version.getVersion() && local.isLocal(version.getSubject());
                    return copy.setDeleted(version.getDeleted() || displaces).build();
                })
                .toList();
    }

    /** A version whose ID is here keeps that place, so that links in both directions do not copy each other's copies. */
    private static Map<Integer, Integer> numbers(
            List<SchemaVersion> ascending, Map<Integer, StoredVersion> own, boolean revives) {
        Map<Integer, Integer> numbers = new HashMap<>();
        Map<Integer, StoredVersion> unmatched = new TreeMap<>(own);
        for (SchemaVersion version : ascending) {
            StoredVersion same = own.get(version.getVersion());
            if (same != null && isCopy(same, version, revives)) {
                numbers.put(version.getVersion(), version.getVersion());
                unmatched.remove(version.getVersion());
            }
        }
        int free = 0;
        for (SchemaVersion version : ascending) {
            if (numbers.containsKey(version.getVersion())) {
                continue;
            }
            Optional<StoredVersion> moved = unmatched.values().stream()
                    .filter(stored -> isCopy(stored, version, revives))
                    .findFirst();
            if (moved.isPresent()) {
                unmatched.remove(moved.get().getVersion());
            } else {
                free = Math.max(free + 1, version.getVersion());
                while (own.containsKey(free)) {
                    free++;
                }
            }
            numbers.put(
                    version.getVersion(), moved.map(StoredVersion::getVersion).orElse(free));
        }
        return numbers;
    }

    /** With {@code revives}, a live version is imported again if its copy is deleted. */
    private static boolean isCopy(StoredVersion stored, SchemaVersion version, boolean revives) {
        return stored.getId() == version.getRegistered().getId()
                && !(revives && stored.getDeleted() && !version.getDeleted());
    }
}
