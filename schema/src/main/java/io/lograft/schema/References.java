package io.lograft.schema;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaReference;
import io.lograft.proto.v1.SchemaType;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.Reading;
import io.lograft.schema.model.Source;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * All that a schema references, also indirectly. Of two references with one name and one subject, the first counts: the
 * schema's own, and then the others depth first. In the former reading that also holds if their subjects differ.
 */
final class References {
    private static final int PARTS_MAX = 500;
    private static final int BYTES_MAX = 2 * Limits.SCHEMA_BYTES_MAX;

    private final VersionSource versions;
    private final Reading reading;
    private final SchemaType type;
    private final Map<Object, SchemaVersion> found = new HashMap<>();
    private final Map<Object, Source> visited = new HashMap<>();
    private final Map<String, Source> shared = new LinkedHashMap<>();
    private final List<Source> inOrder = new ArrayList<>();
    private final List<SchemaReference> direct = new ArrayList<>();
    private final List<Integer> ids = new ArrayList<>();
    private final Source root;
    private int bytes;

    References(Schema schema, VersionSource versions, Reading reading) {
        this.versions = versions;
        this.reading = reading;
        this.type = Resolved.typeOf(schema);
        this.bytes = schema.getSerializedSize();
        Set<String> names = new HashSet<>();
        for (SchemaReference reference : schema.getReferencesList()) {
            if (!names.add(reference.getName())) {
                throw Limits.invalid(
                        "two references have the name " + Values.shown(reference.getName()) + "; remove one");
            }
            SchemaVersion version = find(reference);
            direct.add(SchemaReference.newBuilder()
                    .setName(reference.getName())
                    .setSubject(reference.getSubject())
                    .setVersion(version.getVersion())
                    .build());
            ids.add(version.getRegistered().getId());
        }
        Map<String, Source> own = scope();
        this.root = new Source(schema.getText(), own);
        visit(schema, own);
    }

    Source root() {
        return root;
    }

    /** With version numbers instead of -1. */
    List<SchemaReference> direct() {
        return direct;
    }

    /** Of the direct references. */
    List<Integer> ids() {
        return ids;
    }

    /** Each after those that it references. */
    List<Source> inOrder() {
        return inOrder;
    }

    /** All parts by their names, each after those that it references. */
    Map<String, Source> byName() {
        return shared;
    }

    /** Whether one name stands for two subjects. */
    boolean reusesName() {
        return shared.size() < inOrder.size();
    }

    private Map<String, Source> scope() {
        return reading == Reading.FORMER ? shared : new LinkedHashMap<>();
    }

    private Object key(SchemaReference reference) {
        return reading == Reading.FORMER ? reference.getName() : List.of(reference.getName(), reference.getSubject());
    }

    private void visit(Schema schema, Map<String, Source> scope) {
        for (SchemaReference reference : schema.getReferencesList()) {
            SchemaVersion version = find(reference);
            Object key = key(reference);
            Source source = visited.get(key);
            if (source == null) {
                Map<String, Source> inner = scope();
                source = new Source(version.getRegistered().getSchema().getText(), inner);
                visited.put(key, source);
                visit(version.getRegistered().getSchema(), inner);
                inOrder.add(source);
                shared.put(reference.getName(), source);
            }
            if (reading == Reading.CURRENT) {
                scope.put(reference.getName(), source);
            }
        }
    }

    private SchemaVersion find(SchemaReference reference) {
        SchemaVersion version = found.get(key(reference));
        if (version != null) {
            return version;
        }
        try {
            version = versions.version(reference.getSubject(), reference.getVersion());
        } catch (LograftException failure) {
            boolean missing =
                    failure.code() == ErrorCode.UNKNOWN_SUBJECT || failure.code() == ErrorCode.UNKNOWN_SCHEMA_VERSION;
            throw missing
                    ? Limits.invalid("the reference " + Values.shown(reference.getName()) + " is invalid: "
                            + failure.getMessage())
                    : failure;
        }
        Schema schema = version.getRegistered().getSchema();
        if (Resolved.typeOf(schema) != type) {
            throw Limits.invalid(
                    "the reference " + Values.shown(reference.getName()) + " is a schema in another language");
        }
        found.put(key(reference), version);
        bytes += schema.getSerializedSize();
        if (found.size() > PARTS_MAX || bytes > BYTES_MAX) {
            throw Limits.invalid("the schema and what it references have more than " + PARTS_MAX + " parts or "
                    + BYTES_MAX + " bytes; reference fewer schemas");
        }
        return version;
    }
}
