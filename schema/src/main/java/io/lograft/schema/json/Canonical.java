package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/** A text that is equal for the values that JSON Schema calls equal, such as 1 and 1.0. Sets of texts withstand colliding hashes. */
final class Canonical {
    private Canonical() {}

    static String of(JsonNode value) {
        StringBuilder text = new StringBuilder();
        append(value, text);
        return text.toString();
    }

    private static void append(JsonNode value, StringBuilder text) {
        if (value.isObject()) {
            text.append('{');
            value.propertyStream().sorted(Map.Entry.comparingByKey()).forEach(property -> {
                append(property.getKey(), text);
                append(property.getValue(), text);
            });
            text.append('}');
        } else if (value.isArray()) {
            text.append('[');
            value.forEach(element -> append(element, text));
            text.append(']');
        } else if (value.isTextual()) {
            append(value.textValue(), text);
        } else {
            text.append(value.isNumber() ? Scalars.decimal(value).stripTrailingZeros() : value.asText())
                    .append(',');
        }
    }

    private static void append(String string, StringBuilder text) {
        text.append(string.length()).append(':').append(string);
    }
}
