package io.lograft.sql.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.sql.Fixtures;
import io.lograft.sql.MemoryRegistry;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.Layout;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Relation.Kind;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.types.RowKind;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class RecordDecoderTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        BIGINT               | 2.0                        | 2
        BIGINT               | "12"                       | 12
        STRING               | {"a":[1]}                  | "{\\"a\\":[1]}"
        DECIMAL(4, 2)        | 1.005                      | 1.01
        TIMESTAMP(3)         | "2001-01-01T01:00+01:00"   | "2001-01-01T00:00:00"
        TIMESTAMP(3)         | 1500                       | "1970-01-01T00:00:01.5"
        ROW<a INT, A_2 INT>  | {"A":2,"a":1}              | {"a":1,"A_2":2}
        ROW<a INT>           | {"a":1,"A":2}              | {"a":1}
        """)
    void jsonIsConvertedWhereNothingIsLost(String type, String json, String expected) {
        Relation relation = Fixtures.json("s", Kind.STREAM, "X " + type);
        GenericRowData row = decode(relation, null, ("{\"x\":" + json + "}").getBytes(UTF_8));
        assertEquals("{\"X\":" + expected + "}", new String(new JsonWriter(relation.rowType()).write(row), UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        BIGINT        | {"x":1.5}            | X is '1.5', which is not BIGINT
        BIGINT        | {"x":1e999999999}    | which is not BIGINT
        INT           | {"x":3000000000}     | which is not INT
        BOOLEAN       | {"x":"maybe"}        | which is not BOOLEAN
        DECIMAL(2, 1) | {"x":100}            | which is not DECIMAL(2, 1)
        ARRAY<INT>    | {"x":{}}             | which is not ARRAY<INT>
        TIMESTAMP(3)  | {"x":1517363399650000} | too large for milliseconds
        INT           | [1]                  | which is not a JSON object
        INT           | {"x":1} {"x":2}      | text follows
        INT           | {"x":                | is not JSON
        """)
    void jsonThatDoesNotFitIsReportedWithItsOffset(String type, String json, String reason) {
        Relation relation = Fixtures.json("s", Kind.STREAM, "X " + type);
        String message = assertThrows(BadRecord.class, () -> decode(relation, null, json.getBytes(UTF_8)))
                .getMessage();
        assertTrue(message.startsWith("topic s, partition 2, offset 7: ") && message.contains(reason), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
    TIMESTAMP(3)  | 1700000000000          | "2023-11-14T22:13:20"
    TIMESTAMP(3)  | 2024-03-04T10:00:00    | "2024-03-04T10:00:00"
    TIMESTAMP(3)  | 2024-03-04 10:00:00.5  | "2024-03-04T10:00:00.5"
    TIMESTAMP(3)  | 2024-02-30 10:00:00    | x is '2024-02-30 10:00:00', which is not TIMESTAMP; use ISO 8601, or milliseconds
    DATE          | ~ 2024-3-4~            | "2024-03-04"
    DATE          | 1                      | "1970-01-02"
    DATE          | 2024-02-30             | x is '2024-02-30', which is not DATE; use ISO 8601, or days
    DATE          | 46056                  | x is 46056, which may be a spreadsheet's date; use ISO 8601, or declare it with sql.semantics=ksqldb to count from 1970
    STRING        | ~ b~                   | " b"
    TIME(3)       | 10:00:00.25            | "10:00:00.25"
    BOOLEAN       | TRUE                   | true
    BOOLEAN       | n/a                    | x is 'n/a', which is not BOOLEAN; use true or false
    INT           | 12.0                   | 12
    INT           | ~ ~                    | null
    DECIMAL(4, 2) | 1.5                    | 1.50
    BYTES         | AP8=                   | "AP8="
    STRING        | "b\\nc"                | "b\\nc"
    STRING        | b\\n                   | "b"
    STRING        | b\\r2,c                | it has several lines; send each row as a record
    """)
    void csvIsStrictAboutMeaningAndTolerantAboutSpelling(String type, String text, String expected) {
        Relation relation = Fixtures.relation("s", Kind.STREAM, Encoding.of(Format.DELIMITED), "n INT", "x " + type);
        String outcome;
        try {
            GenericRowData row = decode(relation, null, ("1," + text.translateEscapes()).getBytes(UTF_8));
            outcome = new String(new JsonWriter(relation.rowType().getTypeAt(1)).write(row.getField(1)), UTF_8);
        } catch (BadRecord bad) {
            outcome = bad.getMessage().replace("topic s, partition 2, offset 7: cannot read the value: ", "");
        }
        assertEquals(expected, outcome);
    }

    @Test
    void aBlankBeforeAStringIsPartOfItUnlessAQuoteFollows() {
        Relation relation = Fixtures.relation(
                "s", Kind.STREAM, Encoding.of(Format.DELIMITED), "a STRING", "b STRING", "c STRING", "n INT");
        assertEquals("+I(a, b,c, d,1)", String.valueOf(decode(relation, null, "a, b, \"c, d\", 1".getBytes(UTF_8))));
    }

    @Test
    void aStoredDeclarationThatSkipsBlanksKeepsDoingSo() throws IOException {
        Encoding csv = Encoding.of(Format.DELIMITED).with(new Layout(false, false, false, null, false, true));
        Relation relation = Fixtures.relation("s", Kind.STREAM, csv, "n INT", "a STRING", "b STRING", "c STRING");
        assertEquals(
                "+I(1,Köln am Rhein, a, b,null)",
                String.valueOf(decode(relation, null, "1,  Köln am Rhein, \" a, b\", ".getBytes(UTF_8))));
        assertEquals(
                "+I(1,5\" pipe,\"Bonn\", DE,x)",
                String.valueOf(decode(relation, null, "1,5\" pipe, \"\"\"Bonn\"\", DE\", x".getBytes(UTF_8))));
        Relation named = Fixtures.relation("s", Kind.STREAM, csv, "a STRING", "n INT");
        assertEquals(
                "+I(a, b,1)",
                String.valueOf(decode(named, null, (Character.toString(0xFEFF) + "\"a, b\", 1").getBytes(UTF_8))));
        GenericRowData padded = GenericRowData.of(1, StringData.fromString(" a"), StringData.fromString(" "), null);
        Codec codec = Codec.of(csv, relation.rowType(), false);
        assertEquals(padded, codec.read(codec.write(padded)));
    }

    @Test
    void aTombstoneDeletesFromATableAndIsNotInAStream() {
        Relation table = Fixtures.json("t", Kind.TABLE, "*k INT", "v INT");
        assertEquals(GenericRowData.ofKind(RowKind.DELETE, 5, null), decode(table, "5".getBytes(UTF_8), null));
        assertNull(decode(Fixtures.json("s", Kind.STREAM, "*k INT", "v INT"), "5".getBytes(UTF_8), null));
        assertThrows(BadRecord.class, () -> decode(table, null, "{}".getBytes(UTF_8)));
    }

    @Test
    void avroFollowsTheDeclaredSchema() {
        String schema = """
        {"type":"record","name":"r","fields":[{"name":"a","type":"long"},{"name":"b","type":"string"}]}""";
        Relation relation = Fixtures.relation(
                "s", Kind.STREAM, new Encoding(Format.AVRO, ',', schema, null, null, null), "a BIGINT", "b STRING");
        // The example of Avro's specification.
        byte[] bytes = {0x36, 0x06, 'f', 'o', 'o'};
        GenericRowData row = GenericRowData.of(27L, StringData.fromString("foo"));
        assertEquals(row, decode(relation, null, bytes));
        assertArrayEquals(
                bytes,
                new RecordEncoder(relation, new MemoryRegistry())
                        .encode(row, null, null)
                        .value());
        assertThrows(BadRecord.class, () -> decode(relation, null, new byte[] {0, 0, 0, 0, 1, 0x36, 0}));
        assertThrows(BadRecord.class, () -> decode(relation, null, new byte[] {0, -2, -1, -1, -1, 0x07}));
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void randomBytesGiveARowOrABadRecordAndNothingElse(Format format) {
        String[] columns = format == Format.KAFKA ? new String[] {"a BIGINT"} : new String[] {"a BIGINT", "b STRING"};
        RecordDecoder decoder = new RecordDecoder(
                Fixtures.relation("s", Kind.STREAM, Encoding.of(format), columns), List.of(), new MemoryRegistry());
        Random random = new Random(format.name().hashCode());
        int refused = 0;
        for (int i = 0; i < 2_000; i++) {
            byte[] bytes = new byte[random.nextInt(12)];
            random.nextBytes(bytes);
            try {
                decoder.decode(new ConsumerRecord<>("s", 0, i, null, bytes));
            } catch (BadRecord expected) {
                refused++;
            }
        }
        assertTrue(refused > 1_000, "refused " + refused);
    }

    @Test
    void aHeaderRowIsLeftOutUnlessItsOrderIsAnother() {
        Relation relation = Fixtures.relation(
                "s", Kind.TABLE, Encoding.of(Format.DELIMITED), "*k INT", "name STRING", "city STRING");
        assertNull(decode(relation, null, "Name, city".getBytes(UTF_8)));
        String message = assertThrows(BadRecord.class, () -> decode(relation, null, "city,name".getBytes(UTF_8)))
                .getMessage();
        assertTrue(
                message.endsWith("header row with the order city, name; declare the columns in that order"), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            {"a":1,"b":"n/a"}                  | 0 | +I(1,null,null)
            {"a":"01067"}                      | 0 | a is '01067', which is not BIGINT; the type was inferred from a sample
            {"b":9007199254740993}             | 1 | which is not DOUBLE
            {"c":{"d":0.10000000000000000001}} | 2 | +I(null,null,{"d":0.10000000000000000001})
            """)
    void inferredColumnsChangeNoValueAndOnlyUsedOnesCanFail(String json, int used, String expected) {
        Relation relation = Fixtures.relation(
                "s",
                Kind.TOPIC,
                Encoding.of(Format.JSON).with(Layout.PLAIN.asInferred()),
                "a BIGINT",
                "b DOUBLE",
                "c STRING");
        String outcome;
        try {
            outcome = String.valueOf(
                    new RecordDecoder(relation, column -> column == used, List.of(), new MemoryRegistry())
                            .decode(new ConsumerRecord<>("s", 0, 0, null, json.getBytes(UTF_8))));
        } catch (SqlError endsTheQuery) {
            outcome = endsTheQuery.getMessage();
        }
        assertTrue(outcome.contains(expected), outcome);
    }

    @Test
    void aWindowedKeyHasTheBytesOfKafkaStreams() {
        Relation plain =
                Fixtures.json("s", Kind.TABLE, "*k STRING", "v DATE", "*WINDOWSTART BIGINT", "*WINDOWEND BIGINT");
        Layout layout = new Layout(false, true, false, null);
        Relation sessions = new Relation(
                "s",
                Kind.TABLE,
                "s",
                plain.columns(),
                Encoding.of(Format.KAFKA).with(layout.windowed(0L)),
                plain.value().with(layout),
                null,
                false,
                "",
                null);
        GenericRowData row = GenericRowData.ofKind(RowKind.UPDATE_AFTER, StringData.fromString("a"), 3, 1L, 2L);
        var record = new RecordEncoder(sessions, new MemoryRegistry()).encode(row, null, null);
        assertEquals(
                "61" + "0000000000000002" + "0000000000000001", HexFormat.of().formatHex(record.key()));
        assertEquals("{\"v\":3}", new String(record.value(), UTF_8));
        assertEquals(row, decode(sessions, record.key(), record.value()));
    }

    @Test
    void protobufWithoutARegistryNumbersTheColumnsByPosition() {
        Relation relation = Fixtures.relation("s", Kind.STREAM, Encoding.of(Format.PROTOBUF_NOSR), "a INT", "b STRING");
        // The example of Protobuf's encoding guide.
        byte[] bytes = {0x08, (byte) 0x96, 0x01};
        assertEquals(GenericRowData.of(150, StringData.fromString("")), decode(relation, null, bytes));
        assertArrayEquals(
                bytes,
                new RecordEncoder(relation, new MemoryRegistry())
                        .encode(GenericRowData.of(150, null), null, null)
                        .value());
    }

    private static GenericRowData decode(Relation relation, byte[] key, byte[] value) {
        return new RecordDecoder(relation, List.of(), new MemoryRegistry())
                .decode(new ConsumerRecord<>(relation.topic(), 2, 7, key, value));
    }
}
