package io.lograft.schema;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.proto.v1.SchemaVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** A registry in memory that checks nothing, and counts the schemas that are read by ID. */
final class TestRegistry implements SchemaSource {
    private final List<SchemaVersion> versions = new ArrayList<>();
    private int reads;

    /** Each reference is NAME=SUBJECT, and means version 1, or NAME=SUBJECT=VERSION. */
    static Schema schema(SchemaType type, String text, String... references) {
        Schema.Builder schema = Schema.newBuilder().setType(type).setText(TestSchemas.quoted(text));
        for (String reference : references) {
            String[] parts = reference.split("=", -1);
            schema.addReferencesBuilder()
                    .setName(parts[0])
                    .setSubject(parts[1])
                    .setVersion(parts.length > 2 ? Integer.parseInt(parts[2]) : 1);
        }
        return schema.build();
    }

    Resolved add(String subject, Schema schema) {
        Resolved resolved = Resolved.of(schema, this);
        versions.add(SchemaVersion.newBuilder()
                .setSubject(subject)
                .setVersion(1
                        + (int) versions.stream()
                                .filter(version -> version.getSubject().equals(subject))
                                .count())
                .setRegistered(
                        RegisteredSchema.newBuilder().setId(versions.size() + 1).setSchema(schema))
                .build());
        return resolved;
    }

    void softDelete(int id) {
        versions.set(id - 1, versions.get(id - 1).toBuilder().setDeleted(true).build());
    }

    int reads() {
        return reads;
    }

    @Override
    public SchemaVersion version(String subject, int number) {
        return versions.stream()
                .filter(version -> version.getSubject().equals(subject)
                        && (number < 0 ? !version.getDeleted() : version.getVersion() == number))
                .reduce((older, newer) -> newer)
                .orElseThrow(() -> new LograftException(ErrorCode.UNKNOWN_SCHEMA_VERSION, "no such version"));
    }

    @Override
    public RegisteredSchema byId(int id) {
        reads++;
        return versions.get(id - 1).getRegistered();
    }

    @Override
    public RegisteredSchema byGuid(UUID guid) {
        throw new LograftException(ErrorCode.UNKNOWN_SCHEMA, "no schema has a GUID");
    }
}
