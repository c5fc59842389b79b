package io.lograft.schema;

import static io.lograft.schema.TestSchemas.assertFails;
import static io.lograft.schema.TestSchemas.roundTrip;
import static io.lograft.schema.TestSchemas.type;
import static io.lograft.schema.TestSchemas.verdict;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.protobuf.ProtobufSchema;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtoGrammarTest {
    private static final String OPTIONS = """
            import "google/protobuf/descriptor.proto";
            message O { optional double d = 1; optional O o = 2; repeated string s = 3; extensions 9; }
            extend O { optional int32 x = 9; }
            extend google.protobuf.MessageOptions { optional O opt = 5000; }
            """;

    private static Schema schema(String text) {
        return Schema.newBuilder()
                .setType(SchemaType.SCHEMA_TYPE_PROTOBUF)
                .setText(text)
                .build();
    }

    /** Also checks that the text, its normalized form and its descriptor are one schema. */
    private static Resolved parse(String text) {
        TestRegistry none = new TestRegistry();
        Resolved parsed = Resolved.of(schema(text), none);
        for (String other : List.of(parsed.parsed().normalized(), ((ProtobufSchema) parsed.parsed()).serialized())) {
            assertEquals(parsed.fingerprint(), Resolved.of(schema(other), none).fingerprint(), other);
        }
        return parsed;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        optional string a = 1; /* one */ /* two */                     | optional string a = 1;
        optional /* x */ . M /* y */ a = 010 ;;                        | optional M a = 8;
        optional string a = 1 [default = "\\342\\202\\254"];           | optional string a = 1 [default = "€"];
        optional string a = 1 [default = '\\u20ac' "\\x41\\?"];        | optional string a = 1 [default = "€A?"];
        optional bytes a = 1 [default = "é"];                          | optional bytes a = 1 [default = "\\303\\251"];
        optional double a = 1 [default = - 1e+10];                     | optional double a = 1 [default = -10000000000];
        optional double a = 1 [default = 0x10];                        | optional double a = 1 [default = 16];
        option (opt) = { o < d: 1e+2 >; s: "a" "b", s: ["c"] [x]: 1 }; | option (opt).o.d = 100; option (opt).s = "ab"; option (opt).s = "c"; option (opt).(x) = 1;
        option (opt).d = -nan;                                         | option (opt).d = nan;
        message map {} optional map option = 1;                        | message map {} optional .M.map option = 1;
        enum E { A = -0x1; reserved -5 to -3; }                        | enum E { reserved -5 to -3; A = -1; }
        """)
    void twoSpellingsAreOneSchema(String one, String other) {
        assertEquals(
                parse(OPTIONS + "message M {" + other + "}").parsed().normalized(),
                parse(OPTIONS + "message M {" + one + "}").parsed().normalized());
    }

    @Test
    void aFileMayComeFromWindows() {
        assertEquals(
                parse("syntax = 'proto3'; message M {}").fingerprint(),
                parse("\uFEFF// é\r\nsyntax = 'proto3';\r\nmessage M {\r\n}\r\n")
                        .fingerprint());
    }

    @Test
    void groupsKeepTheirPlacesAndTheirEncoding() {
        String text = "message M { repeated group B = 2 { required int32 n = 3; } message N {}"
                + " oneof o { group Z = 5 {} group A = 4 {} } }";
        Resolved schema = parse(text);
        assertEquals(
                "M.Z",
                parse(schema.parsed().normalized())
                        .parsed()
                        .recordType(List.of(0, 2))
                        .name());
        assertEquals("13180714", HexFormat.of().formatHex(type(schema).fromJson("{\"b\":[{\"n\":7}]}")));
        assertFails(
                "field 'b': the group does not end",
                () -> type(schema).validate(ByteBuffer.wrap(HexFormat.of().parseHex("131807"))));
        assertEquals("M.B.n:FIELD_KIND_CHANGED", verdict(parse(text.replace("int32", "string")), schema));
    }

    @Test
    void anEditionsFeaturesApply() {
        Resolved schema = parse("""
                edition = "2023";
                message M {
                  int32 n = 1 [features.field_presence = LEGACY_REQUIRED];
                  M m = 2 [features.message_encoding = DELIMITED];
                  reserved old;
                }""");
        assertEquals("080113080214", HexFormat.of().formatHex(type(schema).fromJson("{\"n\":1,\"m\":{\"n\":2}}")));
        assertFails("field 'n': it is required", () -> roundTrip(schema, "{}"));
        assertEquals("{}", roundTrip(parse("edition = '2024'; export message M { local enum E { A = 0; } }"), "{}"));
    }

    @Test
    void aFeatureMayBeAnExtension() {
        assertTrue(parse("""
                edition = "2023";
                import "google/protobuf/descriptor.proto";
                extend google.protobuf.FeatureSet { bool own = 9995; }
                message M { option features.(own) = true; }""").parsed().normalized().contains("[own]: true"));
    }

    @Test
    void whatOnlyConfluentsParserAcceptsIsStillRead() {
        assertEquals(
                "{'a':1}",
                roundTrip(parse("syntax = 'proto3'; message M { int32 a = 1 [json_name = a]; }"), "{'a':1}"));
    }

    @Test
    void theFormerReadingKeepsItsMistake() {
        String text = "message M { optional string a = 1 [default = '\\342\\202\\254']; }";
        assertTrue(Resolved.former(schema(text), new TestRegistry())
                .orElseThrow()
                .parsed()
                .normalized()
                .contains("\342\202\254"));
    }

    @Test
    void aVeryLongPackageIsReadButRefusedInANewSchema() {
        String options = "option (confluent.file_meta).tags = 'a';\n".repeat(5_000);
        assertFails(
                "more than 511 characters",
                TestSchemas.proto("package a" + ".a".repeat(3_000) + ";" + options)::checkNew);
        TestSchemas.proto("package " + "a".repeat(511) + ";").checkNew();
    }
}
