package io.lograft.sql.schema;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lograft.proto.v1.SchemaType;
import java.io.Serializable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a key or a value is encoded. Stored as JSON.
 *
 * @param delimiter for {@link Format#DELIMITED}
 * @param avroSchema the writer's schema for {@link Format#AVRO}; without it, the schema follows from the columns
 * @param schemaId the registered schema with which rows are written; without it, one is made from the columns
 * @param schemaName the name of that schema's Protobuf message, or of the record in a schema that is made
 * @param options null for the plain layout
 */
public record Encoding(
        Format format,
        char delimiter,
        @Nullable String avroSchema,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer schemaId,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String schemaName,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Layout options)
        implements Serializable {
    public enum Format {
        JSON,
        DELIMITED,
        KAFKA,
        /** Without a registry. */
        AVRO,
        DEBEZIUM_JSON,
        AVRO_SR,
        PROTOBUF,
        JSON_SR,
        DEBEZIUM_AVRO,
        PROTOBUF_NOSR,
        /** For a key that is neither read nor written. */
        NONE;

        /** Whether each record names a schema of the registry. */
        public boolean usesRegistry() {
            return this == AVRO_SR || this == PROTOBUF || this == JSON_SR || this == DEBEZIUM_AVRO;
        }

        public boolean isDebezium() {
            return this == DEBEZIUM_JSON || this == DEBEZIUM_AVRO;
        }

        public SchemaType language() {
            return switch (this) {
                case PROTOBUF -> SchemaType.SCHEMA_TYPE_PROTOBUF;
                case JSON_SR -> SchemaType.SCHEMA_TYPE_JSON;
                default -> SchemaType.SCHEMA_TYPE_AVRO;
            };
        }

        public static Format of(SchemaType language) {
            return Stream.of(PROTOBUF, JSON_SR)
                    .filter(format -> format.language() == language)
                    .findFirst()
                    .orElse(AVRO_SR);
        }
    }

    public static Encoding of(Format format) {
        return new Encoding(format, ',', null, null, null, null);
    }

    public Layout layout() {
        return options == null ? Layout.PLAIN : options;
    }

    public Encoding with(Layout layout) {
        return new Encoding(
                format, delimiter, avroSchema, schemaId, schemaName, layout.equals(Layout.PLAIN) ? null : layout);
    }

    /** False if its registered schema may refuse a value of a column's type. */
    public boolean takesEveryValue() {
        return !(format.usesRegistry() || format == Format.PROTOBUF_NOSR)
                || (format == Format.AVRO_SR && schemaId == null);
    }

    public Encoding registered(Format other, @Nullable Integer id) {
        return new Encoding(other, delimiter, null, id, schemaName, options);
    }
}
