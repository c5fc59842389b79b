package io.lograft.sql.format;

import io.lograft.base.text.Values;
import io.lograft.sql.schema.Relation;
import java.time.DateTimeException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.TimestampData;
import org.jspecify.annotations.Nullable;

/** Takes a row's time from its relation's timestamp column. */
public final class RecordTime {
    private static final long SKEW_MAX_MS = 3_600_000;

    private final String column;
    private final RowData.FieldGetter getter;
    private final @Nullable DateTimeFormatter pattern;

    private RecordTime(Relation relation, Relation.EventTime time) {
        int index = relation.indexOf(time.column());
        column = time.column();
        getter = RowData.createFieldGetter(relation.columns().get(index).logicalType(), index);
        pattern = time.pattern() == null ? null : TimeParser.formatter(time.pattern());
    }

    /** Whether a time is too far ahead of the clock to be right. */
    public static boolean isFarAhead(long timeMs, long nowMs) {
        return timeMs > nowMs + SKEW_MAX_MS;
    }

    /** Null if the relation has no such column. */
    public static @Nullable RecordTime of(Relation relation) {
        Relation.EventTime time = relation.time();
        return time == null ? null : new RecordTime(relation, time);
    }

    /** Throws {@code BadRecord} if the row has no valid time. */
    public long millis(RowData row) {
        Object value = getter.getFieldOrNull(row);
        if (value == null) {
            throw new BadRecord("the timestamp column " + column + " is NULL");
        }
        long timeMs;
        try {
            if (value instanceof Long number) {
                timeMs = number;
            } else if (value instanceof TimestampData timestamp) {
                timeMs = timestamp.getMillisecond();
            } else {
                timeMs = pattern == null
                        ? TimeParser.iso(value.toString())
                        : TimeParser.parse(pattern, value.toString(), ZoneOffset.UTC);
            }
        } catch (DateTimeException | ArithmeticException malformed) {
            throw invalidTime(
                    value, pattern == null ? "is not a valid time in ISO 8601" : "does not match timestamp_format");
        }
        if (timeMs < 0 || timeMs > TimeParser.MILLIS_MAX) {
            throw invalidTime(value, "is not within the years 1970 to 9999 as milliseconds");
        }
        return timeMs;
    }

    private BadRecord invalidTime(Object value, String problem) {
        return new BadRecord(
                "the timestamp column " + column + " is " + Values.shown(String.valueOf(value)) + ", which " + problem);
    }
}
