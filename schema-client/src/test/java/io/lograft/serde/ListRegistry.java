package io.lograft.serde;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** A registry without references, which numbers its schemas from 1 and lists its requests. */
final class ListRegistry implements SchemaRegistry {
    final List<String> requests = new ArrayList<>();
    ErrorCode failure = ErrorCode.NONE;
    private final List<Schema> schemas = new ArrayList<>();

    private void receive(String request, boolean known) {
        requests.add(request);
        if (failure != ErrorCode.NONE || !known) {
            throw new LograftException(known ? failure : ErrorCode.UNKNOWN_SCHEMA, "refused: " + request);
        }
    }

    @Override
    public int register(String subject, Schema schema) {
        receive("register " + subject, true);
        if (!schemas.contains(schema)) {
            schemas.add(schema);
        }
        return schemas.indexOf(schema) + 1;
    }

    @Override
    public SchemaVersion lookup(String subject, Schema schema) {
        receive("lookup " + subject, schemas.contains(schema));
        return SchemaVersion.newBuilder()
                .setRegistered(RegisteredSchema.newBuilder().setId(schemas.indexOf(schema) + 1))
                .build();
    }

    @Override
    public RegisteredSchema byId(int id) {
        receive("get " + id, id > 0 && id <= schemas.size());
        return RegisteredSchema.newBuilder()
                .setId(id)
                .setSchema(schemas.get(id - 1))
                .build();
    }

    @Override
    public RegisteredSchema byGuid(UUID guid) {
        return byId((int) guid.getLeastSignificantBits());
    }

    @Override
    public SchemaVersion version(String subject, int version) {
        throw new AssertionError("no schema has references");
    }
}
