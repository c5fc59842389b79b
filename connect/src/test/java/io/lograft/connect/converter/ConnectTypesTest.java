package io.lograft.connect.converter;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lograft.base.LograftException;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.Frame;
import io.lograft.schema.PlainJson;
import io.lograft.schema.Resolved;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.RecordType;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ConnectTypesTest {
    private static final Schema ROW = SchemaBuilder.struct()
            .name("shop.public.orders.Value")
            .optional()
            .field("tiny", Schema.INT8_SCHEMA)
            .field("big", Schema.OPTIONAL_INT64_SCHEMA)
            .field("ratio", Schema.FLOAT32_SCHEMA)
            .field(
                    "note",
                    SchemaBuilder.string().optional().defaultValue("none").build())
            .field("quantity", SchemaBuilder.int32().defaultValue(1).build())
            .field("raw", Schema.OPTIONAL_BYTES_SCHEMA)
            .field(
                    "price",
                    Decimal.builder(2)
                            .parameter("connect.decimal.precision", "10")
                            .defaultValue(new BigDecimal("-1.50"))
                            .build())
            .field("day", Date.SCHEMA)
            .field("at", Time.SCHEMA)
            .field(
                    "created",
                    Timestamp.builder()
                            .defaultValue(Timestamp.toLogical(Timestamp.SCHEMA, 0))
                            .build())
            .field(
                    "micros",
                    SchemaBuilder.int64()
                            .name("io.debezium.time.MicroTimestamp")
                            .version(1)
                            .build())
            .field("tags", SchemaBuilder.array(Schema.STRING_SCHEMA).build())
            .field(
                    "byName",
                    SchemaBuilder.map(Schema.STRING_SCHEMA, Schema.INT16_SCHEMA).build())
            .field(
                    "byNumber",
                    SchemaBuilder.map(Schema.INT32_SCHEMA, Schema.BOOLEAN_SCHEMA)
                            .build())
            .build();
    private static final Schema ENVELOPE = SchemaBuilder.struct()
            .name("shop.public.orders.Envelope")
            .version(2)
            .field("before", ROW)
            .field("after", ROW)
            .build();

    private static Struct event() {
        return new Struct(ENVELOPE)
                .put(
                        "after",
                        new Struct(ROW)
                                .put("tiny", (byte) -3)
                                .put("big", Long.MIN_VALUE)
                                .put("ratio", 0.1f)
                                .put("quantity", 0)
                                .put("raw", new byte[] {0, -1})
                                .put("price", new BigDecimal("12.30"))
                                .put("day", Date.toLogical(Date.SCHEMA, -1))
                                .put("at", Time.toLogical(Time.SCHEMA, 1))
                                .put("created", Timestamp.toLogical(Timestamp.SCHEMA, 1_700_000_000_123L))
                                .put("micros", 5L)
                                .put("tags", List.of("a"))
                                .put("byName", Map.of("k", (short) 2))
                                .put("byNumber", Map.of(7, true)));
    }

    private static RecordType parse(SchemaType language, DataType type) {
        Resolved resolved = Resolved.of(PlainJson.schema(language, type), null);
        resolved.checkNew();
        return resolved.parsed().recordType(List.of());
    }

    private static SchemaAndValue roundTrip(SchemaType language, Schema schema, Object value) {
        DataType type = ConnectTypes.type(schema);
        RecordType written = parse(language, type);
        Frame frame = Frame.of(ByteBuffer.wrap(PlainJson.write(1, written, ConnectValues.json(type, value))), null);
        Frame.Body body =
                frame.body(Resolved.of(PlainJson.schema(language, type), null).parsed());
        Schema read = ConnectTypes.schema(body.type().dataType());
        return new SchemaAndValue(read, ConnectValues.value(body.type().dataType(), read, PlainJson.read(body)));
    }

    @ParameterizedTest
    @EnumSource(names = {"SCHEMA_TYPE_AVRO", "SCHEMA_TYPE_PROTOBUF", "SCHEMA_TYPE_JSON"})
    void valuesAndLogicalNamesAreReadBack(SchemaType language) {
        Struct expected = event().getStruct("after");
        Struct event = (Struct) roundTrip(language, ENVELOPE, event()).value();
        assertNull(event.get("before"));
        Struct row = event.getStruct("after");
        for (Field field : ROW.fields()) {
            assertArrayEquals(
                    new Object[] {expected.getWithoutDefault(field.name())},
                    new Object[] {row.getWithoutDefault(field.name())},
                    field.name());
            assertEquals(
                    field.schema().name(),
                    row.schema().field(field.name()).schema().name());
        }
    }

    @Test
    void avroKeepsTheWholeSchema() {
        assertEquals(
                ENVELOPE,
                roundTrip(SchemaType.SCHEMA_TYPE_AVRO, ENVELOPE, event()).schema());
    }

    @ParameterizedTest
    @EnumSource(names = {"SCHEMA_TYPE_AVRO", "SCHEMA_TYPE_PROTOBUF", "SCHEMA_TYPE_JSON"})
    void anAddedColumnIsCompatible(SchemaType language) {
        SchemaBuilder table = SchemaBuilder.struct().name("my-shop.Value").field("id", Schema.INT32_SCHEMA);
        Resolved before = Resolved.of(PlainJson.schema(language, ConnectTypes.type(table)), null);
        table.field("note", Schema.OPTIONAL_STRING_SCHEMA)
                .field("tax", SchemaBuilder.int32().defaultValue(0).build());
        assertEquals(
                List.of(),
                Resolved.of(PlainJson.schema(language, ConnectTypes.type(table)), null)
                        .problemsReading(before));
    }

    @Test
    void aStringNeedsAnotherFormatThanProtobuf() {
        assertEquals(
                "x",
                roundTrip(SchemaType.SCHEMA_TYPE_AVRO, Schema.STRING_SCHEMA, "x")
                        .value());
        assertEquals(
                "x",
                roundTrip(SchemaType.SCHEMA_TYPE_JSON, Schema.STRING_SCHEMA, "x")
                        .value());
        assertThrows(
                LograftException.class, () -> roundTrip(SchemaType.SCHEMA_TYPE_PROTOBUF, Schema.STRING_SCHEMA, "x"));
    }

    @Test
    void aSettingThatWouldNotBeHonouredIsRefused() {
        assertEquals(
                "'enhanced.avro.schema.support' is not supported by AvroRegistryConverter; remove it",
                assertThrows(
                                ConfigException.class,
                                () -> new AvroRegistryConverter()
                                        .configure(Map.of("enhanced.avro.schema.support", "true"), false))
                        .getMessage());
    }
}
