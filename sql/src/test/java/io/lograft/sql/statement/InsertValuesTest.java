package io.lograft.sql.statement;

import static io.lograft.sql.statement.Statements.assertRefused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.sql.Fixtures;
import io.lograft.sql.MemoryRegistry;
import io.lograft.sql.access.Access;
import io.lograft.sql.grammar.DialectParser.ExpressionContext;
import io.lograft.sql.grammar.DialectParser.InsertValuesContext;
import io.lograft.sql.grammar.DialectParser.ValueRowContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Column.Role;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Relation.Kind;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.translate.Literals;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InsertValuesTest {
    private static final Relation TABLE = Fixtures.json("s", Kind.TABLE, "*a INT", "*b INT", "v STRING");

    private static Relation stream(String... columns) {
        return Fixtures.json("s", Kind.STREAM, columns);
    }

    private static ProducerRecord<byte[], byte[]> insert(Relation relation, String rest) {
        InsertValuesContext insert = Statements.parse(InsertValuesContext.class, "INSERT INTO s " + rest);
        ValueRowContext row = insert.valueRow(0);
        Map<ExpressionContext, JsonNode> values = new HashMap<>();
        row.expression().forEach(value -> values.put(value, Literals.json(value).orElseThrow()));
        return new ValueRows(relation, insert.columnList(), new MemoryRegistry()).record(row, values);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        BIGINT                | -9223372036854775808       | -9223372036854775808
        BIGINT                | 9007199254740993           | 9007199254740993
        DOUBLE                | 2                          | 2.0
        DECIMAL(20, 2)        | 123456789012345678.1       | 123456789012345678.10
        BOOLEAN               | true                       | true
        STRING                | 'it''s'                    | "it's"
        BYTES                 | 'AQI='                     | "AQI="
        DATE                  | '2024-02-29'               | "2024-02-29"
        ARRAY<INT>            | ARRAY[1, NULL]             | [1,null]
        MAP<STRING, INT>      | MAP('k' := 1)              | {"k":1}
        ROW<a INT, b STRING>  | STRUCT(B := 'x', a := 1)   | {"a":1,"b":"x"}
        """)
    void aLiteralIsWrittenWithoutLoss(String type, String literal, String json) {
        assertEquals(
                "{\"v\":" + json + "}",
                new String(
                        insert(stream("v " + type), "VALUES (" + literal + ")").value(), UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        INT               | 2147483648           | not INT
        INT               | 1.5                  | not INT
        BIGINT            | 9223372036854775808  | not BIGINT
        BIGINT            | 1e999999999          | not BIGINT
        DECIMAL(4, 2)     | 100                  | not DECIMAL(4, 2)
        BOOLEAN           | 1                    | not BOOLEAN
        BYTES             | 'not Base64'         | not BYTES
        DATE              | '2023-02-29'         | not DATE
        ARRAY<INT>        | 1                    | not ARRAY<INT>
        ARRAY<ROW<a INT>> | ARRAY[STRUCT(b := 1)] | has no field
        """)
    void aValueThatDoesNotFitIsRefusedAtItsPosition(String type, String literal, String reason) {
        SqlError error =
                assertRefused(reason, () -> insert(stream("n INT", "v " + type), "VALUES (0, " + literal + ")"));
        assertEquals("INSERT INTO s VALUES (0, ".length(), error.position());
    }

    @Test
    void listedColumnsMayComeInAnyOrderAndIncludeRowtime() {
        var record = insert(TABLE, "(V, rowtime, b, a) VALUES ('x', 1000, 2, 1)");
        assertEquals("{\"a\":1,\"b\":2}", new String(record.key(), UTF_8));
        assertEquals("{\"a\":1,\"b\":2,\"v\":\"x\"}", new String(record.value(), UTF_8));
        assertEquals(1000, record.timestamp());
    }

    @Test
    void aStreamsKeyMayBeOmittedAndTheProducerSetsTheTime() {
        var record = insert(stream("*k STRING", "v INT"), "(v) VALUES (1)");
        assertNull(record.key());
        assertNull(record.timestamp());
    }

    @Test
    void rowkeyIsTheKeyOfAStreamWithoutKeyColumns() {
        assertEquals(
                "é",
                new String(
                        insert(stream("v INT"), "(ROWKEY, v) VALUES ('é', 1)").key(), UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        VALUES (1, 2)                        | expected 3 values, got 2
        (a, b) VALUES (1, 2, 'x')            | expected 2 values, got 3
        (a, b, A) VALUES (1, 2, 3)           | listed twice
        (a, b, c) VALUES (1, 2, 3)           | not found
        (a, b, ROWKEY) VALUES (1, 2, 'k')    | not found
        (a, b, ROWOFFSET) VALUES (1, 2, 3)   | not found
        (a, v) VALUES (1, 'x')               | PRIMARY KEY cannot be NULL
        VALUES (NULL, 2, 'x')                | PRIMARY KEY cannot be NULL
        (a, b, ROWTIME) VALUES (1, 2, -1)    | ROWTIME cannot be negative
        """)
    void aMalformedRowIsRefused(String rest, String reason) {
        assertRefused(reason, () -> insert(TABLE, rest));
    }

    @ParameterizedTest
    @CsvSource({
        "orders, true, VALUE, is read-only",
        "_lograft-sql-default, false, VALUE, is read-only",
        "orders, false, HEADER, has header columns",
        "orders, false, HEADERS, has header columns"
    })
    void sourcesInternalTopicsAndHeadersCannotBeWritten(String topic, boolean source, Role role, String reason) {
        Relation relation = new Relation(
                "s",
                Kind.STREAM,
                topic,
                List.of(new Column("v", "BYTES", role, null)),
                TABLE.key(),
                TABLE.value(),
                null,
                source,
                "",
                null);
        assertRefused(reason, () -> InsertValues.requireWritable(relation, new Access(null)));
    }
}
