package io.lograft.sql.schema;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.Serializable;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.jspecify.annotations.Nullable;

/**
 * A stream or table on a topic. Stored as JSON, in the catalog and in plans: add only fields that may be absent.
 *
 * @param time null if ROWTIME is the record's timestamp
 * @param statement that declared it; empty for a topic whose columns were inferred
 * @param owner the principal that declared it; null without a login
 */
public record Relation(
        String name,
        Kind kind,
        String topic,
        List<Column> columns,
        Encoding key,
        Encoding value,
        @Nullable EventTime time,
        boolean readOnly,
        String statement,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String owner)
        implements Serializable {
    /** The key columns of a windowed table, beside those of its GROUP BY. */
    public static final List<String> WINDOW_BOUNDS = List.of("WINDOWSTART", "WINDOWEND");

    public enum Kind {
        STREAM,
        /** Each record replaces the row with its key. */
        TABLE,
        /** An undeclared topic, which is read like a stream. */
        TOPIC
    }

    /** The column that gives ROWTIME, and its pattern if it is a string. */
    public record EventTime(String column, @Nullable String pattern) implements Serializable {}

    public boolean table() {
        return kind == Kind.TABLE;
    }

    /** The column's index, ignoring case, or -1. */
    public int indexOf(String column) {
        return IntStream.range(0, columns.size())
                .filter(i -> columns.get(i).name().equalsIgnoreCase(column))
                .findFirst()
                .orElse(-1);
    }

    public Optional<Column> column(String column) {
        return indexOf(column) < 0 ? Optional.empty() : Optional.of(columns.get(indexOf(column)));
    }

    public List<Column> keys() {
        return columns.stream()
                .filter(column -> column.role() == Column.Role.KEY)
                .toList();
    }

    /** The indexes of the columns with one of these roles. */
    public int[] indexes(Column.Role... roles) {
        return IntStream.range(0, columns.size())
                .filter(i -> List.of(roles).contains(columns.get(i).role()))
                .toArray();
    }

    /** Whether its keys end with their window, as those of Kafka Streams do. */
    public boolean windowed() {
        return key.layout().windowMs() != null;
    }

    /** The key columns that the key's format holds. */
    public int[] formattedKey() {
        return IntStream.of(indexes(Column.Role.KEY))
                .filter(i -> !windowed() || !isWindowBound(columns.get(i).name()))
                .toArray();
    }

    public static boolean isWindowBound(String column) {
        return WINDOW_BOUNDS.contains(column.toUpperCase(Locale.ROOT));
    }

    /** The key columns' indexes in the order of a local copy: a window's bounds last, so that a key's windows are adjacent. */
    public int[] lookupOrder() {
        return IntStream.of(indexes(Column.Role.KEY))
                .boxed()
                .sorted(Comparator.comparing(
                        i -> WINDOW_BOUNDS.indexOf(columns.get(i).name().toUpperCase(Locale.ROOT))))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /** Those that no column hides. */
    public List<Pseudocolumn> pseudocolumns() {
        return Stream.of(Pseudocolumn.values())
                .filter(pseudocolumn -> indexOf(pseudocolumn.name()) < 0)
                .toList();
    }

    public RowType rowType() {
        return rowType(indexes(Column.Role.values()));
    }

    public RowType rowType(int[] indexes) {
        return RowType.of(
                IntStream.of(indexes)
                        .mapToObj(i -> columns.get(i).logicalType())
                        .toArray(LogicalType[]::new),
                IntStream.of(indexes).mapToObj(i -> columns.get(i).name()).toArray(String[]::new));
    }
}
