package io.lograft.schema;

import io.lograft.proto.v1.RegisteredSchema;
import java.util.UUID;

/** Where registered schemas are found. Methods may block, and throw {@link LograftException}. */
public interface SchemaSource extends VersionSource {
    RegisteredSchema byId(int id);

    RegisteredSchema byGuid(UUID guid);
}
