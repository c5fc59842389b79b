package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.schema.model.JsonText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes a bundle as one document for the validator. It has only the keywords that assert something, each subschema once, and
 * every {@code $ref} as a local pointer.
 */
final class Assertions {
    private final List<Node> targets = new ArrayList<>();
    private final Map<Node, Integer> numbers = new HashMap<>();

    private Assertions() {}

    static JsonNode of(Bundle bundle) {
        Assertions assertions = new Assertions();
        ObjectNode document = assertions
                .reference(bundle.root())
                .put("$schema", bundle.root().draft().getDialectId());
        ObjectNode definitions = document.putObject("definitions");
        for (int i = 0; i < assertions.targets.size(); i++) {
            Node target = assertions.targets.get(i);
            JsonNode copy = assertions.copy(target);
            if (target.draft() != bundle.root().draft() && copy instanceof ObjectNode object) {
                object.put("$schema", target.draft().getDialectId());
            }
            definitions.set(Integer.toString(i), copy);
        }
        return document;
    }

    private ObjectNode reference(Node target) {
        if (numbers.putIfAbsent(target, targets.size()) == null) {
            targets.add(target);
        }
        return JsonText.MAPPER.createObjectNode().put("$ref", "#/definitions/" + numbers.get(target));
    }

    private JsonNode copy(Node schema) {
        if (!schema.json().isObject()) {
            return schema.json();
        }
        ObjectNode copy = schema.target().map(this::reference).orElseGet(JsonText.MAPPER::createObjectNode);
        schema.json().forEachEntry((keyword, value) -> {
            if (!Keywords.asserts(keyword) || !schema.has(keyword) || keyword.equals("$ref")) {
                return;
            }
            if (Keywords.holdsNamedSchemas(keyword) && value.isObject()) {
                ObjectNode named = copy.putObject(keyword);
                value.forEachEntry((name, child) -> named.set(name, child(schema, child)));
            } else if (Keywords.holdsSchemas(keyword) && value.isArray()) {
                ArrayNode listed = copy.putArray(keyword);
                value.forEach(child -> listed.add(child(schema, child)));
            } else {
                copy.set(keyword, Keywords.holdsSchemas(keyword) ? child(schema, value) : value);
            }
        });
        return copy;
    }

    private JsonNode child(Node parent, JsonNode json) {
        Node child = parent.with(json);
        return json.isObject() && (parent.bundle().isTarget(json) || child.draft() != parent.draft())
                ? reference(child)
                : copy(child);
    }
}
