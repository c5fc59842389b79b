package io.lograft.sql.schema;

import java.io.Serializable;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.utils.LogicalTypeParser;
import org.jspecify.annotations.Nullable;

/**
 * A column of a relation. Stored as JSON.
 *
 * @param type in Flink's syntax
 * @param header the header's name, for {@link Role#HEADER}
 */
public record Column(
        String name, String type, Role role, @Nullable String header) implements Serializable {
    /** The part of a record that holds the column. */
    public enum Role {
        KEY,
        VALUE,
        HEADER,
        HEADERS
    }

    public static Column of(String name, LogicalType type, Role role) {
        return new Column(name, type.asSerializableString(), role, null);
    }

    public LogicalType logicalType() {
        return LogicalTypeParser.parse(type, Column.class.getClassLoader());
    }
}
