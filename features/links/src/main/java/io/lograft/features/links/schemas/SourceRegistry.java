package io.lograft.features.links.schemas;

import io.lograft.base.LograftException;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaVersion;
import java.util.List;
import java.util.Set;

/** The registry that a link reads. Its methods block, and throw {@link LograftException}. Thread-safe. */
interface SourceRegistry {
    /** With the soft-deleted ones. */
    Set<String> subjects();

    /** A page of each subject's highest version, without the schemas. Empty if the registry cannot list them. Not every registry marks the soft-deleted ones. */
    List<SchemaVersion> highest(int offset, int limit);

    /** Empty for an unknown subject. */
    Set<Integer> numbers(String subject, boolean withDeleted);

    /** Also a soft-deleted one, without saying so. */
    SchemaVersion version(String subject, int number);

    /** The subject's own, or the registry's for the empty name. */
    SchemaSettings settings(String subject);
}
