package io.lograft.serde;

import static io.lograft.base.sim.Refusals.assertMentions;
import static io.lograft.base.sim.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lograft.base.ErrorCode;
import io.lograft.client.Serializer;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.model.RecordMismatch;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SchemaSerdesTest {
    private final ListRegistry registry = new ListRegistry();
    private final SchemaSerdes serdes = new SchemaSerdes(registry);
    private final GenericRecord record = new GenericRecordBuilder(
                    SchemaBuilder.record("R").fields().requiredString("s").endRecord())
            .set("s", "a")
            .build();

    private String write(SchemaSerdes with, String topic) {
        return HexFormat.of().formatHex(with.avroSerializer().serialize(topic, record));
    }

    private GenericRecord read(String hex) {
        return serdes.avroDeserializer().deserialize("t", HexFormat.of().parseHex(hex));
    }

    @Test
    void aRecordIsAZeroByteItsIdAndItsPayload() {
        assertEquals("00" + "00000001" + "0261", write(serdes, "t"));
        assertEquals(record, read("00000000010261"));
    }

    @Test
    void theRegistryIsAskedOnceForEachSubjectAndId() {
        Stream.of("t", "t", "u").forEach(topic -> read(write(serdes, topic)));
        write(serdes.forKeys(), "t");
        assertEquals(List.of("register t-value", "get 1", "register u-value", "register t-key"), registry.requests);
    }

    @Test
    void aFailureIsNotCached() {
        registry.failure = ErrorCode.UNREACHABLE;
        assertRefused(ErrorCode.UNREACHABLE, "register", () -> write(serdes, "t"));
        registry.failure = ErrorCode.NONE;
        assertEquals(record, read(write(serdes, "t")));
    }

    @Test
    void withoutRegisteringAnUnknownSchemaFailsTheRecord() {
        assertRefused(ErrorCode.UNKNOWN_SCHEMA, "lookup t-value", () -> write(serdes.withoutRegistering(), "t"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "00000000", "02000000010261", "000000000102", "0000000001feffffff0f"})
    void aDamagedRecordIsAMismatch(String hex) {
        write(serdes, "t");
        assertThrows(RecordMismatch.class, () -> read(hex));
    }

    @Test
    void jsonIsValidatedAndIsNotReadAsAvro() {
        Serializer<Object> integers = serdes.jsonSerializer("{\"type\":\"integer\"}", new ObjectMapper());
        assertThrows(RecordMismatch.class, () -> integers.serialize("t", "text"));
        byte[] seven = integers.serialize("t", 7);
        assertEquals(
                7, serdes.jsonDeserializer(Integer.class, new ObjectMapper()).deserialize("t", seven));
        assertMentions(
                "this deserializer reads AVRO",
                assertThrows(RecordMismatch.class, () -> read(HexFormat.of().formatHex(seven))));
    }

    @Test
    void protobufNamesItsMessageAndIsNotReadAsAnother() {
        SchemaSettings message = SchemaSettings.newBuilder().setNormalize(true).build();
        registry.register(
                "t",
                Schema.newBuilder()
                        .setType(SchemaType.SCHEMA_TYPE_PROTOBUF)
                        .setText(
                                "syntax = \"proto3\"; package lograft.v1; message A {} message SchemaSettings { bool normalize = 3; }")
                        .build());
        byte[] second = HexFormat.of().parseHex("00" + "00000001" + "0202" + "1801");
        assertEquals(
                message, serdes.protobufDeserializer(SchemaSettings.parser()).deserialize("t", second));
        assertThrows(
                RecordMismatch.class,
                () -> serdes.protobufDeserializer(Schema.parser()).deserialize("t", second));
    }
}
