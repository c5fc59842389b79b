package io.lograft.sql.schema;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.Serializable;
import org.apache.flink.table.types.logical.LogicalType;
import org.jspecify.annotations.Nullable;

/**
 * A column of a relation. Stored as JSON.
 *
 * @param type in Flink's syntax
 * @param header the header's name, for {@link Role#HEADER}
 * @param usual the type of most sampled values, if others widened the column or a part of it to STRING
 */
public record Column(
        String name,
        String type,
        Role role,
        @Nullable String header,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String usual)
        implements Serializable {
    /** The part of a record that holds the column. */
    public enum Role {
        KEY,
        VALUE,
        HEADER,
        HEADERS
    }

    public Column(String name, String type, Role role, @Nullable String header) {
        this(name, type, role, header, null);
    }

    public static Column of(String name, LogicalType type, Role role) {
        return new Column(name, type.asSerializableString(), role, null);
    }

    public LogicalType logicalType() {
        return Types.parse(type);
    }
}
