package io.lograft.serde;

import io.lograft.base.LograftException;
import io.lograft.client.SchemaAdmin;
import io.lograft.proto.v1.GetSchemaRequest;
import io.lograft.proto.v1.GetSchemaVersionRequest;
import io.lograft.proto.v1.ListSchemaVersionsRequest;
import io.lograft.proto.v1.LookupSchemaRequest;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaVersion;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The cluster's own registry. */
record ClusterRegistry(SchemaAdmin admin) implements SchemaRegistry {
    @Override
    public int register(String subject, Schema schema) {
        return register(subject, schema, 0);
    }

    @Override
    public int register(String subject, Schema schema, int version) {
        return await(admin.register(RegisterSchemaRequest.newBuilder()
                        .setSubject(subject)
                        .setSchema(schema)
                        .setVersion(version)
                        .build()))
                .getVersion()
                .getRegistered()
                .getId();
    }

    @Override
    public SchemaVersion lookup(String subject, Schema schema) {
        return await(admin.lookup(LookupSchemaRequest.newBuilder()
                        .setSubject(subject)
                        .setSchema(schema)
                        .build()))
                .getVersion();
    }

    @Override
    public RegisteredSchema byId(int id) {
        return await(admin.get(GetSchemaRequest.newBuilder().setId(id).build())).getRegistered();
    }

    @Override
    public RegisteredSchema byGuid(UUID guid) {
        return await(admin.get(
                        GetSchemaRequest.newBuilder().setGuid(guid.toString()).build()))
                .getRegistered();
    }

    @Override
    public SchemaVersion version(String subject, int version) {
        return await(admin.getVersion(GetSchemaVersionRequest.newBuilder()
                        .setSubject(subject)
                        .setVersion(version)
                        .setIncludeDeleted(version > 0)
                        .build()))
                .getVersion();
    }

    @Override
    public List<Integer> versionNumbers(String subject) {
        return OtherRegistry.ifPresent(() -> await(admin.list(ListSchemaVersionsRequest.newBuilder()
                        .setSubject(subject)
                        .setIncludeDeleted(true)
                        .build())))
                .orElse(List.of())
                .stream()
                .map(SchemaVersion::getVersion)
                .toList();
    }

    private static <T> T await(CompletableFuture<T> call) {
        try {
            return call.join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof LograftException refused ? refused : failure;
        }
    }
}
