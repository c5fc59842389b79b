package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.SpecificationVersion;
import java.util.List;
import java.util.Set;

/** The keywords of all drafts, by what they hold. */
final class Keywords {
    private static final Set<String> SCHEMA_MAPS =
            Set.of("properties", "patternProperties", "definitions", "$defs", "dependencies", "dependentSchemas");
    private static final Set<String> SCHEMAS = Set.of(
            "additionalProperties",
            "additionalItems",
            "items",
            "prefixItems",
            "contains",
            "propertyNames",
            "not",
            "if",
            "then",
            "else",
            "allOf",
            "anyOf",
            "oneOf",
            "unevaluatedItems",
            "unevaluatedProperties");
    private static final Set<String> ASSERTIONS = Set.of(
            "type",
            "enum",
            "const",
            "minimum",
            "maximum",
            "exclusiveMinimum",
            "exclusiveMaximum",
            "multipleOf",
            "minLength",
            "maxLength",
            "pattern",
            "minItems",
            "maxItems",
            "uniqueItems",
            "minContains",
            "maxContains",
            "minProperties",
            "maxProperties",
            "required",
            "dependentRequired",
            "$ref");

    private Keywords() {}

    /** Whether the keyword can make a value invalid. */
    static boolean asserts(String keyword) {
        return ASSERTIONS.contains(keyword)
                || (holdsSchemas(keyword) && !keyword.equals("definitions") && !keyword.equals("$defs"));
    }

    static boolean holdsSchemas(String keyword) {
        return SCHEMAS.contains(keyword) || SCHEMA_MAPS.contains(keyword);
    }

    static boolean holdsNamedSchemas(String keyword) {
        return SCHEMA_MAPS.contains(keyword);
    }

    static Iterable<JsonNode> subschemas(String keyword, JsonNode value) {
        if (!holdsSchemas(keyword)) {
            return List.of();
        }
        return value.isArray() || holdsNamedSchemas(keyword) ? value : List.of(value);
    }

    /** Before draft 2019-09, the keywords beside a {@code $ref} are ignored. */
    static boolean isOnlyReference(JsonNode schema, SpecificationVersion draft) {
        return draft.getOrder() < SpecificationVersion.DRAFT_2019_09.getOrder() && schema.has("$ref");
    }
}
