package io.lograft.schema;

import io.lograft.proto.v1.SchemaVersion;

/** Where references are resolved. May block, and throws {@link LograftException}. */
public interface VersionSource {
    /** The version -1 is the latest. A number also finds a soft-deleted version. */
    SchemaVersion version(String subject, int version);
}
