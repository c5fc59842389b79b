package io.lograft.sql.schema;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * How a format lays out the columns. Stored as JSON.
 *
 * @param unwrapped whether a value of one column is that column's bare value
 * @param ksqlDb whether it was created with ksqlDB's semantics; ask the methods for what follows from that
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

    /** Whether times are milliseconds and dates are days, instead of ISO 8601. */
    public boolean writesTimesAsNumbers() {
        return ksqlDb;
    }

    /** Whether a JSON value also has the key columns. */
    public boolean repeatsKeyInValue() {
        return !ksqlDb && !unwrapped;
    }

    /** Whether a registered key that is a record is one column, instead of a column per field. */
    public boolean readsKeyAsOneColumn() {
        return ksqlDb;
    }

    /** Whether a row with a NULL in a required field is skipped, instead of its query being refused. */
    public boolean skipsRefusedNulls() {
        return ksqlDb;
    }

    /** Whether the format PROTOBUF keeps a NULL scalar, instead of writing it as zero or empty. */
    public boolean keepsProtobufNulls() {
        return !ksqlDb || optionalFields;
    }

    /** Whether a deletion without a time of its own has that of the deleted row, instead of the time of writing. */
    public boolean deletesAtTimeOfRow() {
        return ksqlDb;
    }

    public Layout asInferred() {
        return new Layout(unwrapped, ksqlDb, true, windowMs, optionalFields, skipsBlanks);
    }

    public Layout windowed(@Nullable Long sizeMs) {
        return new Layout(unwrapped, ksqlDb, inferred, sizeMs, optionalFields, skipsBlanks);
    }
}
