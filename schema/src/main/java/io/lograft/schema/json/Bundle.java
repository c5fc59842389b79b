package io.lograft.schema.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.SpecificationVersion;
import io.lograft.base.text.Values;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.RecordMismatch;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A schema and its references as one document, in which every {@code $ref} is a local pointer. So the validator has nothing to
 * load, and a schema cannot name a URL or a file.
 */
final class Bundle {
    private static final String DEFINITIONS = "#/definitions/";
    private static final URI UNNAMED = URI.create("https://schema.invalid/");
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

    private final SpecificationVersion draft;
    private final ObjectNode document = JsonText.MAPPER.createObjectNode();
    private final List<JsonNode> targets = new ArrayList<>();
    private final Map<String, JsonNode> named = new HashMap<>();
    private final IdentityHashMap<JsonNode, URI> bases = new IdentityHashMap<>();
    private final Deque<ObjectNode> referring = new ArrayDeque<>();

    Bundle(String text, Map<String, String> referenced) {
        JsonNode root = read(text);
        String declared = root.path("$schema").asText();
        this.draft = Stream.of(SpecificationVersion.values())
                .filter(version -> declared.contains(version.getDialectId().replaceAll("https?://|#", "")))
                .findFirst()
                .orElse(SpecificationVersion.DRAFT_7);
        named.put(UNNAMED.toString(), root);
        index(root, UNNAMED);
        referenced.forEach((name, source) -> {
            JsonNode other = read(source);
            URI base = resolve(bases.getOrDefault(root, UNNAMED), name);
            named.put(name, other);
            named.putIfAbsent(base.toString(), other);
            index(other, base);
        });
        IdentityHashMap<JsonNode, Integer> numbers = new IdentityHashMap<>();
        numbers.put(root, 0);
        targets.add(root);
        while (!referring.isEmpty()) {
            ObjectNode node = referring.pop();
            JsonNode target = find(node);
            if (numbers.putIfAbsent(target, targets.size()) == null) {
                targets.add(target);
            }
            node.put("$ref", DEFINITIONS + numbers.get(target));
        }
        ObjectNode definitions = document.put("$ref", DEFINITIONS + 0).putObject("definitions");
        targets.forEach(target -> definitions.set(Integer.toString(definitions.size()), target));
    }

    static JsonNode read(String text) {
        JsonNode schema = readRecord(text);
        if (!schema.isObject() && !schema.isBoolean()) {
            throw Limits.invalid("a JSON Schema is an object or a boolean, but this is " + JsonText.shown(schema));
        }
        return schema;
    }

    static JsonNode readRecord(String text) {
        try {
            return JsonText.MAPPER.readValue(text, JsonNode.class);
        } catch (JsonProcessingException malformed) {
            throw new RecordMismatch("it is " + JsonText.problem(malformed));
        }
    }

    private void index(JsonNode schema, URI outer) {
        if (!(schema instanceof ObjectNode node) || bases.containsKey(node)) {
            return;
        }
        String idKey = draft == SpecificationVersion.DRAFT_4 ? "id" : "$id";
        String id = node.path(idKey).asText();
        URI base = id.isEmpty() || id.startsWith("#") ? outer : resolve(outer, id.replaceFirst("#.*", ""));
        bases.put(node, base);
        named.putIfAbsent(base + (id.startsWith("#") ? id : ""), node);
        if (node.has("$anchor")) {
            named.putIfAbsent(base + "#" + node.get("$anchor").asText(), node);
        }
        if (node.has("$dynamicRef") || node.has("$recursiveRef")) {
            throw Limits.invalid("$dynamicRef and $recursiveRef are not supported; use $ref");
        }
        node.remove(List.of("id", "$id", "$anchor", "$schema"));
        if (node.has("$ref")) {
            referring.add(node);
        }
        for (Map.Entry<String, JsonNode> keyword : node.properties()) {
            children(keyword.getKey(), keyword.getValue()).forEach(child -> index(child, base));
        }
    }

    static boolean holdsSchemas(String keyword) {
        return SCHEMAS.contains(keyword) || SCHEMA_MAPS.contains(keyword);
    }

    static boolean holdsNamedSchemas(String keyword) {
        return SCHEMA_MAPS.contains(keyword);
    }

    private static Iterable<JsonNode> children(String keyword, JsonNode value) {
        if (!holdsSchemas(keyword)) {
            return List.of();
        }
        return value.isArray() || holdsNamedSchemas(keyword) ? value : List.of(value);
    }

    private JsonNode find(ObjectNode node) {
        String reference = node.get("$ref").asText();
        String[] parts = (reference + "#").split("#", -1);
        URI base = Objects.requireNonNull(bases.get(node));
        JsonNode resource = named.getOrDefault(
                parts[0], named.get((parts[0].isEmpty() ? base : resolve(base, parts[0])).toString()));
        if (resource == null) {
            throw Limits.invalid("the schema refers to " + Values.shown(parts[0])
                    + ", and nothing is ever downloaded; register that schema, and add a reference of that name");
        }
        URI resourceBase = bases.getOrDefault(resource, base);
        JsonNode target = parts[1].isEmpty() || parts[1].startsWith("/")
                ? resource.at(decoded(parts[1]))
                : named.get(resourceBase + "#" + parts[1]);
        if (target == null || (!target.isObject() && !target.isBoolean())) {
            throw Limits.invalid("the $ref " + Values.shown(reference) + " points to no schema; correct it");
        }
        index(target, resourceBase);
        return target;
    }

    private static String decoded(String pointer) {
        try {
            return URLDecoder.decode(pointer.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return pointer;
        }
    }

    private static URI resolve(URI base, String name) {
        try {
            return base.resolve(name);
        } catch (IllegalArgumentException notAUri) {
            return base.resolve(URLEncoder.encode(name, StandardCharsets.UTF_8));
        }
    }

    SpecificationVersion draft() {
        return draft;
    }

    /** Before draft 2019-09, the keywords beside a {@code $ref} are ignored. */
    boolean isOnlyReference(JsonNode node) {
        return node.has("$ref") && draft.getOrder() < SpecificationVersion.DRAFT_2019_09.getOrder();
    }

    JsonNode document() {
        return document;
    }

    JsonNode root() {
        return targets.get(0);
    }

    JsonNode target(JsonNode node) {
        return targets.get(Integer.parseInt(node.path("$ref").asText().substring(DEFINITIONS.length())));
    }
}
