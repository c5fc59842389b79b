package io.lograft.sql.schema;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * How a key or a value is encoded. Stored as JSON.
 *
 * @param delimiter for {@link Format#DELIMITED}
 * @param avroSchema the writer's schema; without it, the schema follows from the columns
 */
public record Encoding(
        Format format, char delimiter, @Nullable String avroSchema) implements Serializable {
    public enum Format {
        JSON,
        DELIMITED,
        KAFKA,
        AVRO,
        DEBEZIUM_JSON
    }

    public static Encoding of(Format format) {
        return new Encoding(format, ',', null);
    }
}
