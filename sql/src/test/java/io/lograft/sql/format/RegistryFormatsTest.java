package io.lograft.sql.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.LograftException;
import io.lograft.proto.v1.Schema;
import io.lograft.schema.Frame;
import io.lograft.sql.Fixtures;
import io.lograft.sql.MemoryRegistry;
import io.lograft.sql.catalog.TopicSubject;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Encoding.Format;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.flink.table.data.RowData;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class RegistryFormatsTest {
    private static final String[] ALL_TYPES = {
        "*id INT",
        "b BOOLEAN",
        "n BIGINT",
        "f DOUBLE",
        "d DECIMAL(10, 2)",
        "s STRING",
        "raw BYTES",
        "born DATE",
        "at TIME(3)",
        "ts TIMESTAMP(3)",
        "tags ARRAY<STRING>",
        "m MAP<STRING, INT>",
        "r ROW<x INT, y ARRAY<ROW<z STRING>>>"
    };
    private static final String PAYMENT =
            "{'type':'record','name':'P','fields':[{'name':'id','type':'long'},{'name':'note','type':['null','string']}]}";

    private final MemoryRegistry registry = new MemoryRegistry();

    @ParameterizedTest
    @EnumSource(names = {"AVRO_SR", "PROTOBUF", "JSON_SR"})
    void everyTypeAndItsNullIsReadBackAndInferred(Format format) throws IOException {
        Relation relation = relation(Encoding.of(format), Encoding.of(format), ALL_TYPES);
        String full =
                "{'id':1,'b':false,'n':9007199254740993,'f':0.1,'d':-12.50,'s':'','raw':'AP8=','born':'1969-12-31','at':'00:00:00.001','ts':'2020-02-03T04:05:06.789','tags':['a'],'m':{'k':0},'r':{'x':0,'y':[{'z':null}]}}";
        String nulls =
                "{'id':2,'b':null,'n':null,'f':null,'d':null,'s':null,'raw':null,'born':null,'at':null,'ts':null,'tags':[],'m':{},'r':null}";
        new RecordEncoder(relation, registry).requireAnyRowFits();
        assertEquals(full, read(relation, write(relation, full)));
        assertEquals(nulls, read(relation, write(relation, nulls)));

        TopicSubject subject = new TopicSubject(registry, "t", false);
        assertEquals(format, subject.latest().orElseThrow().format());
        assertEquals(
                Types.shown(relation.rowType(relation.indexes(Column.Role.VALUE))),
                subject.columns(subject.latest().orElseThrow()).stream()
                        .map(column -> column.name() + " " + Types.shown(column.logicalType()))
                        .collect(Collectors.joining(", ", "STRUCT<", ">")));
    }

    @ParameterizedTest
    @EnumSource(names = {"AVRO_SR", "PROTOBUF", "JSON_SR"})
    void fieldsAreMatchedByNameAcrossVersions(Format format) throws IOException {
        Relation older = relation(Encoding.of(Format.KAFKA), Encoding.of(format), "a INT", "gone STRING");
        Relation newer = relation(Encoding.of(Format.KAFKA), Encoding.of(format), "added STRING", "A BIGINT");
        assertEquals("{'added':null,'A':7}", read(newer, write(older, "{'a':7,'gone':'x'}")));
        assertEquals("{'a':8,'gone':null}", read(older, write(newer, "{'added':'y','A':8}")));
    }

    @Test
    void aNewColumnDoesNotGetTheProtobufNumberOfADroppedOne() throws IOException {
        write(relation(Encoding.of(Format.KAFKA), Encoding.of(Format.PROTOBUF), "a INT", "discount INT"), "{'a':1}");
        write(relation(Encoding.of(Format.KAFKA), Encoding.of(Format.PROTOBUF), "a INT", "tax INT"), "{'a':1}");
        String latest =
                registry.version("t-value", -1).getRegistered().getSchema().getText();
        assertTrue(latest.contains("tax = 3"), latest);
    }

    @Test
    void twoQueriesThatStartTogetherGiveTheirNewColumnsDifferentNumbers() throws IOException {
        Relation taxed = relation(Encoding.of(Format.KAFKA), Encoding.of(Format.PROTOBUF), "a INT", "tax INT");
        RecordEncoder later = new RecordEncoder(taxed, registry);
        write(relation(Encoding.of(Format.KAFKA), Encoding.of(Format.PROTOBUF), "a INT", "discount INT"), "{'a':1}");
        later.register();
        String latest =
                registry.version("t-value", -1).getRegistered().getSchema().getText();
        assertTrue(latest.contains("tax = 3"), latest);
    }

    @Test
    void aProtobufDateWithoutADayIsNullAndKeepsItsRecord() throws IOException {
        Relation relation = relation(Encoding.of(Format.KAFKA), Encoding.of(Format.PROTOBUF), "a INT", "due DATE");
        byte[] whole = write(relation, "{'a':1,'due':'2020-01-02'}").value();
        // The day is the last byte.
        whole[whole.length - 1] = 0;
        assertEquals("{'a':1,'due':null}", read(relation, new ProducerRecord<>("t", whole)));
    }

    @Test
    void aRegistryFailureStopsTheQueryButAnUnknownIdSkipsTheRecord() throws IOException {
        Relation relation = relation(Encoding.of(Format.KAFKA), Encoding.of(Format.AVRO_SR), "a INT");
        ProducerRecord<byte[], byte[]> record = write(relation, "{'a':1}");
        registry.down = true;
        assertThrows(LograftException.class, () -> read(relation, record));
        registry.down = false;
        record.value()[4] = 99;
        assertEquals(
                "topic t, partition 0, offset 0: cannot read the value: the registry has no schema ID 99",
                assertThrows(BadRecord.class, () -> read(relation, record)).getMessage());
    }

    @Test
    void theIdCanBeInAHeader() throws IOException {
        Relation relation = relation(Encoding.of(Format.KAFKA), Encoding.of(Format.AVRO_SR), "a INT");
        byte[] framed = write(relation, "{'a':1}").value();
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>("t", Arrays.copyOfRange(framed, 5, framed.length));
        record.headers()
                .add(
                        Frame.VALUE_HEADER,
                        ByteBuffer.allocate(17)
                                .put((byte) 1)
                                .putLong(0)
                                .putLong(1)
                                .array());
        assertEquals("{'a':1}", read(relation, record));
    }

    @Test
    void avroUsesTheRegistryOnlyForATopicWithASubject() {
        TopicSubject subject = new TopicSubject(registry, "t", false);
        assertEquals(Encoding.of(Format.AVRO), subject.bind(Encoding.of(Format.AVRO)));
        assertEquals(new Encoding(Format.AVRO_SR, ',', null, 1, null, null), payment());
        Encoding inline = new Encoding(Format.AVRO, ',', "{}", null, null, null);
        assertEquals(inline, subject.bind(inline));
        assertThrows(SqlError.class, () -> subject.bind(Encoding.of(Format.PROTOBUF)));
    }

    @Test
    void theSchemaOfAnotherTopicIsNotFound() {
        Encoding foreign = payment();
        assertEquals(
                "the subject other-value has no schema with the ID 1; see `lograft schema list`",
                assertThrows(LograftException.class, () -> new TopicSubject(registry, "other", false).bind(foreign))
                        .getMessage());
    }

    @Test
    void aDeclaredSchemaIsUsedForWritingAndMayRepeatTheKey() throws IOException {
        Relation relation = relation(Encoding.of(Format.KAFKA), payment(), "*ID BIGINT", "note STRING");
        assertArrayEquals(
                new byte[] {0, 0, 0, 0, 1, 6, 0}, write(relation, "{'ID':3}").value());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    id BIGINT; note STRING   | requires the field id, so one NULL would stop this query
    note STRING              | requires the field id, for which there is no column
    note INT; id BIGINT      | has note as STRING, not as INT
    other STRING; id BIGINT  | has no field other
    """)
    void aQueryIsRefusedIfARowMightNotFit(String columns, String problem) {
        RecordEncoder encoder =
                new RecordEncoder(relation(Encoding.of(Format.KAFKA), payment(), columns.split("; ", -1)), registry);
        assertEquals(
                "the schema of t-value " + problem + "; change the columns or the schema, or write to a new topic",
                assertThrows(SqlError.class, encoder::requireAnyRowFits).getMessage());
    }

    private Encoding payment() {
        registry.register(
                "t-value",
                Schema.newBuilder().setText(PAYMENT.replace('\'', '"')).build());
        return new TopicSubject(registry, "t", false).bind(Encoding.of(Format.AVRO));
    }

    private static Relation relation(Encoding key, Encoding value, String... columns) {
        return new Relation(
                "t",
                Relation.Kind.STREAM,
                "t",
                Fixtures.json("t", Relation.Kind.STREAM, columns).columns(),
                key,
                value,
                null,
                false,
                "",
                null);
    }

    private ProducerRecord<byte[], byte[]> write(Relation relation, String json) throws IOException {
        RowData row = (RowData) new JsonReader("it", relation.rowType())
                .read(json.replace('\'', '"').getBytes(UTF_8));
        return new RecordEncoder(relation, registry).encode(row, null, null);
    }

    private String read(Relation relation, ProducerRecord<byte[], byte[]> written) {
        ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>("t", 0, 0, written.key(), written.value());
        written.headers().forEach(record.headers()::add);
        return new String(
                        new JsonWriter(relation.rowType())
                                .write(new RecordDecoder(relation, List.of(), registry).decode(record)),
                        UTF_8)
                .replace('"', '\'');
    }
}
