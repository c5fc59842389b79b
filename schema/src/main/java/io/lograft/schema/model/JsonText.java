package io.lograft.schema.model;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Function;

/** Reads and writes JSON within the {@link Limits}. */
public final class JsonText {
    /** Reads fractions as doubles, whose arithmetic takes constant time. */
    public static final ObjectMapper MAPPER = mapper().build();

    private static final ObjectMapper EXACT = mapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private JsonText() {}

    private static JsonMapper.Builder mapper() {
        return JsonMapper.builder(JsonFactory.builder()
                        .streamReadConstraints(StreamReadConstraints.builder()
                                .maxNestingDepth(Limits.NESTING_MAX)
                                .build())
                        // A shared table of names would grow with the clients' records.
                        .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                        .build())
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    }

    public static JsonNode schema(String text) {
        return read(EXACT.reader(), text, problem -> Limits.invalid("the schema is " + problem));
    }

    /** Avro's parser allows the comments of Java. */
    public static JsonNode commentedSchema(String text) {
        return read(
                EXACT.reader().with(JsonReadFeature.ALLOW_JAVA_COMMENTS),
                text,
                problem -> Limits.invalid("the schema is " + problem));
    }

    /** With fractions as doubles. */
    public static JsonNode inexact(String text, Function<String, RuntimeException> failure) {
        try {
            return MAPPER.readValue(text, JsonNode.class);
        } catch (JsonProcessingException malformed) {
            throw failure.apply(problem(malformed));
        }
    }

    public static JsonNode record(String text) {
        return read(EXACT.reader(), text, problem -> new RecordMismatch("it is " + problem));
    }

    private static JsonNode read(ObjectReader reader, String text, Function<String, RuntimeException> failure) {
        try {
            JsonNode tree = reader.readTree(text);
            if (tree.isMissingNode()) {
                throw failure.apply("empty");
            }
            return tree;
        } catch (JsonProcessingException malformed) {
            throw failure.apply(problem(malformed));
        } catch (NumberFormatException exponent) {
            throw failure.apply(
                    "JSON with a number that is out of range: " + Limits.detail(String.valueOf(exponent.getMessage())));
        }
    }

    public static String problem(JsonProcessingException malformed) {
        JsonLocation at = malformed.getLocation();
        return "not valid JSON"
                + (at == null || at.getLineNr() < 1
                        ? ""
                        : " at " + (at.getLineNr() > 1 ? "line " + at.getLineNr() + ", " : "") + "column "
                                + at.getColumnNr())
                + ": " + Limits.detail(malformed.getOriginalMessage());
    }

    /** A copy whose objects have their keys in this order. */
    public static JsonNode sorted(JsonNode tree, Comparator<String> order) {
        if (tree.isArray()) {
            ArrayNode copy = MAPPER.createArrayNode();
            tree.forEach(element -> copy.add(sorted(element, order)));
            return copy;
        }
        if (!tree.isObject()) {
            return tree;
        }
        ObjectNode copy = MAPPER.createObjectNode();
        tree.propertyStream()
                .sorted(Map.Entry.comparingByKey(order))
                .forEach(entry -> copy.set(entry.getKey(), sorted(entry.getValue(), order)));
        return copy;
    }

    /** A value for an error message. */
    public static String shown(JsonNode value) {
        return value.isContainerNode() ? (value.isArray() ? "an array" : "an object") : Limits.detail(value.toString());
    }
}
