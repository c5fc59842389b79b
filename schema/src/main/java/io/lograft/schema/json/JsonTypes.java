package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.DataType.Field;
import io.lograft.schema.model.DataType.Form;
import io.lograft.schema.model.DataType.Kind;
import io.lograft.schema.model.DataType.Notes;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.Steps;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@link DataType} of a JSON Schema, with the annotations of Confluent's converter. */
final class JsonTypes {
    static final String LOGICAL = "org.apache.kafka.connect.data.";

    private final Set<Node> enclosing = new HashSet<>();
    private final DataType.Budget budget = new DataType.Budget();

    private JsonTypes() {}

    static DataType of(Bundle bundle) {
        return new JsonTypes().type(bundle.root(), 0);
    }

    private DataType type(Node node, int depth) {
        Set<Node> parts = new LinkedHashSet<>();
        collect(node, parts);
        if (parts.stream().anyMatch(enclosing::contains) || !enclosing.add(node)) {
            return DataType.of(Kind.ANY).orNull(true);
        }
        DataType type = merged(List.copyOf(parts), Steps.deeper(depth));
        enclosing.remove(node);
        return type;
    }

    private void collect(Node node, Set<Node> parts) {
        Deque<Node> open = new ArrayDeque<>(List.of(node));
        while (!open.isEmpty()) {
            Node next = open.removeFirst();
            budget.take();
            if (parts.add(next)) {
                open.addAll(next.parts());
            }
        }
    }

    private static JsonNode first(List<Node> parts, String keyword) {
        return parts.stream()
                .filter(part -> part.has(keyword))
                .findFirst()
                .orElse(parts.get(0))
                .get(keyword);
    }

    private DataType merged(List<Node> parts, int depth) {
        JsonNode declared = first(parts, "type");
        Set<String> names = (declared.isArray() ? declared.valueStream() : Stream.of(declared))
                .filter(JsonNode::isTextual)
                .map(JsonNode::asText)
                .collect(Collectors.toCollection(HashSet::new));
        if (names.isEmpty() && !first(parts, "properties").isMissingNode()) {
            names.add("object");
        }
        if (names.isEmpty()) {
            return untyped(parts, depth);
        }
        boolean nullable = names.remove("null");
        if (names.contains("number")) {
            names.remove("integer");
        }
        ObjectNode properties = JsonText.MAPPER.createObjectNode();
        Stream.of("connect.version", "connect.parameters").forEach(key -> properties.set(key, first(parts, key)));
        Notes notes = Notes.read(
                properties,
                first(parts, "title").textValue(),
                first(parts, "description").textValue());
        return (names.size() == 1 ? shape(names.iterator().next(), parts, notes, depth) : DataType.of(Kind.ANY))
                .with(notes)
                .orNull(nullable);
    }

    private DataType untyped(List<Node> parts, int depth) {
        List<JsonNode> values = parts.stream()
                .flatMap(part -> part.values().stream())
                .findFirst()
                .orElse(List.of());
        if (!values.isEmpty() && values.stream().allMatch(value -> value.isTextual() || value.isNull())) {
            return DataType.of(Kind.STRING).orNull(values.stream().anyMatch(JsonNode::isNull));
        }
        List<Node> branches = parts.stream()
                .flatMap(part -> Stream.concat(part.children("oneOf").stream(), part.children("anyOf").stream()))
                .toList();
        List<Node> others = branches.stream()
                .filter(branch -> !branch.get("type").asText().equals("null"))
                .toList();
        return others.size() == 1
                ? type(others.get(0), depth).orNull(branches.size() > 1)
                : DataType.of(Kind.ANY).orNull(true);
    }

    private DataType shape(String name, List<Node> parts, Notes notes, int depth) {
        String connectType = first(parts, "connect.type").asText();
        String title = String.valueOf(notes.name());
        String scale = notes.parameters().getOrDefault("scale", "");
        if (title.equals(LOGICAL + "Decimal") && scale.matches("-?[0-9]{1,3}")) {
            String precision = notes.parameters().getOrDefault("connect.decimal.precision", "");
            return DataType.decimal(
                            precision.matches("[0-9]{1,4}") ? Integer.parseInt(precision) : 64, Integer.parseInt(scale))
                    .in(Form.CONNECT);
        }
        if (Set.of(LOGICAL + "Date", LOGICAL + "Time", LOGICAL + "Timestamp").contains(title)) {
            return DataType.of(Kind.valueOf(title.substring(LOGICAL.length()).toUpperCase(Locale.ROOT)))
                    .in(Form.CONNECT);
        }
        return switch (name) {
            case "boolean" -> DataType.of(Kind.BOOLEAN);
            case "integer" -> DataType.of(DataType.narrowed(Kind.INT64, connectType));
            case "number" -> DataType.of(DataType.narrowed(Kind.FLOAT64, connectType));
            case "string" -> DataType.of(connectType.equals("bytes") ? Kind.BYTES : Kind.STRING);
            case "array" -> array(parts, connectType.equals("map"), depth);
            case "object" -> object(parts, depth);
            default -> DataType.of(Kind.ANY);
        };
    }

    private DataType array(List<Node> parts, boolean entries, int depth) {
        Node holder = parts.stream()
                .filter(part -> part.has("items") || part.has("prefixItems"))
                .findFirst()
                .orElse(parts.get(0));
        DataType element =
                holder.prefixLength() > 0 ? DataType.of(Kind.ANY).orNull(true) : type(holder.element(0), depth);
        return DataType.of(Kind.ARRAY, element)
                .in(
                        entries
                                        && element.field("key").isPresent()
                                        && element.field("value").isPresent()
                                ? Form.ENTRIES
                                : Form.PLAIN);
    }

    private DataType object(List<Node> parts, int depth) {
        Map<String, Node> properties = new LinkedHashMap<>();
        parts.forEach(part -> part.named("properties").forEach(properties::putIfAbsent));
        if (properties.isEmpty()) {
            JsonNode values = first(parts, "additionalProperties");
            if (values.isObject()) {
                return DataType.of(Kind.MAP, type(parts.get(0).with(values), depth));
            }
            return values.isBoolean() && !values.booleanValue() ? DataType.struct(List.of()) : DataType.of(Kind.ANY);
        }
        Set<String> required =
                parts.stream().flatMap(part -> part.required().stream()).collect(Collectors.toSet());
        return DataType.struct(properties.entrySet().stream()
                .sorted(Comparator.comparing(property ->
                        property.getValue().json().path("connect.index").asInt(Integer.MAX_VALUE)))
                .map(property -> {
                    DataType type = type(property.getValue(), depth);
                    boolean omissible = !required.contains(property.getKey());
                    return new Field(
                            property.getKey(),
                            type.orNull(omissible),
                            omissible && (!type.optional() || type.kind() == Kind.ANY));
                })
                .toList());
    }
}
