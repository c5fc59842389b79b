package io.lograft.features.registry.calls;

import io.lograft.base.Clock;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.metadata.v1.StoredVersion;
import io.lograft.proto.v1.SchemaCompatibility;
import io.lograft.schema.Compatibility;
import io.lograft.schema.ParsedSchemas;
import io.lograft.schema.Resolved;
import java.util.ArrayList;
import java.util.List;

/** Compares a new schema with versions, in the directions that a level demands. */
record CompatibilityCheck(SchemaCompatibility level, ParsedSchemas parsed, Clock clock, Runnable checkpoint) {
    private static final long LIMIT_MS = 10_000;

    /** Those with the first version that has any. */
    List<String> problems(Resolved schema, List<StoredVersion> versions) {
        long deadlineMs = clock.monotonicMs() + LIMIT_MS;
        List<String> problems = new ArrayList<>();
        for (int i = 0; i < versions.size() && problems.isEmpty(); i++) {
            int compared = i;
            Runnable inTime = () -> {
                if (clock.monotonicMs() > deadlineMs) {
                    throw new LograftException(
                            ErrorCode.SCHEMA_CHANGE_REFUSED,
                            "only " + compared + " of " + versions.size() + " versions could be compared in " + LIMIT_MS
                                    + " ms; delete old versions, or use a level that is not transitive");
                }
                checkpoint.run();
            };
            inTime.run();
            StoredVersion old = versions.get(i);
            problems.addAll(Compatibility.problems(level, schema, parsed.byId(old.getId()), old.getVersion(), inTime));
        }
        return problems;
    }
}
