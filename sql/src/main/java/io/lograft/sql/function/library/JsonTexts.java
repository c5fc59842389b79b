package io.lograft.sql.function.library;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.lograft.base.text.Values;
import io.lograft.sql.schema.Json;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import java.math.BigDecimal;
import java.time.temporal.TemporalAccessor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.types.Row;
import org.jspecify.annotations.Nullable;

/** Functions of JSON in a string. */
public final class JsonTexts {
    private JsonTexts() {}

    /** A missing node unless the text is one JSON value. */
    private static JsonNode parse(@Nullable String text) {
        try {
            return text == null ? MissingNode.getInstance() : Json.EXACT.readTree(text);
        } catch (JsonProcessingException malformed) {
            return MissingNode.getInstance();
        }
    }

    @TakesNull
    public static boolean isJsonString(@Nullable String text) {
        return !parse(text).isMissingNode();
    }

    public static @Nullable Integer jsonArrayLength(String text) {
        return parse(text) instanceof ArrayNode array ? array.size() : null;
    }

    public static @Nullable List<String> jsonItems(String text) {
        return parse(text) instanceof ArrayNode array
                ? array.valueStream().map(JsonNode::toString).toList()
                : null;
    }

    public static @Nullable List<String> jsonKeys(String text) {
        return parse(text) instanceof ObjectNode object
                ? object.propertyStream().map(Map.Entry::getKey).toList()
                : null;
    }

    public static @Nullable Map<String, String> jsonRecords(String text) {
        if (!(parse(text) instanceof ObjectNode object)) {
            return null;
        }
        Map<String, String> records = new LinkedHashMap<>();
        object.forEachEntry((name, value) -> records.put(name, value.isTextual() ? value.asText() : value.toString()));
        return records;
    }

    @TakesNull
    public static boolean jsonArrayContains(@Nullable String text, @Nullable Object wanted) {
        JsonNode value = tree(wanted);
        return parse(text) instanceof ArrayNode array
                && array.valueStream()
                        .anyMatch(item -> (item.isNumber() && value.isNumber())
                                ? item.decimalValue().compareTo(value.decimalValue()) == 0
                                : item.equals(value));
    }

    /** Merges objects. Otherwise it joins arrays, and takes any other value as an array of itself. */
    public static @Nullable String jsonConcat(String... texts) {
        List<JsonNode> values = Stream.of(texts).map(JsonTexts::parse).toList();
        if (values.stream().anyMatch(JsonNode::isMissingNode)) {
            return null;
        }
        if (values.stream().allMatch(JsonNode::isObject)) {
            ObjectNode merged = JsonNodeFactory.instance.objectNode();
            values.forEach(value -> merged.setAll((ObjectNode) value));
            return merged.toString();
        }
        return JsonNodeFactory.instance
                .arrayNode()
                .addAll(values.stream()
                        .flatMap(value -> value.isArray() ? value.valueStream() : Stream.of(value))
                        .toList())
                .toString();
    }

    @TakesNull
    public static String toJsonString(@Nullable Object value) {
        return tree(value).toString();
    }

    private static JsonNode tree(@Nullable Object value) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        if (value instanceof Row row) {
            Casts.names(row).forEach(name -> object.set(name, tree(row.getField(name))));
            return object;
        }
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, entry) -> object.set(Casts.text(key), tree(entry)));
            return object;
        }
        if (value instanceof List<?> list) {
            return JsonNodeFactory.instance
                    .arrayNode()
                    .addAll(list.stream().map(JsonTexts::tree).toList());
        }
        if (value instanceof BigDecimal decimal) {
            return DecimalNode.valueOf(decimal);
        }
        return value == null
                ? NullNode.getInstance()
                : value instanceof TemporalAccessor
                        ? TextNode.valueOf(Casts.text(value))
                        : Json.MAPPER.valueToTree(value);
    }

    /** The value of a column whose records differ in type, as the type that most have. NULL if it is of another. */
    public static @Nullable Object narrow(LogicalType type, String text) {
        JsonNode json = parse(text);
        boolean fits = type.is(LogicalTypeFamily.CONSTRUCTED)
                ? json.isContainerNode()
                : type.is(LogicalTypeFamily.NUMERIC) ? json.isNumber() : json.isBoolean();
        try {
            return fits ? Casts.cast(type, plain(json)) : null;
        } catch (ArithmeticException mismatch) {
            throw new SqlError("a column that mostly holds " + Types.shown(type) + " has the value "
                    + Values.shown(text) + "; CAST it to a type that holds all its numbers");
        }
    }

    private static @Nullable Object plain(JsonNode json) {
        if (json.isArray()) {
            return json.valueStream().<@Nullable Object>map(JsonTexts::plain).toList();
        }
        if (!json.isObject()) {
            return json.isNull() ? null : json.asText();
        }
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        json.forEachEntry((name, value) -> map.put(name, plain(value)));
        return map;
    }
}
