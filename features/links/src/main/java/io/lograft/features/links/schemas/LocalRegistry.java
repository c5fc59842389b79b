package io.lograft.features.links.schemas;

import io.lograft.base.LograftException;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.RegisterSchemaRequest;

/** This cluster's registry, as a link changes it. Its methods block, and throw {@link LograftException}. */
interface LocalRegistry {
    void register(RegisterSchemaRequest request);

    void delete(DeleteSchemaVersionsRequest request);

    void alter(AlterSchemaSettingsRequest request);
}
