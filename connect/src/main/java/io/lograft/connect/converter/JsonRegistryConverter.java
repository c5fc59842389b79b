package io.lograft.connect.converter;

import io.lograft.proto.v1.SchemaType;

/** Writes JSON Schema. */
public final class JsonRegistryConverter extends RegistryConverter {
    public JsonRegistryConverter() {
        super(SchemaType.SCHEMA_TYPE_JSON);
    }
}
