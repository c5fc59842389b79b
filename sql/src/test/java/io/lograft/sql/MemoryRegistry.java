package io.lograft.sql;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.serde.SchemaRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

/** A registry without compatibility rules. */
public final class MemoryRegistry implements SchemaRegistry {
    private final List<SchemaVersion> versions = new ArrayList<>();
    public boolean down;

    @Override
    public int register(String subject, Schema schema) {
        versions.add(SchemaVersion.newBuilder()
                .setSubject(subject)
                .setVersion(1
                        + (int) versions.stream()
                                .filter(version -> version.getSubject().equals(subject))
                                .count())
                .setRegistered(
                        RegisteredSchema.newBuilder().setId(versions.size() + 1).setSchema(schema))
                .build());
        return versions.size();
    }

    private SchemaVersion last(Predicate<SchemaVersion> wanted, ErrorCode absent) {
        if (down) {
            throw new LograftException(ErrorCode.UNREACHABLE, "down");
        }
        return versions.stream()
                .filter(wanted)
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> new LograftException(absent, "absent"));
    }

    @Override
    public SchemaVersion lookup(String subject, Schema schema) {
        return last(
                version -> version.getSubject().equals(subject)
                        && version.getRegistered().getSchema().equals(schema),
                ErrorCode.UNKNOWN_SCHEMA);
    }

    @Override
    public RegisteredSchema byId(int id) {
        return last(version -> version.getRegistered().getId() == id, ErrorCode.UNKNOWN_SCHEMA)
                .getRegistered();
    }

    @Override
    public RegisteredSchema byGuid(UUID guid) {
        return byId((int) guid.getLeastSignificantBits());
    }

    @Override
    public SchemaVersion version(String subject, int number) {
        return last(
                version -> version.getSubject().equals(subject) && (number < 0 || version.getVersion() == number),
                ErrorCode.UNKNOWN_SUBJECT);
    }
}
