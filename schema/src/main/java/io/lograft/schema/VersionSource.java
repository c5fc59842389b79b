package io.lograft.schema;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.v1.SchemaVersion;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Where references are resolved. May block, and throws {@link LograftException}. */
public interface VersionSource {
    /** The version -1 is the latest. A number also finds a soft-deleted version. */
    SchemaVersion version(String subject, int version);

    /** Empty if the subject or the version is unknown. */
    default Optional<SchemaVersion> find(String subject, int version) {
        try {
            return Optional.of(version(subject, version));
        } catch (LograftException failure) {
            if (failure.code() != ErrorCode.UNKNOWN_SUBJECT && failure.code() != ErrorCode.UNKNOWN_SCHEMA_VERSION) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /**
     * Ascending, with those of soft-deleted versions. This default may name versions that do not exist, and stops at the first gap after the
     * latest version.
     */
    default List<Integer> versionNumbers(String subject) {
        int highest = find(subject, -1).map(SchemaVersion::getVersion).orElse(0);
        while (find(subject, highest + 1).map(SchemaVersion::getVersion).orElse(0) > highest) {
            highest++;
        }
        return IntStream.rangeClosed(1, highest).boxed().toList();
    }
}
