package io.lograft.schema;

import io.lograft.proto.v1.SchemaCompatibility;
import io.lograft.schema.model.Steps;
import java.util.ArrayList;
import java.util.List;

/** What the compatibility levels demand. */
public final class Compatibility {
    private static final String PREFIX = "SCHEMA_COMPATIBILITY_";

    private Compatibility() {}

    /** Such as BACKWARD_TRANSITIVE. */
    public static String name(SchemaCompatibility level) {
        return level.name().replace(PREFIX, "");
    }

    /** Accepts any case, and hyphens. Throws {@code IllegalArgumentException}. */
    public static SchemaCompatibility parse(String name) {
        return SchemaJson.constant(SchemaCompatibility.values(), PREFIX, name);
    }

    /** Why a schema may not follow a version at this level; empty if it may. */
    public static List<String> problems(SchemaCompatibility level, Resolved schema, Resolved old, int version) {
        return problems(level, schema, old, version, Steps.UNINTERRUPTED);
    }

    /** The checkpoint runs often, and may throw to stop the comparison. */
    public static List<String> problems(
            SchemaCompatibility level, Resolved schema, Resolved old, int version, Runnable checkpoint) {
        String name = name(level);
        List<String> problems = new ArrayList<>();
        if (name.startsWith("FULL") || name.startsWith("BACKWARD")) {
            schema.problemsReading(old, checkpoint)
                    .forEach(
                            problem -> problems.add("reading version " + version + " with the new schema, " + problem));
        }
        if (name.startsWith("FULL") || name.startsWith("FORWARD")) {
            old.problemsReading(schema, checkpoint)
                    .forEach(
                            problem -> problems.add("reading the new schema with version " + version + ", " + problem));
        }
        return problems;
    }
}
