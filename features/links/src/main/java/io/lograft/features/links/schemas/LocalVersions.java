package io.lograft.features.links.schemas;

import io.lograft.features.links.copy.LinkedSubjects;
import io.lograft.proto.metadata.v1.StoredVersion;
import io.lograft.proto.v1.SchemaVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Gives a source's versions their numbers in this cluster. A number is taken here if the source has recreated the subject, or if both clusters have
 * registered a version. Records need the ID all the same, so such a version gets the next free number. Pure.
 */
final class LocalVersions {
    private LocalVersions() {}

    /** By their numbers at the source. A version whose ID is here keeps that place, so that links in both directions do not copy each other's copies. */
    static Map<Integer, Integer> numbers(SourceSubject subject, LinkedSubjects local) {
        Map<Integer, StoredVersion> own = local.image().schemas().versions(subject.name());
        List<SchemaVersion> ascending = subject.fresh();
        Map<Integer, Integer> numbers = new HashMap<>();
        Map<Integer, StoredVersion> unmatched = new TreeMap<>(own);
        subject.copied().forEach((number, copy) -> {
            numbers.put(number, copy.getVersion());
            unmatched.remove(copy.getVersion());
        });
        for (SchemaVersion version : ascending) {
            StoredVersion same = unmatched.get(version.getVersion());
            if (same != null && isCopy(same, version, local)) {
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
                    .filter(stored -> isCopy(stored, version, local))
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

    /** A live version of a mirror topic is imported again if its copy is deleted. */
    private static boolean isCopy(StoredVersion stored, SchemaVersion version, LinkedSubjects local) {
        return stored.getId() == version.getRegistered().getId()
                && (!stored.getDeleted()
                        || version.getDeleted()
                        || !local.isOfMirror(stored.getSubject())
                        || revivesInPlace(stored, version.getVersion(), local));
    }

    /** Whether a deleted copy is live again once the source has its version again, as after a restore there. */
    static boolean revivesInPlace(StoredVersion copy, int sourceVersion, LinkedSubjects local) {
        return copy.getLink() != 0
                && copy.getLink() == local.mark()
                && copy.getSourceVersion() == sourceVersion
                && local.isFollowed(copy.getSubject());
    }
}
