package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.SpecificationVersion;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.Source;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One registered text while its {@code $ref}s are resolved. They mean the same, whichever schema references the text. */
final class Document {
    static final URI UNNAMED = URI.create("https://schema.invalid/");

    private final Source source;
    private final Function<Source, Document> others;
    private final JsonNode root;
    private final IdentityHashMap<JsonNode, Scope> scopes = new IdentityHashMap<>();
    private final IdentityHashMap<JsonNode, URI> outerBases = new IdentityHashMap<>();

    /** Its resources and anchors, by their URIs. */
    private final Map<String, JsonNode> identified = new HashMap<>();

    private final Map<List<Object>, Place> resources = new HashMap<>();
    private final List<ObjectNode> referring = new ArrayList<>();
    private @Nullable List<Map.Entry<String, Source>> referenced;

    private record Scope(URI base, SpecificationVersion draft) {}

    /** A subschema and the document that has it. */
    static final class Place {
        final Document document;
        final JsonNode json;

        Place(Document document, JsonNode json) {
            this.document = document;
            this.json = json;
        }
    }

    /** @param draft applies unless the text names its own */
    Document(Source source, SpecificationVersion draft, Function<Source, Document> others) {
        this.source = source;
        this.others = others;
        this.root = read(source.text());
        identified.put(UNNAMED.toString(), root);
        index(root, new Scope(UNNAMED, draftOf(root).orElseGet(() -> impliedDraft(root, draft))));
    }

    static JsonNode read(String text) {
        JsonNode schema = JsonText.inexact(text, problem -> Limits.invalid("the schema is " + problem));
        if (!schema.isObject() && !schema.isBoolean()) {
            throw Limits.invalid("a JSON Schema is an object or a boolean, but this is " + JsonText.shown(schema));
        }
        return schema;
    }

    static Optional<SpecificationVersion> draftOf(JsonNode schema) {
        String declared = schema.path("$schema").asText();
        return Stream.of(SpecificationVersion.values())
                .filter(version -> declared.contains(version.getDialectId().replaceAll("https?://|#", "")))
                .findFirst();
    }

    /** Pydantic and OpenAPI 3.1 write draft 2020-12 without saying so. Draft 7 would ignore what only the later drafts have. */
    private static SpecificationVersion impliedDraft(JsonNode root, SpecificationVersion inherited) {
        boolean later = false;
        List<JsonNode> open = new ArrayList<>(List.of(root));
        while (!open.isEmpty()) {
            JsonNode schema = open.remove(open.size() - 1);
            if (schema.path("items").isArray()
                    || schema.has("dependencies")
                    || schema.path("$id").asText().contains("#")) {
                return inherited == SpecificationVersion.DRAFT_2020_12 ? SpecificationVersion.DRAFT_7 : inherited;
            }
            for (Map.Entry<String, JsonNode> keyword : schema.properties()) {
                later |= keyword.getKey().equals("prefixItems") || Node.SINCE_2019.contains(keyword.getKey());
                Keywords.subschemas(keyword.getKey(), keyword.getValue()).forEach(open::add);
            }
        }
        return later ? SpecificationVersion.DRAFT_2020_12 : inherited;
    }

    JsonNode root() {
        return root;
    }

    /** The subschemas with a {@code $ref}. The list grows when one points below an unknown keyword. */
    List<ObjectNode> referring() {
        return referring;
    }

    SpecificationVersion draft(JsonNode schema) {
        return scope(schema).draft;
    }

    private Scope scope(JsonNode schema) {
        return Objects.requireNonNull(scopes.get(schema));
    }

    private void index(JsonNode schema, Scope outer) {
        if (scopes.putIfAbsent(schema, outer) != null || !(schema instanceof ObjectNode node)) {
            return;
        }
        String id = node.path(outer.draft == SpecificationVersion.DRAFT_4 ? "id" : "$id")
                .asText();
        Scope scope = outer;
        if (!id.isEmpty() && !id.startsWith("#")) {
            scope = new Scope(
                    resolve(outer.base, id.replaceFirst("#.*", "")),
                    draftOf(node).orElse(outer.draft));
            identified.putIfAbsent(scope.base.toString(), node);
            scopes.put(node, scope);
            if (Keywords.isOnlyReference(node, scope.draft) && scopes.size() > 1) {
                outerBases.put(node, outer.base);
            }
        }
        for (String anchor : List.of(
                id.replaceFirst("[^#]*#?", ""),
                node.path("$anchor").asText(),
                node.path("$dynamicAnchor").asText())) {
            if (!anchor.isEmpty()) {
                identified.putIfAbsent(scope.base + "#" + anchor, node);
            }
        }
        if (node.has("$dynamicRef") || node.has("$recursiveRef")) {
            throw Limits.invalid("$dynamicRef and $recursiveRef are not supported; use $ref");
        }
        if (node.has("$ref")) {
            referring.add(node);
        }
        for (Map.Entry<String, JsonNode> keyword : node.properties()) {
            for (JsonNode child : Keywords.subschemas(keyword.getKey(), keyword.getValue())) {
                index(child, scope);
            }
        }
    }

    /** Before draft 2019-09, an {@code $id} beside a {@code $ref} is ignored, but bundlers write the two and mean both. */
    Place target(ObjectNode node) {
        String reference = node.get("$ref").asText();
        URI outer = outerBases.get(node);
        try {
            return target(reference, outer == null ? scope(node).base : outer);
        } catch (LograftException unresolved) {
            return target(reference, scope(node).base);
        }
    }

    private Place target(String reference, URI base) {
        String[] parts = (reference + "#").split("#", -1);
        Place resource = resources.computeIfAbsent(List.of(base, parts[0]), key -> resource(base, parts[0]));
        Document owner = resource.document;
        Scope scope = owner.scope(resource.json);
        JsonNode target = parts[1].isEmpty() || decoded(parts[1]).startsWith("/")
                ? resource.json.at(decoded(parts[1]))
                : owner.identified.get(scope.base + "#" + parts[1]);
        if (target == null || (!target.isObject() && !target.isBoolean())) {
            throw Limits.invalid("the $ref " + Values.shown(reference) + " points to no schema; correct it");
        }
        owner.index(target, scope);
        return new Place(owner, target);
    }

    /** A reference of that name goes first, then the document's own resources, then those of what it references. */
    private Place resource(URI base, String name) {
        URI uri = name.isEmpty() ? base : resolve(base, name);
        Source named = name.isEmpty() ? null : source.references().get(name);
        if (named != null) {
            return rootOf(named);
        }
        JsonNode own = identified.get(uri.toString());
        if (own != null) {
            return new Place(this, own);
        }
        referenced = referenced == null ? source.nearestFirst() : referenced;
        for (Map.Entry<String, Source> reference : referenced) {
            URI location = resolve(scope(root).base, reference.getKey());
            if (reference.getKey().equals(name) || location.equals(uri)) {
                return rootOf(reference.getValue());
            }
        }
        for (Map.Entry<String, Source> reference : referenced) {
            Document other = others.apply(reference.getValue());
            URI folder = resolve(resolve(scope(root).base, reference.getKey()), ".");
            JsonNode found = other.identified.getOrDefault(
                    uri.toString(),
                    other.identified.get(UNNAMED.resolve(folder.relativize(uri)).toString()));
            if (found != null) {
                return new Place(other, found);
            }
        }
        throw Limits.invalid("the schema refers to " + Values.shown(name)
                + ", and nothing is ever downloaded; register that schema, and add a reference of that name");
    }

    private Place rootOf(Source other) {
        Document document = others.apply(other);
        return new Place(document, document.root);
    }

    static String decoded(String pointer) {
        try {
            return URLDecoder.decode(pointer.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return pointer;
        }
    }

    static URI resolve(URI base, String name) {
        try {
            return base.resolve(name);
        } catch (IllegalArgumentException notAUri) {
            return base.resolve(URLEncoder.encode(name, StandardCharsets.UTF_8));
        }
    }
}
