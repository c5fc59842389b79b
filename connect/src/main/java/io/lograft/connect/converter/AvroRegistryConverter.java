package io.lograft.connect.converter;

import io.lograft.proto.v1.SchemaType;

/** Writes Avro. */
public final class AvroRegistryConverter extends RegistryConverter {
    public AvroRegistryConverter() {
        super(SchemaType.SCHEMA_TYPE_AVRO);
    }
}
