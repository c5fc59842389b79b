package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.networknt.schema.SpecificationVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A subschema within its bundle. Two are equal if they are the same subschema. */
final class Node {
    static final Set<String> SINCE_2019 = Set.of(
            "dependentRequired",
            "dependentSchemas",
            "unevaluatedItems",
            "unevaluatedProperties",
            "minContains",
            "maxContains");

    private final JsonNode json;
    private final Bundle bundle;
    private final SpecificationVersion draft;

    /** {@code draft} is that of the enclosing schema. */
    Node(JsonNode json, Bundle bundle, SpecificationVersion draft) {
        this.json = json;
        this.bundle = bundle;
        this.draft = bundle.draft(json, draft);
    }

    JsonNode json() {
        return json;
    }

    Node with(JsonNode other) {
        return new Node(other, bundle, draft);
    }

    SpecificationVersion draft() {
        return draft;
    }

    Bundle bundle() {
        return bundle;
    }

    boolean isFalse() {
        return json.isBoolean() && !json.booleanValue();
    }

    /** Missing if the schema lacks the keyword, or its draft ignores it. */
    JsonNode get(String keyword) {
        if (keyword.isEmpty() || !json.has(keyword)) {
            return MissingNode.getInstance();
        }
        boolean ignored = (Keywords.isOnlyReference(json, draft) && !keyword.equals("$ref"))
                || switch (keyword) {
                    case "prefixItems" -> draft != SpecificationVersion.DRAFT_2020_12;
                    case "additionalItems" -> draft == SpecificationVersion.DRAFT_2020_12;
                    case "const", "contains", "propertyNames" -> draft == SpecificationVersion.DRAFT_4;
                    case "if", "then", "else" ->
                        draft.getOrder() < SpecificationVersion.DRAFT_7.getOrder() || !json.has("if");
                    default ->
                        SINCE_2019.contains(keyword)
                                && draft.getOrder() < SpecificationVersion.DRAFT_2019_09.getOrder();
                };
        return ignored ? MissingNode.getInstance() : json.path(keyword);
    }

    boolean has(String keyword) {
        return !get(keyword).isMissingNode();
    }

    /** A missing subschema accepts everything. */
    Node child(String keyword) {
        return with(get(keyword));
    }

    List<Node> children(String keyword) {
        return get(keyword).valueStream().map(this::with).toList();
    }

    Optional<Node> target() {
        return has("$ref") ? Optional.of(with(bundle.target(json))) : Optional.empty();
    }

    /** The subschemas that a value must also match. */
    List<Node> parts() {
        return Stream.concat(target().stream(), children("allOf").stream()).toList();
    }

    /** The subschemas that may apply to the same value, apart from {@code not}. */
    List<Node> inPlace() {
        List<Node> applying = new ArrayList<>(parts());
        applying.addAll(children("anyOf"));
        applying.addAll(children("oneOf"));
        Stream.of("if", "then", "else").filter(this::has).map(this::child).forEach(applying::add);
        applying.addAll(named("dependencies").values());
        applying.addAll(named("dependentSchemas").values());
        return applying.stream().filter(schema -> schema.json.isObject()).toList();
    }

    /** The values of {@code const} or {@code enum}. */
    Optional<List<JsonNode>> values() {
        if (!has("const") && !has("enum")) {
            return Optional.empty();
        }
        Stream<JsonNode> listed = has("enum") ? get("enum").valueStream() : Stream.of(get("const"));
        String only = Canonical.of(get("const"));
        return Optional.of(
                listed.filter(value -> !has("const") || Canonical.of(value).equals(only))
                        .toList());
    }

    Set<String> required() {
        return get("required").valueStream().map(JsonNode::asText).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    Map<String, Node> named(String keyword) {
        Map<String, Node> named = new LinkedHashMap<>();
        get(keyword).forEachEntry((name, schema) -> named.put(name, with(schema)));
        return named;
    }

    /** Whether it has subschemas for properties that it does not list. */
    boolean hasWildcard() {
        return has("additionalProperties") || has("patternProperties") || has("unevaluatedProperties");
    }

    /** The number of elements that have subschemas of their own. */
    int prefixLength() {
        return get("items").isArray() ? get("items").size() : get("prefixItems").size();
    }

    Node element(int index) {
        boolean tuple = get("items").isArray();
        return index < prefixLength()
                ? with(get(tuple ? "items" : "prefixItems").get(index))
                : child(tuple ? "additionalItems" : "items");
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Equal text in two places can mean two things.
    public boolean equals(@Nullable Object other) {
        return other instanceof Node node && json == node.json && bundle == node.bundle;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(json);
    }
}
