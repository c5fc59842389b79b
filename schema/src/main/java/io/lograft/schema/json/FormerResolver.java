package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.SpecificationVersion;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Resolves each {@code $ref} as release 0.2.0 does, where all documents share their names and have the root's draft. */
final class FormerResolver {
    private final JsonNode root;
    private final SpecificationVersion draft;
    private final Map<String, JsonNode> named = new HashMap<>();
    private final IdentityHashMap<JsonNode, URI> bases = new IdentityHashMap<>();
    private final Deque<JsonNode> referring = new ArrayDeque<>();
    private boolean mixesDrafts;

    FormerResolver(JsonNode root) {
        this.root = root;
        this.draft = Document.draftOf(root).orElse(SpecificationVersion.DRAFT_7);
        named.put(Document.UNNAMED.toString(), root);
        index(root, Document.UNNAMED);
    }

    void add(String name, JsonNode document) {
        URI base = Document.resolve(bases.getOrDefault(root, Document.UNNAMED), name);
        named.put(name, document);
        named.putIfAbsent(base.toString(), document);
        index(document, base);
    }

    /** Whether there is one draft, and each {@code $ref} has a target, which equals the one given for it, if any. */
    boolean agreesWith(IdentityHashMap<JsonNode, JsonNode> targets) {
        while (!referring.isEmpty()) {
            JsonNode node = referring.pop();
            JsonNode target = target(node);
            if (target == null || !target.equals(targets.getOrDefault(node, target))) {
                return false;
            }
        }
        return !mixesDrafts;
    }

    private void index(JsonNode node, URI outer) {
        if (!node.isObject() || bases.containsKey(node)) {
            return;
        }
        mixesDrafts |= Document.draftOf(node).orElse(draft) != draft;
        String id =
                node.path(draft == SpecificationVersion.DRAFT_4 ? "id" : "$id").asText();
        URI base = id.isEmpty() || id.startsWith("#") ? outer : Document.resolve(outer, id.replaceFirst("#.*", ""));
        bases.put(node, base);
        named.putIfAbsent(base + (id.startsWith("#") ? id : ""), node);
        if (node.has("$anchor")) {
            named.putIfAbsent(base + "#" + node.path("$anchor").asText(), node);
        }
        if (node.has("$ref")) {
            referring.add(node);
        }
        for (Map.Entry<String, JsonNode> keyword : node.properties()) {
            Keywords.subschemas(keyword.getKey(), keyword.getValue()).forEach(child -> index(child, base));
        }
    }

    private @Nullable JsonNode target(JsonNode node) {
        String[] parts = (node.path("$ref").asText() + "#").split("#", -1);
        URI base = Objects.requireNonNull(bases.get(node));
        JsonNode resource = named.getOrDefault(
                parts[0], named.get((parts[0].isEmpty() ? base : Document.resolve(base, parts[0])).toString()));
        if (resource == null) {
            return null;
        }
        URI resourceBase = bases.getOrDefault(resource, base);
        JsonNode target = parts[1].isEmpty() || parts[1].startsWith("/")
                ? resource.at(Document.decoded(parts[1]))
                : named.get(resourceBase + "#" + parts[1]);
        if (target == null || (!target.isObject() && !target.isBoolean())) {
            return null;
        }
        index(target, resourceBase);
        return target;
    }
}
