package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.stream.Stream;

/** The disjoint kinds of JSON values. */
enum Kind {
    NULL,
    BOOLEAN,
    INTEGER,
    FRACTION,
    STRING,
    ARRAY,
    OBJECT;

    static Kind of(JsonNode value) {
        return switch (value.getNodeType()) {
            case BOOLEAN -> BOOLEAN;
            case NUMBER -> value.canConvertToExactIntegral() ? INTEGER : FRACTION;
            case STRING -> STRING;
            case ARRAY -> ARRAY;
            case OBJECT -> OBJECT;
            default -> NULL;
        };
    }

    /** Whether the schema's own {@code type} allows this kind. */
    boolean fits(Node schema) {
        JsonNode type = schema.get("type");
        return !schema.isFalse()
                && (type.isMissingNode()
                        || (type.isArray() ? type.valueStream() : Stream.of(type))
                                .map(JsonNode::asText)
                                .anyMatch(
                                        name -> name.equals(toString()) || (this == INTEGER && name.equals("number"))));
    }

    @Override
    public String toString() {
        return this == FRACTION ? "number" : name().toLowerCase(Locale.ROOT);
    }
}
