package io.lograft.sql.statement;

import static io.lograft.sql.statement.Statements.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.sql.grammar.DialectParser.CreateContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Column.Role;
import io.lograft.sql.schema.Relation.Kind;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeclaredColumnsTest {
    private static List<Column> declare(Kind kind, String columns) {
        return DeclaredColumns.of(
                Statements.parse(CreateContext.class, "CREATE " + kind + " s (" + columns + ") WITH (partitions = 1)"),
                kind == Kind.TABLE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        STREAM | k INT KEY, v INT                                     | [KEY, VALUE]
        TABLE  | v INT, k INT PRIMARY KEY                             | [VALUE, KEY]
        TABLE  | a INT, v INT, b INT, PRIMARY KEY (A, b) NOT ENFORCED | [KEY, VALUE, KEY]
        STREAM | h ARRAY<STRUCT<key STRING, value BYTES>> HEADERS     | [HEADERS]
        """)
    void aColumnIsInThePartOfTheRecordThatItNames(Kind kind, String columns, String roles) {
        assertEquals(
                roles,
                declare(kind, columns).stream().map(Column::role).toList().toString());
    }

    @Test
    void aHeaderColumnKeepsTheCaseOfItsHeader() {
        Column column = declare(Kind.STREAM, "trace BYTES HEADER('Trace-Id')").get(0);
        assertEquals(Role.HEADER, column.role());
        assertEquals("Trace-Id", column.header());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        varchar                                 | STRING
        INTEGER                                 | INT
        DOUBLE PRECISION                        | DOUBLE
        DECIMAL(10, 2)                          | DECIMAL(10, 2)
        MAP<VARCHAR, ARRAY<TIMESTAMP>>          | MAP<STRING, ARRAY<TIMESTAMP>>
        STRUCT<`DECIMAL` BYTES, `a b` TIME>     | STRUCT<DECIMAL BYTES, a b TIME>
        """)
    void typesHaveKsqlsNames(String typed, String shown) {
        assertEquals(
                shown, Types.shown(declare(Kind.STREAM, "v " + typed).get(0).logicalType()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        STREAM | v INT, V STRING                                | V STRING    | two columns are named
        STREAM | k INT PRIMARY KEY                              | k INT       | declared with KEY
        STREAM | k INT, PRIMARY KEY (k)                         | k INT       | declared with KEY
        TABLE  | k INT KEY                                      | k INT       | declared with PRIMARY KEY
        TABLE  | k INT, PRIMARY KEY (id)                        | id          | is not one of the columns
        TABLE  | k INT, h BYTES HEADER('h'), PRIMARY KEY (k, h) | h BYTES     | header column cannot be part of the key
        STREAM | h STRING HEADER('h')                           | STRING      | must be BYTES
        STREAM | h MAP<STRING, BYTES> HEADERS                   | MAP         | must be ARRAY<STRUCT<key STRING, value BYTES>>
        STREAM | v DECIMAL                                      | DECIMAL     | needs a precision and a scale
        STREAM | v STRUCT<a NUMERIC, b INT>                     | STRUCT      | needs a precision and a scale
        STREAM | v DECIMAL(2, 3)                                | DECIMAL     | invalid type
        STREAM | v STRUCT<a INT, a INT>                         | STRUCT      | invalid type
        STREAM | v MAP<INT, INT>                                | MAP         | needs STRING keys
        STREAM | v ARRAY<TEXT>                                  | ARRAY       | unknown type TEXT
        """)
    void anInvalidColumnIsRefusedAtItsPosition(Kind kind, String columns, String at, String reason) {
        SqlError error = assertRefused(reason, () -> declare(kind, columns));
        assertEquals(("CREATE " + kind + " s (" + columns).indexOf(at), error.position());
    }
}
