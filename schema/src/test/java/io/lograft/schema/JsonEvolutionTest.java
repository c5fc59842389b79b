package io.lograft.schema;

import static io.lograft.schema.TestSchemas.json;
import static io.lograft.schema.TestSchemas.verdict;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In each schema, a property is added where it has MORE. */
class JsonEvolutionTest {
    private static final String NEWEST = "{'$schema':'https://json-schema.org/draft/2020-12/schema',";
    private static final String CLOSED = "{'type':'object','additionalProperties':false,'properties':{MORE'id':{}}}";
    private static final String SHARED = "{'$ref':'#/$defs/shared'}";

    private static Resolved before(String keywords) {
        return json(NEWEST + keywords.replace("CLOSED", CLOSED).replace("MORE", "") + "}");
    }

    private static Resolved after(String keywords) {
        return json(NEWEST + keywords.replace("CLOSED", CLOSED).replace("MORE", "'note':{'type':'string'},") + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'unevaluatedProperties':false,'properties':{'a':CLOSED}
        'unevaluatedProperties':false,'properties':{MORE'a':{}}
        'unevaluatedProperties':false,'allOf':[{'properties':{MORE'a':{}}},{'properties':{'b':{}}}]
        'unevaluatedProperties':false,'anyOf':[{'properties':{'a':CLOSED}},{'properties':{MORE'b':{}}}]
        'unevaluatedItems':false,'prefixItems':[CLOSED]
        'if':{'required':['a']},'then':{'properties':{'b':CLOSED}},'else':{'properties':{'c':CLOSED}}
        'contains':CLOSED
        'oneOf':[CLOSED,{'additionalProperties':false,'properties':{'other':{}}}]
        'dependentSchemas':{'a':{'properties':{'b':CLOSED}}}
        'patternProperties':{'^(?!x)':CLOSED}
        """)
    void aClosedObjectGainsAPropertyAndCannotLoseIt(String keywords) {
        assertEquals("", verdict(after(keywords), before(keywords)));
        assertFalse(before(keywords).problemsReading(after(keywords)).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"linked", "tagged", "named", "conditions", "unions", "parts", "values"})
    void theWorkGrowsWithTheSize(String shape) {
        long small = checkpoints(large(shape, 200));
        long large = checkpoints(large(shape, 800));
        assertTrue(large < 6 * small + 10, small + " checkpoints grew to " + large);
    }

    private static long checkpoints(String keywords) {
        long[] count = {0};
        Resolved before = before(keywords);
        Resolved after = after(keywords);
        assertEquals(List.of(), after.problemsReading(before, () -> count[0]++));
        assertTrue(verdict(before, after).contains("PROPERTY_REMOVED"), () -> verdict(before, after));
        return count[0];
    }

    private static String large(String shape, int size) {
        String shared = "'$defs':{'shared':CLOSED},";
        return switch (shape) {
            case "linked" ->
                "'$ref':'#/$defs/0','$defs':{"
                        + joined(
                                size,
                                i -> "'" + i + "':{'type':'object','properties':{'a':{'$ref':'#/$defs/" + (i + 1)
                                        + "'},'b':{'$ref':'#/$defs/" + (i * 7 % size) + "'}}}")
                        + ",'" + size + "':CLOSED}";
            case "tagged" ->
                shared + "'type':'object','oneOf':["
                        + joined(
                                size,
                                i -> "{'required':['kind'],'properties':{'kind':{'const':" + i + "},'a':" + SHARED
                                        + "}}")
                        + "]";
            case "named" ->
                shared + "'type':'object','oneOf':["
                        + joined(
                                size,
                                i -> "{'required':['k" + i + "'],'additionalProperties':false,'properties':{'k" + i
                                        + "':" + SHARED + "}}")
                        + "]";
            case "conditions" ->
                shared + "'type':'object','allOf':["
                        + joined(
                                size,
                                i -> "{'if':{'required':['k" + i + "']},'then':{'properties':{'a" + i + "':" + SHARED
                                        + "}}}")
                        + "]";
            case "unions" ->
                shared + "'type':'object','properties':{'a':" + SHARED + "},'allOf':["
                        + joined(size, i -> "{'anyOf':[{'required':['a" + i + "']},{'required':['b" + i + "']}]}")
                        + "]";
            case "parts" ->
                shared + "'allOf':[" + joined(size, i -> "{'properties':{'a" + i + "':" + SHARED + "}}") + "]";
            default -> "'anyOf':[CLOSED," + joined(size, i -> "{'const':" + i + "}") + "]";
        };
    }

    private static String joined(int size, IntFunction<String> part) {
        return IntStream.range(0, size).mapToObj(part).collect(Collectors.joining(","));
    }
}
