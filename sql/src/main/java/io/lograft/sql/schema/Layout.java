package io.lograft.sql.schema;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * How a format lays out the columns. Stored as JSON.
 *
 * @param unwrapped whether a value of one column is that column's bare value
 * @param ksqlDb whether it is written as ksqlDB writes it: times as numbers, and no key columns in a value
 * @param inferred whether the columns were inferred from a sample of the records
 * @param windowMs for a key that ends with its window, as in Kafka Streams: the window's size, or 0 for a session
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Layout(
        boolean unwrapped,
        boolean ksqlDb,
        boolean inferred,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long windowMs)
        implements Serializable {
    public static final Layout PLAIN = new Layout(false, false, false, null);

    public Layout asInferred() {
        return new Layout(unwrapped, ksqlDb, true, windowMs);
    }

    public Layout windowed(@Nullable Long sizeMs) {
        return new Layout(unwrapped, ksqlDb, inferred, sizeMs);
    }
}
