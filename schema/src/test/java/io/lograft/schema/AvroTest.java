package io.lograft.schema;

import static io.lograft.schema.TestSchemas.assertFails;
import static io.lograft.schema.TestSchemas.avro;
import static io.lograft.schema.TestSchemas.pick;
import static io.lograft.schema.TestSchemas.roundTrip;
import static io.lograft.schema.TestSchemas.type;
import static io.lograft.schema.TestSchemas.verdict;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.schema.avro.AvroSchema;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.RandomData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvroTest {
    private static Resolved record(String fields) {
        return avro("{'type':'record','name':'R','fields':[" + Objects.requireNonNullElse(fields, "") + "]}");
    }

    private static Resolved field(String type) {
        return record("{'name':'f','type':" + type + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'long'                                                      | -9223372036854775808
        'double'                                                    | 'NaN'
        'string'                                                    | 'Zürich 🚆'
        'bytes'                                                     | 'AAH/'
        ['null','string']                                           | 'a'
        ['null','string']                                           | null
        ['int','long']                                              | {'long':1}
        {'type':'map','values':{'type':'array','items':'boolean'}}  | {'a':[true,false],'b':[]}
        {'type':'int','logicalType':'date'}                         | '1969-12-31'
        {'type':'long','logicalType':'timestamp-micros'}            | '1969-12-31T23:59:59.999999Z'
        {'type':'int','logicalType':'time-millis'}                  | '12:00:00'
        {'type':'bytes','logicalType':'decimal','precision':30,'scale':2} | -1234567890123456789012.50
        """)
    void aValueSurvivesTheRoundTrip(String type, String value) {
        assertEquals("{'f':" + value + "}", roundTrip(field(type), "{'f':" + value + "}"));
    }

    @Test
    void aFileMayHaveCommentsAndAByteOrderMark() {
        assertEquals(
                "{\"type\":\"int\"}",
                avro("\uFEFF/* Licence */\r\n{'type': // why\r\n 'int'} // end")
                        .parsed()
                        .text());
    }

    @Test
    void anIntegerMayBeWrittenWithAZeroFraction() {
        assertEquals("[1,1000,null]", roundTrip(avro("{'type':'array','items':['null','long']}"), "[1.0,1e3,null]"));
        assertEquals("{'double':1.0}", roundTrip(avro("['long','double']"), "1.0"));
        assertEquals("{'long':1}", roundTrip(avro("['string','long']"), "1.0"));
        for (String unfit : List.of("1.5", "1e19", "1e999999999", "1e-999999999")) {
            assertFails("expected long", () -> roundTrip(avro("'long'"), unfit));
        }
    }

    @Test
    void defaultsFillMissingFieldsAndABranchMayBeNamed() {
        Resolved schema =
                record("{'name':'a','type':['null','int'],'default':null},{'name':'b','type':'string','default':'x'}");
        assertEquals("{'a':null,'b':'x'}", roundTrip(schema, "{}"));
        assertEquals("{'a':1,'b':'x'}", roundTrip(schema, "{'a':{'int':1}}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'int'                                | {'f':2147483648}  | field 'f': expected int, but got 2147483648
        'int'                                | {'f':1.5}         | field 'f': expected int
        'float'                              | {'f':1e39}        | field 'f': expected float
        'int'                                | {}                | field 'f': it is missing
        'int'                                | {'f':1,'g':2}     | field 'g': 'R' has no such field
        'int'                                | {'f':1} x         | not valid JSON at column
        {'type':'array','items':['null','R']} | {'f':[null,{'f':1}]} | field 'f[1].f': expected array
        {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | {'f':1.005} | expected decimal(4,2)
        {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | {'f':1e999999999} | expected decimal(4,2)
        {'type':'long','logicalType':'timestamp-millis'} | {'f':'2020-01-01T00:00:00.0001Z'} | expected timestamp-millis
        """)
    void aMismatchNamesItsField(String type, String json, String message) {
        assertFails(message, () -> roundTrip(field(type), json));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'string'                        | feffffff0f         | does not fit
        'string'                        | 02ff               | not valid UTF-8
        'int'                           | 0000               | 1 bytes follow
        ['null','int']                  | 04                 | the index is 2
        {'type':'array','items':'null'} | feffffffffffffff7f | too many steps
        'R'                             | 00                 | nested more than
        """)
    void damagedBytesAreRefusedCheaply(String type, String hex, String message) {
        assertFails(
                message,
                () -> type(field(type)).validate(ByteBuffer.wrap(HexFormat.of().parseHex(hex))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', emptyValue = "", textBlock = """
        {'name':'a','type':'long'}                  | {'name':'a','type':'int'}  | ``
        {'name':'a','type':'int'}                   | {'name':'a','type':'long'} | a:TYPE_MISMATCH
        {'name':'a','type':'int'}                   |                            | a:READER_FIELD_MISSING_DEFAULT_VALUE
        {'name':'b','type':'int','aliases':['a']}   | {'name':'a','type':'int'}  | ``
        {'name':'a','type':{'type':'array','items':['null','int']}} | {'name':'a','type':{'type':'array','items':'string'}} | a[]:MISSING_UNION_BRANCH
        {'name':'a','type':{'type':'bytes','logicalType':'decimal','precision':9,'scale':3}} | {'name':'a','type':{'type':'bytes','logicalType':'decimal','precision':9,'scale':2}} | a:DECIMAL_MISMATCH
        {'name':'a','type':{'type':'long','logicalType':'timestamp-micros'}} | {'name':'a','type':{'type':'long','logicalType':'timestamp-millis'}} | a:LOGICAL_TYPE_MISMATCH
        """)
    void aProblemNamesItsFieldAndRule(String reader, String writer, String expected) {
        assertEquals(expected, verdict(record(reader), record(writer)));
    }

    @Test
    void identityIgnoresLayoutButNotDefaults() {
        ByteString plain = record("{'name':'a','type':'int','x':1,'y':2}").fingerprint();
        assertEquals(
                plain,
                record("{ 'y':2, 'type':{'type':'int'}, 'x':1, 'name':'a' }").fingerprint());
        assertNotEquals(
                plain,
                record("{'name':'a','type':'int','x':1,'y':2,'default':0}").fingerprint());
    }

    @Test
    void referencesSupplyNamedTypes() {
        Resolved schema =
                avro("['a.M','null']", "a.M", "{'type':'record','name':'a.M','fields':[{'name':'n','type':'int'}]}");
        assertEquals("{'n':1}", roundTrip(schema, "{'n':1}"));
        assertFails("a.M", () -> avro("['a.M','null']"));
    }

    @Test
    void onlyANewSchemaIsRefusedForAnInvalidDefault() {
        assertFails("default", record("{'name':'a','type':'int','default':'x'}")::checkNew);
    }

    @Test
    void sizeAndNestingAreBounded() {
        assertFails("nesting depth", () -> avro("{'type':'array','items':".repeat(200) + "'int'" + "}".repeat(200)));
        assertFails("at most 1048576", () -> avro(" ".repeat(1 << 20) + "'int'"));
    }

    /** Avro's own reader and checker are the judges. */
    @Test
    void everyCompatibleReaderReadsTheWritersRecords() throws IOException {
        Random random = new Random(1);
        int compatible = 0;
        for (int round = 0; round < 2_500; round++) {
            long shared = random.nextLong();
            Resolved writer = avro(randomRecord(new Mutating(shared, random), "R", 2));
            Resolved reader = avro(randomRecord(new Mutating(shared, random), "R", 2));
            org.apache.avro.Schema written = ((AvroSchema) writer.parsed()).avro();
            org.apache.avro.Schema read = ((AvroSchema) reader.parsed()).avro();
            boolean reads = reader.problemsReading(writer).isEmpty();
            String pair = read + " reading " + written;
            assertEquals(
                    org.apache.avro.SchemaCompatibility.checkReaderWriterCompatibility(read, written)
                            .getResult()
                            .getIncompatibilities()
                            .isEmpty(),
                    reads,
                    pair);
            compatible += reads && !read.equals(written) ? 1 : 0;
            for (Object datum : new RandomData(written, 3, round)) {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                new GenericDatumWriter<>(written)
                        .write(datum, EncoderFactory.get().directBinaryEncoder(bytes, null));
                String json = type(writer).toJson(ByteBuffer.wrap(bytes.toByteArray()));
                assertEquals(
                        json, type(writer).toJson(ByteBuffer.wrap(type(writer).fromJson(json))));
                if (reads) {
                    assertNotNull(
                            new GenericDatumReader<>(written, read)
                                    .read(
                                            null,
                                            DecoderFactory.get()
                                                    .directBinaryDecoder(
                                                            new BufferedInputStream(
                                                                    new ByteArrayInputStream(bytes.toByteArray())),
                                                            null)),
                            pair);
                }
            }
        }
        assertTrue(compatible > 200, "compatible pairs that differ: " + compatible);
    }

    private static String randomRecord(Random random, String name, int depth) {
        return Stream.of("a", "b", "c")
                .filter(field -> random.nextInt(4) > 0)
                .map(field -> "{'name':'" + field + "','type':"
                        + (random.nextBoolean()
                                ? "['null'," + randomType(random, name + field, depth) + "],'default':null}"
                                : randomType(random, name + field, depth) + "}"))
                .collect(Collectors.joining(",", "{'type':'record','name':'" + name + "','fields':[", "]}"));
    }

    private static String randomType(Random random, String name, int depth) {
        return switch (random.nextInt(depth == 0 ? 4 : 7)) {
            case 0, 1 -> pick(random, "'int'", "'long'", "'float'", "'double'", "'string'", "'bytes'", "'boolean'");
            case 2 ->
                "{'type':'enum','name':'" + name + "','symbols':"
                        + pick(random, "['A']", "['A','B']", "['A'],'default':'A'") + "}";
            case 3 -> "{'type':'fixed','name':'" + name + "','size':" + pick(random, 1, 2) + "}";
            case 4 -> "{'type':'array','items':" + randomType(random, name, depth - 1) + "}";
            case 5 -> "{'type':'map','values':" + randomType(random, name, depth - 1) + "}";
            default -> randomRecord(random, name, depth - 1);
        };
    }

    @Test
    void aFewBytesCannotBecomeAnyAmountOfJson() {
        Resolved schema = avro("{'type':'array','items':{'type':'record','name':'R','fields':[{'name':'"
                + "n".repeat(100_000) + "','type':'null'}]}}");
        assertFails(
                "as JSON it has more than",
                () -> TestSchemas.type(schema).toJson(ByteBuffer.wrap(new byte[] {126, 0})));
    }

    @Test
    void aReferencedTypeMayBeNamedInFullOrNot() {
        String address = "{'type':'record','name':'com.acme.Address','fields':[]}";
        Resolved full = avro(
                "{'type':'record','name':'com.acme.P','fields':[{'name':'a','type':'com.acme.Address'},{'name':'b','type':{'type':'string'}}]}",
                "Address",
                address);
        Resolved brief = avro(
                "{'type':'record','name':'P','namespace':'com.acme','fields':[{'name':'a','type':'Address'},{'name':'b','type':'string'}]}",
                "Address",
                address);
        assertEquals(full.fingerprint(), brief.fingerprint());
        assertEquals(
                full.fingerprint(),
                avro(full.parsed().normalized(), "Address", address).fingerprint());
    }
}
