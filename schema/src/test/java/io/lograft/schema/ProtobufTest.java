package io.lograft.schema;

import static io.lograft.schema.TestSchemas.assertFails;
import static io.lograft.schema.TestSchemas.pick;
import static io.lograft.schema.TestSchemas.proto;
import static io.lograft.schema.TestSchemas.roundTrip;
import static io.lograft.schema.TestSchemas.type;
import static io.lograft.schema.TestSchemas.verdict;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ApiProto;
import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.StructProto;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.model.ParsedSchema;
import io.lograft.schema.model.RecordType;
import io.lograft.schema.protobuf.ProtobufSchema;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtobufTest {
    private static final String ORDER = """
            syntax = 'proto3';
            package shop;
            import 'google/protobuf/timestamp.proto';
            import 'confluent/meta.proto';
            import 'money.proto';
            option java_package = 'org.example';
            // An order.
            message Order {
              map<string, int32> counts = 4;
              message Line { Money price = 1; optional string note = 2 [json_name = 'n']; }
              repeated Line lines = 2 [(confluent.field_meta) = {doc: 'é', tags: ['a', 'b']}, deprecated = true];
              int64 order_id = 1 [(confluent.field_meta).doc = 'key'];
              oneof when { google.protobuf.Timestamp at = 5; State state = 6; }
              enum State { NEW = 0; PAID = 1; }
              reserved 8 to 10, 20 to max;
              reserved 'old';
            }
            service Shop { rpc Put(stream Order) returns (Order); }
            """;
    private static final String[] MONEY = {
        "money.proto", "syntax = 'proto3'; package shop; message Money { int32 cents = 1; }"
    };

    private static Resolved serialized(FileDescriptorProto file, String... references) {
        return TestSchemas.of(
                SchemaType.SCHEMA_TYPE_PROTOBUF, Base64.getEncoder().encodeToString(file.toByteArray()), references);
    }

    private static FileDescriptor descriptor(Resolved schema) {
        return ((ProtobufSchema) schema.parsed()).descriptor();
    }

    @Test
    void textAndDescriptorAreOneSchema() {
        Resolved text = proto(ORDER, MONEY);
        Resolved descriptor = serialized(
                descriptor(text).toProto().toBuilder().setName("other.proto").build(), MONEY);
        assertEquals(text.parsed().normalized(), descriptor.parsed().normalized());
        assertEquals(text.fingerprint(), descriptor.fingerprint());
        assertEquals(
                "shop.Order.Line", descriptor.parsed().recordType(List.of(0, 1)).name());
        assertNotEquals(
                text.fingerprint(), proto(ORDER.replace("'key'", "'id'"), MONEY).fingerprint());
    }

    /** These descriptors come from protoc. */
    @Test
    void printingAndParsingKeepsRealFiles() {
        for (FileDescriptor file :
                List.of(DescriptorProtos.getDescriptor(), StructProto.getDescriptor(), ApiProto.getDescriptor())) {
            FileDescriptorProto renamed =
                    file.toProto().toBuilder().clearOptions().build();
            FileDescriptor parsed = descriptor(serialized(renamed));
            for (Descriptor message : file.getMessageTypes()) {
                Descriptor copy = parsed.getMessageTypes().get(message.getIndex());
                message.getFields()
                        .forEach(field -> assertEquals(
                                field.toProto().toBuilder()
                                        .clearJsonName()
                                        .clearOptions()
                                        .build(),
                                copy.findFieldByNumber(field.getNumber()).toProto().toBuilder()
                                        .clearOptions()
                                        .build()));
            }
        }
    }

    @Test
    void recordsUseTheDeclaredNames() {
        assertEquals(
                "{'order_id':'7','lines':[{'price':{'cents':0}}],'counts':{'a':1},'at':'2020-01-01T00:00:00Z'}",
                roundTrip(
                        proto(ORDER, MONEY),
                        "{'orderId':7,'lines':[{'price':{}}],'counts':{'a':1},'at':'2020-01-01T00:00:00Z'}"));
        assertFails(
                "field 'lines[1].price.cents': Not an int32",
                () -> roundTrip(proto(ORDER, MONEY), "{'lines':[{},{'price':{'cents':'x'}}]}"));
        assertFails("field 'nope'", () -> roundTrip(proto(ORDER, MONEY), "{'nope':1}"));
    }

    @Test
    void theFrameNamesANestedMessage() {
        ParsedSchema schema = proto(ORDER, MONEY).parsed();
        RecordType line = ((ProtobufSchema) schema).recordType("Order.Line");
        assertEquals("0000000007040002ff", HexFormat.of().formatHex(Frame.write(7, line.indexes(), new byte[] {-1})));
        assertEquals("000000000700", HexFormat.of().formatHex(Frame.write(7, List.of(0), new byte[0])));
        Frame.Body body = Frame.of(ByteBuffer.wrap(Frame.write(7, line.indexes(), new byte[3])), null)
                .body(schema);
        assertEquals(
                List.of("shop.Order.Line", 3),
                List.of(body.type().name(), body.payload().remaining()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        message M { string s = 1; }                            | 0801     | field 's': expected string
        message M { string s = 1; }                            | 0a01ff   | field 's'
        message M { M m = 1; }                                 | 0a021001 | field 'm': 'M' has no field with the number 2
        message M { M m = 1; }                                 | 0a05     | field 'm'
        syntax = 'proto2'; message M { required int32 n = 1; } | ``       | field 'n': it is required
        """)
    void foreignBytesAreRefused(String schema, String hex, String message) {
        assertFails(
                message,
                () -> type(proto(schema))
                        .validate(ByteBuffer.wrap(HexFormat.of().parseHex(hex))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        message M { int32 a = 1; int32 b = 1; }              | already been used
        message M { Missing a = 1; }                         | Missing
        import '/etc/passwd';                                | register that file
        message M { reserved 1; int32 a = 1; }               | reserved
        message M { int32 a = 1 [(nope) = 1]; }              | the option 'nope'
        message M { int32 a }                                | 1:
        enum E { A = 1; }                                    | must be 0
        message M { optional group G = 1 {} }                | 1:
        """)
    void aMistakeIsNamed(String schema, String message) {
        assertFails(message, () -> proto(schema));
    }

    @Test
    void nestingIsBounded() {
        assertFails("levels deep", () -> proto("message M {".repeat(50) + "}".repeat(50)));
        assertFails("deep", () -> proto("message M {".repeat(50_000) + "}".repeat(50_000)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        int64 b = 1; string c = 2;              | int32 a = 1; bool d = 3;                | ``
        string a = 1;                           | int32 a = 1;                            | M.a:FIELD_KIND_CHANGED
        string a = 1;                           | bytes a = 1;                            | M.a:FIELD_KIND_CHANGED
        int32 a = 2;                            | int32 a = 1;                            | M.a:FIELD_NUMBER_CHANGED
        int32 a = 1;                            | repeated int32 a = 1;                   | M.a:FIELD_NUMERIC_LABEL_CHANGED
        map<string, string> a = 1;              | map<string, int32> a = 1;               | M.AEntry.value:FIELD_KIND_CHANGED
        oneof o { int32 a = 1; int32 b = 2; }   | int32 a = 1; int32 b = 2;               | M.o:MULTIPLE_FIELDS_MOVED_TO_ONEOF
        oneof o { int32 a = 1; int32 b = 2; }   | int32 a = 1;                            | ``
        oneof o { int32 a = 1; }                | oneof o { int32 a = 1; int32 b = 2; }   | M.b:ONEOF_FIELD_REMOVED
        int32 a = 1;                            | message N {}                            | :MESSAGE_REMOVED
        """)
    void aProblemNamesItsFieldAndRule(String reader, String writer, String expected) {
        assertEquals(expected, verdict(proto("message M {" + reader + "}"), proto("message M {" + writer + "}")));
    }

    /** Protobuf's own parser is the judge: it must know every field that the reader declares. */
    @Test
    void everyCompatibleReaderReadsTheWritersRecords() throws IOException {
        Random random = new Random(2);
        int compatible = 0;
        for (int round = 0; round < 1_500; round++) {
            long shared = random.nextLong();
            Resolved writer = randomFile(new Mutating(shared, random));
            Resolved reader = randomFile(new Mutating(shared, random));
            DynamicMessage written =
                    randomMessage(descriptor(writer).getMessageTypes().get(0), random, 2);
            type(writer).validate(ByteBuffer.wrap(written.toByteArray()));
            if (reader.problemsReading(writer).isEmpty()
                    && !reader.fingerprint().equals(writer.fingerprint())) {
                compatible++;
                DynamicMessage read = DynamicMessage.parseFrom(
                        descriptor(reader).getMessageTypes().get(0), written.toByteString());
                for (FieldDescriptor field : read.getDescriptorForType().getFields()) {
                    assertFalse(
                            read.getUnknownFields().hasField(field.getNumber()),
                            () -> reader.parsed().text() + " reading "
                                    + writer.parsed().text());
                }
            }
        }
        assertTrue(compatible > 150, "compatible pairs that differ: " + compatible);
    }

    private static Resolved randomFile(Random random) {
        return proto(IntStream.rangeClosed(1, 3)
                .filter(number -> random.nextInt(5) > 0)
                .mapToObj(number -> pick(random, "", "optional ", "repeated ")
                        + pick(
                                random,
                                "int32",
                                "int64",
                                "sint32",
                                "sint64",
                                "bool",
                                "E",
                                "fixed32",
                                "sfixed32",
                                "float",
                                "double",
                                "string",
                                "bytes",
                                "M")
                        + " f" + number + " = " + number + ";")
                .collect(Collectors.joining(" ", "message M {", "} enum E { A = 0; B = 1; }")));
    }

    private static DynamicMessage randomMessage(Descriptor type, Random random, int depth) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : depth == 0 ? List.<FieldDescriptor>of() : type.getFields()) {
            Object value = switch (field.getJavaType()) {
                case INT -> (Object) random.nextInt();
                case LONG -> random.nextLong();
                case FLOAT -> random.nextFloat();
                case DOUBLE -> random.nextDouble();
                case BOOLEAN -> true;
                case STRING -> "é";
                case BYTE_STRING -> ByteString.fromHex("ff");
                case ENUM -> field.getEnumType().getValues().get(1);
                case MESSAGE -> randomMessage(type, random, depth - 1);
            };
            message.setField(field, field.isRepeated() ? List.of(value, value) : value);
        }
        return message.build();
    }
}
