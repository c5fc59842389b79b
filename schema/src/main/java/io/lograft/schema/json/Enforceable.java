package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.base.text.Values;
import io.lograft.schema.model.Limits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds what would keep a schema from being applied to a record, although it matches its meta-schema. */
final class Enforceable {
    /** How many subschemas apply to the same value below each, in the longest chain. 0 while that is being counted. */
    private final Map<Node, Integer> heights = new HashMap<>();

    private Enforceable() {}

    /** Throws {@code LograftException}. */
    static void check(Bundle bundle) {

        Enforceable enforceable = new Enforceable();
        Set<Node> seen = new HashSet<>();
        List<Node> open = new ArrayList<>(List.of(bundle.root()));
        while (!open.isEmpty()) {
            Node schema = open.remove(open.size() - 1);
            if (schema.json().isObject() && seen.add(schema)) {
                checkPatterns(schema);
                enforceable.height(schema, 1, "");
                schema.target().ifPresent(open::add);
                schema.json().forEachEntry((keyword, value) -> {
                    if (Keywords.asserts(keyword) && schema.has(keyword)) {
                        if (!Keywords.holdsSchemas(keyword) && hasInfinity(value)) {
                            throw Limits.invalid(
                                    "a number in " + keyword + " exceeds " + Double.MAX_VALUE + "; use a smaller one");
                        }
                        Keywords.subschemas(keyword, value).forEach(child -> open.add(schema.with(child)));
                    }
                });
            }
        }
    }

    /** Another meta-schema may give the keywords any meaning. */
    static void checkDraft(JsonNode root) {
        String declared = root.path("$schema").asText();
        if (!declared.isEmpty()
                && !declared.contains("json-schema.org/schema")
                && Document.draftOf(root).isEmpty()) {
            throw Limits.invalid(
                    "the $schema " + Values.shown(declared)
                            + " is not supported; name the draft 4, 6, 7, 2019-09 or 2020-12, as in http://json-schema.org/draft-07/schema#");
        }
    }

    private static boolean hasInfinity(JsonNode value) {
        return (value.isDouble() && Double.isInfinite(value.doubleValue()))
                || value.valueStream().anyMatch(Enforceable::hasInfinity);
    }

    private static void checkPatterns(Node schema) {
        JsonNode pattern = schema.get("pattern");
        if (pattern.isTextual()) {
            schema.bundle().pattern(pattern.textValue());
        }
        schema.get("patternProperties").fieldNames().forEachRemaining(schema.bundle()::pattern);
    }

    private int height(Node schema, int depth, String reference) {
        Integer known = heights.putIfAbsent(schema, 0);
        if (known != null && known == 0) {
            throw Limits.invalid("the $ref " + Values.shown(reference)
                    + " leads back to itself without passing to a property or an element; correct it");
        }
        int height = known == null ? 1 : known;
        if (depth + height > Limits.NESTING_MAX) {
            throw Limits.invalid("more than " + Limits.NESTING_MAX
                    + " subschemas apply to one value through each other; simplify the schema");
        }
        if (known == null) {
            List<Node> applying = new ArrayList<>(schema.inPlace());
            if (schema.get("not").isObject()) {
                applying.add(schema.child("not"));
            }
            for (Node next : applying) {
                height = Math.max(
                        height, 1 + height(next, depth + 1, schema.get("$ref").asText(reference)));
            }
            heights.put(schema, height);
        }
        return height;
    }
}
