package io.lograft.sql;

import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Relation;
import java.util.stream.Stream;

/** Relations for tests. */
public final class Fixtures {
    private Fixtures() {}

    /** Each column is {@code name type}, with a leading * for a key. */
    public static Relation relation(String name, Relation.Kind kind, Encoding value, String... columns) {
        return new Relation(
                name,
                kind,
                name,
                Stream.of(columns)
                        .map(column -> new Column(
                                column.split(" ", 2)[0].replace("*", ""),
                                column.split(" ", 2)[1],
                                column.startsWith("*") ? Column.Role.KEY : Column.Role.VALUE,
                                null))
                        .toList(),
                Encoding.of(Encoding.Format.JSON),
                value,
                null,
                false,
                "",
                null);
    }

    public static Relation json(String name, Relation.Kind kind, String... columns) {
        return relation(name, kind, Encoding.of(Encoding.Format.JSON), columns);
    }
}
