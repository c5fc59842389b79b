package io.lograft.connect.converter;

import io.lograft.proto.v1.SchemaType;

/** Writes Protobuf. */
public final class ProtobufRegistryConverter extends RegistryConverter {
    public ProtobufRegistryConverter() {
        super(SchemaType.SCHEMA_TYPE_PROTOBUF);
    }
}
