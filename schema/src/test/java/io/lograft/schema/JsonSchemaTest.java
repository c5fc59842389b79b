package io.lograft.schema;

import static io.lograft.schema.TestSchemas.assertFails;
import static io.lograft.schema.TestSchemas.json;
import static io.lograft.schema.TestSchemas.pick;
import static io.lograft.schema.TestSchemas.roundTrip;
import static io.lograft.schema.TestSchemas.type;
import static io.lograft.schema.TestSchemas.verdict;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.schema.model.RecordMismatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonSchemaTest {
    @Test
    void aMismatchNamesItsField() {
        Resolved schema = json(
                "{'type':'object','properties':{'lines':{'items':{'$ref':'line.json'}}},'required':['id'],'patternProperties':{'^id$':{}},'additionalProperties':false}",
                "line.json",
                "{'properties':{'n':{'$ref':'#/definitions/n'}},'definitions':{'n':{'type':'integer','minimum':1}}}");
        assertEquals("{'id':1.10,'lines':[{'n':1}]}", roundTrip(schema, "{ 'id': 1.10, 'lines': [{'n': 1}] }"));
        assertFails("field 'lines[1].n'", () -> roundTrip(schema, "{'id':1,'lines':[{'n':1},{'n':0}]}"));
        assertFails("field 'id'", () -> roundTrip(schema, "{}"));
        assertFails("field 'other'", () -> roundTrip(schema, "{'id':1,'other':1}"));
        assertFails("not valid JSON", () -> type(schema).validate(ByteBuffer.allocate(0)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"http://127.0.0.1:9/a.json", "file:///a.json", "classpath:draft-07/schema", "other.json#/a"})
    void nothingIsEverLoaded(String target) {
        assertFails("nothing is ever downloaded", () -> json("{'properties':{'a':{'$ref':'" + target + "'}}}"));
        assertEquals("1", roundTrip(json("{'$schema':'" + target + "','type':'integer'}"), "1"));
    }

    @Test
    void keywordsOfTheLatestDraftApplyWithoutItsName() {
        Resolved pydantic =
                json("{'properties':{'pos':{'prefixItems':[{'type':'number'},{'type':'number'}],'items':false}}}");
        pydantic.checkNew();
        assertEquals("{'pos':[1,2]}", roundTrip(pydantic, "{'pos':[1,2]}"));
        assertFails("field 'pos[1]'", () -> roundTrip(pydantic, "{'pos':[1,'a']}"));
        assertFails("field '[0]'", () -> roundTrip(json("{'items':[{'type':'number'}],'minContains':1}"), "['a']"));
        Resolved mixed =
                json("{'prefixItems':[{'$ref':'old.json'}]}", "old.json", "{'items':[{}],'additionalItems':false}");
        assertEquals("[[1]]", roundTrip(mixed, "[[1]]"));
        assertFails("field '[0]", () -> roundTrip(mixed, "[[1,2]]"));
    }

    @Test
    void referencesAreFoundByIdAndAnchor() {
        Resolved schema = json(
                "{'$schema':'https://json-schema.org/draft/2020-12/schema','$id':'https://example.org/a/order','prefixItems':[{'$ref':'money#cents'},{'$ref':'#'}]}",
                "https://example.org/a/money",
                "{'$defs':{'c':{'$anchor':'cents','type':'integer'}}}");
        assertFails("field '[1][0]'", () -> roundTrip(schema, "[1,['x']]"));
    }

    @Test
    void aNewSchemaMustMatchItsMetaSchema() {
        assertFails("field 'properties.a.type'", json("{'properties':{'a':{'type':'text'}}}")::checkNew);
        for (String draft : List.of("draft-04", "draft-06", "draft-07", "draft/2019-09", "draft/2020-12")) {
            Resolved schema =
                    json("{'$schema':'http://json-schema.org/" + draft + "/schema#','type':'string','format':'date'}");
            schema.checkNew();
            assertEquals("'x'", roundTrip(schema, "'x'"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"'multipleOf':1e1000000", "'minimum':-1e999", "'enum':[[1e999]]"})
    void aNumberBeyondADoubleIsRefusedInANewSchema(String keyword) {
        assertFails("use a smaller one", json("{'properties':{'a':{" + keyword + "}}}")::checkNew);
    }

    @Test
    void noSchemaMakesValidationTakeLong() {
        Resolved doubling = json("{'type':'array','allOf':[{'items':{'$ref':'#'}},{'items':{'$ref':'#'}}]}");
        assertFails("too many steps", () -> roundTrip(doubling, "[".repeat(60) + "]".repeat(60)));
        assertThrows(RecordMismatch.class, () -> roundTrip(json("{'$ref':'#'}"), "1"));
        assertFails("does not match", () -> roundTrip(json("{'pattern':'^(a+)+$'}"), "'" + "a".repeat(100) + "b'"));
        assertFails("does not match", () -> roundTrip(json("{'pattern':'((a{999}){999}){999}'}"), "'a'"));
        assertEquals("'a'", roundTrip(json("{'pattern':'(?=a)'}"), "'a'"));
    }

    @Test
    void theBudgetIsForTheWholeRecord() {
        Resolved slow = json("{'items':{'pattern':'^(?:(a+)+\\\\1b|a*)$'}}");
        String text = "'" + "a".repeat(10) + "'";
        assertEquals("[" + text + "]", roundTrip(slow, "[" + text + "]"));
        assertFails("too many steps", () -> roundTrip(slow, "[" + (text + ",").repeat(100) + "1]"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'items':{'type':'string'}}", "{'items':[{'pattern':'^a*$'}]}", "{'uniqueItems':true}"})
    void aCheckpointStopsTheCheckWithinARecord(String schema) {
        byte[] record = TestSchemas.quoted("['" + "a".repeat(10_000) + "'" + ",''".repeat(1_000) + "]")
                .getBytes(StandardCharsets.UTF_8);
        assertThrows(
                IllegalStateException.class,
                () -> type(json(schema)).validate(ByteBuffer.wrap(record), () -> {
                    throw new IllegalStateException();
                }));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'properties':{'a':{'pattern':'a++'}}}                            | the pattern 'a++'
        {'$schema':'https://example.org/dialect'}                         | is not supported
        {'items':{'patternProperties':{'(':{}}}}                          | the pattern '('
        {'properties':{'a':{'anyOf':[{'not':{'$ref':'#/properties/a'}}]}}} | leads back to itself
        """)
    void whatCannotBeEnforcedIsRefusedWhenItIsNew(String schema, String message) {
        assertFails(message, json(schema)::checkNew);
    }

    @Test
    void numbersAreEqualByValueAtAnyDepth() {
        assertEquals("[1.0]", roundTrip(json("{'const':[1]}"), "[1.0]"));
        assertEquals("{'a':1}", roundTrip(json("{'enum':[{'a':1.0}]}"), "{'a':1}"));
        assertFails("unique", () -> roundTrip(json("{'uniqueItems':true}"), "[[1],[1.0]]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'type':'number'}                     | {'type':'integer'}                   | ``
        {'type':'integer'}                    | {'type':'number'}                    | :TYPE_NARROWED
        {'enum':['a']}                        | {'enum':['a','b']}                   | :ENUM_ARRAY_NARROWED
        {'items':{'maxLength':1}}             | {'items':{'maxLength':2}}            | []:MAX_LENGTH_NARROWED
        {'required':['a']}                    | {}                                   | a:REQUIRED_ATTRIBUTE_ADDED
        {'properties':{'a':{'type':'string'}}} | {'properties':{}}                   | a:PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL
        {'properties':{'a':{'type':'string'}}} | {'additionalProperties':false}      | ``
        {'additionalProperties':false}        | {'properties':{'a':{}},'additionalProperties':false} | a:PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL
        {'oneOf':[{'type':'null'},{'type':'string'}]} | {'type':'string'}            | ``
        {'oneOf':[{'required':['a']},{'required':['b']}]} | {'type':'object','required':['a']} | :ONE_OF_AMBIGUOUS
        {'oneOf':[{'properties':{'k':{'const':1}}},{'properties':{'k':{'const':2}}}]} | {'type':'object','required':['k'],'properties':{'k':{'const':1}}} | ``
        {'properties':{'next':{'$ref':'#'},'n':{'type':'number'}}} | {'properties':{'next':{'$ref':'#'},'n':{'type':'integer'}}} | ``
        {'if':{'type':'string'},'then':{'minLength':1},'title':'b'} | {'if':{'type':'string'},'then':{'minLength':1},'title':'a'} | ``
        """)
    void aProblemNamesItsFieldAndRule(String reader, String writer, String expected) {
        assertEquals(expected, verdict(json(reader), json(writer)));
    }

    /** The validator is the judge. */
    @Test
    void everyCompatibleReaderAcceptsTheWritersRecords() {
        Random random = new Random(Long.getLong("lograft.schema.seed", 3));
        int checked = 0;
        for (int round = Integer.getInteger("lograft.schema.rounds", 4_000); round > 0; round--) {
            long shared = random.nextLong();
            Resolved writer = json(randomDocument(new Mutating(shared, random)));
            Resolved reader = json(randomDocument(new Mutating(shared, random)));
            assertEquals("", verdict(writer, json(writer.parsed().text())));
            if (reader.fingerprint().equals(writer.fingerprint())
                    || !reader.problemsReading(writer).isEmpty()) {
                continue;
            }
            for (int i = 0; i < 40; i++) {
                String value = randomValue(random, 2);
                if (accepts(writer, value)) {
                    checked++;
                    assertTrue(
                            accepts(reader, value),
                            () -> reader.parsed().text() + " reading " + value + " of "
                                    + writer.parsed().text());
                }
            }
        }
        assertTrue(checked > 5_000, "records checked: " + checked);
    }

    private static boolean accepts(Resolved schema, String value) {
        try {
            return type(schema).fromJson(TestSchemas.quoted(value)).length > 0;
        } catch (RecordMismatch refused) {
            return false;
        }
    }

    private static String randomDocument(Random random) {
        String draft = pick(random, "draft-07", "draft/2019-09", "draft/2020-12");
        String keywords = randomSchema(random, 2).substring(1);
        return "{'$schema':'https://json-schema.org/" + draft + "/schema',"
                + (draft.endsWith("12") ? keywords.replace("'items':[", "'prefixItems':[") : keywords);
    }

    private static String randomSchema(Random random, int depth) {
        Map<String, String> keywords = new TreeMap<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            String keyword = depth > 0 && random.nextBoolean()
                    ? pick(
                            random,
                            "properties",
                            "properties",
                            "patternProperties",
                            "additionalProperties",
                            "items",
                            "additionalItems",
                            "allOf",
                            "anyOf",
                            "oneOf",
                            "oneOf",
                            "not",
                            "dependencies",
                            "if",
                            "contains",
                            "unevaluatedProperties",
                            "unevaluatedItems",
                            "propertyNames")
                    : pick(
                            random,
                            "type",
                            "type",
                            "enum",
                            "minimum",
                            "exclusiveMaximum",
                            "multipleOf",
                            "maxLength",
                            "minItems",
                            "maxItems",
                            "maxProperties",
                            "required",
                            "pattern");
            Supplier<String> child =
                    () -> random.nextInt(6) == 0 ? pick(random, "true", "false") : randomSchema(random, depth - 1);
            keywords.put(
                    keyword,
                    switch (keyword) {
                        case "type" ->
                            pick(
                                    random,
                                    "'object'",
                                    "'integer'",
                                    "'number'",
                                    "'string'",
                                    "'array'",
                                    "['null','string']",
                                    "['object','integer']");
                        case "enum" -> "[" + randomValue(random, 1) + "," + randomValue(random, 0) + "]";
                        case "required" -> pick(random, "['a']", "['b']", "['a','b']");
                        case "pattern" -> pick(random, "'a'", "'^b'");
                        case "properties", "patternProperties", "dependencies" ->
                            "{'" + pick(random, "a", "b") + "':"
                                    + pick(
                                                    random,
                                                    child,
                                                    child,
                                                    () -> keyword.equals("dependencies") ? "['a']" : "{'$ref':'#'}")
                                            .get()
                                    + "}";
                        case "allOf", "anyOf", "oneOf" -> "[" + child.get() + "," + child.get() + "]";
                        case "items" -> random.nextBoolean() ? child.get() : "[" + child.get() + "]";
                        case "if" -> child.get() + ",'" + pick(random, "then", "else") + "':" + child.get();
                        case "additionalProperties",
                                "additionalItems",
                                "not",
                                "propertyNames",
                                "contains",
                                "unevaluatedProperties",
                                "unevaluatedItems" -> child.get();
                        default -> pick(random, "1", "2");
                    });
        }
        return keywords.entrySet().stream()
                .map(entry -> "'" + entry.getKey() + "':" + entry.getValue())
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static String randomValue(Random random, int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(4)) {
            case 0 -> pick(random, "null", "true", "0", "1", "2", "3", "1.5", "''", "'a'", "'ba'", "'ccc'");
            case 1 ->
                Stream.generate(() -> randomValue(random, depth - 1))
                        .limit(random.nextInt(4))
                        .collect(Collectors.joining(",", "[", "]"));
            default ->
                Stream.of("a", "b", "ab", "c")
                        .filter(name -> random.nextInt(5) < 2)
                        .map(name -> "'" + name + "':" + randomValue(random, depth - 1))
                        .collect(Collectors.joining(",", "{", "}"));
        };
    }
}
