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
 * @param optionalFields whether a Protobuf message that is made from the columns keeps NULL, although its format would not
 * @param skipsBlanks whether blanks after a delimiter belong to it, also before a string, as in the declarations of 0.2.0
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Layout(
        boolean unwrapped,
        boolean ksqlDb,
        boolean inferred,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long windowMs,
        boolean optionalFields,
        boolean skipsBlanks)
        implements Serializable {
    public static final Layout PLAIN = new Layout(false, false, false, null);

    public Layout(boolean unwrapped, boolean ksqlDb, boolean inferred, @Nullable Long windowMs) {
        this(unwrapped, ksqlDb, inferred, windowMs, false, false);
    }

    public Layout asInferred() {
        return new Layout(unwrapped, ksqlDb, true, windowMs, optionalFields, skipsBlanks);
    }

    public Layout windowed(@Nullable Long sizeMs) {
        return new Layout(unwrapped, ksqlDb, inferred, sizeMs, optionalFields, skipsBlanks);
    }
}
