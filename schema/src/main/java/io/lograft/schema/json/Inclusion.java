package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.lograft.schema.model.Incompatibility;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.RecordMismatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Proves that a reader's schema accepts every value that a writer's accepts. What cannot be proved is reported as incompatible. */
final class Inclusion {
    private static final int STEPS_MAX = 2_000_000;

    /** Groups of keywords that the writer must repeat. */
    private static final List<List<String>> REPEATED =
            List.of(List.of("if", "then", "else"), List.of("contains", "minContains", "maxContains"));

    private final Set<List<Object>> assumed = new HashSet<>();
    private int steps;

    private Inclusion() {}

    static List<Incompatibility> problems(Bundle reader, Bundle writer) {
        try {
            return new Inclusion().check(new Node(reader.root(), reader), List.of(new Node(writer.root(), writer)), "");
        } catch (RecordMismatch undecided) {
            return problem("", "UNDECIDED", String.valueOf(undecided.getMessage()));
        }
    }

    private void step() {
        if (++steps > STEPS_MAX) {
            throw new RecordMismatch(
                    "the schemas have too many combinations to compare; simplify them, or use the level NONE");
        }
    }

    /** The writer's values match all of its schemas. */
    private List<Incompatibility> check(Node reader, List<Node> writers, String path) {
        if ((!reader.json().isObject() && !reader.isFalse())
                || writers.stream().anyMatch(writer -> Equivalence.of(reader, writer, this::step))) {
            return List.of();
        }
        // A recursive schema comes back to the same pair for a smaller value.
        List<Object> pair = List.of(reader, Set.copyOf(writers));
        if (!assumed.add(pair)) {
            return List.of();
        }
        Set<Incompatibility> problems = new LinkedHashSet<>();
        for (Shape shape : Shape.of(writers, this::step)) {
            if (problems.isEmpty()) {
                problems.addAll(check(reader, shape, path));
            }
        }
        assumed.remove(pair);
        return problems.stream().limit(Incompatibility.REPORTED_MAX).toList();
    }

    private List<Incompatibility> check(Node reader, Shape writer, String path) {
        step();
        if (!writer.kind().fits(reader)) {
            return problem(
                    path, "TYPE_NARROWED", "the writer allows the type " + writer.kind() + ", and the reader does not");
        }
        List<Incompatibility> problems = new ArrayList<>(values(reader, writer, path));
        for (String keyword : Scalars.narrowed(reader, writer)) {
            problems.addAll(problem(
                    path, rule(keyword), "the reader's " + keyword + " excludes values that the writer allows"));
        }
        if (writer.kind() == Kind.OBJECT) {
            problems.addAll(properties(reader, writer, path));
            problems.addAll(dependencies(reader, writer, path));
        } else if (writer.kind() == Kind.ARRAY) {
            problems.addAll(elements(reader, writer, path));
        }
        reader.parts().forEach(part -> problems.addAll(check(part, writer, path)));
        problems.addAll(alternatives(reader, "anyOf", writer, path));
        problems.addAll(alternatives(reader, "oneOf", writer, path));
        if (reader.has("not") && !excludes(reader.child("not"), writer)) {
            problems.addAll(
                    problem(path, "NOT_TYPE_EXTENDED", "the reader's not may exclude values that the writer allows"));
        }
        problems.addAll(repeated(reader, writer, path));
        return problems;
    }

    private static String rule(String keyword) {
        return keyword.replaceAll("([A-Z])", "_$1").toUpperCase(Locale.ROOT) + "_NARROWED";
    }

    private List<Incompatibility> values(Node reader, Shape writer, String path) {
        Optional<List<JsonNode>> allowed = reader.values();
        if (allowed.isEmpty()) {
            return List.of();
        }
        List<JsonNode> written = writer.value().map(List::of).orElseGet(() -> switch (writer.kind()) {
            case NULL -> List.of(NullNode.getInstance());
            case BOOLEAN -> List.of(BooleanNode.TRUE, BooleanNode.FALSE);
            default -> List.of();
        });
        return !written.isEmpty() && written.stream().allMatch(value -> lists(allowed.get(), value))
                ? List.of()
                : problem(
                        path,
                        "ENUM_ARRAY_NARROWED",
                        "the reader does not list "
                                + writer.value().map(JsonText::shown).orElse("every " + writer.kind()));
    }

    private boolean lists(List<JsonNode> values, JsonNode value) {
        steps += values.size() / 100;
        return values.stream().anyMatch(each -> Node.same(each, value));
    }

    private List<Incompatibility> properties(Node reader, Shape writer, String path) {
        List<Incompatibility> problems = new ArrayList<>();
        Set<String> required = writer.required();
        reader.required().stream()
                .filter(name -> !required.contains(name))
                .forEach(name -> problems.addAll(problem(
                        Incompatibility.child(path, name),
                        "REQUIRED_ATTRIBUTE_ADDED",
                        "the reader requires it, and the writer does not")));
        Set<String> names = new LinkedHashSet<>(reader.named("properties").keySet());
        writer.all().forEach(schema -> names.addAll(schema.named("properties").keySet()));
        for (String name : names) {
            step();
            reader.property(name)
                    .forEach(schema ->
                            problems.addAll(property(schema, writer, name, Incompatibility.child(path, name))));
        }
        // The remaining names are in neither list of properties.
        String others = Incompatibility.child(path, "*");
        reader.named("patternProperties")
                .forEach((pattern, schema) -> problems.addAll(anyWriter(
                        writer,
                        own -> own.get("patternProperties").has(pattern)
                                ? check(
                                        schema,
                                        List.of(own.with(
                                                own.get("patternProperties").get(pattern))),
                                        others)
                                : unlisted(schema, own, Set.of(), others))));
        problems.addAll(anyWriter(
                writer,
                own -> unlisted(
                        reader.child("additionalProperties"),
                        own,
                        reader.named("patternProperties").keySet(),
                        others)));
        if (reader.has("propertyNames")) {
            List<Node> strings = new ArrayList<>(
                    List.of(reader.with(JsonText.MAPPER.createObjectNode().put("type", "string"))));
            writer.all().forEach(schema -> strings.add(schema.child("propertyNames")));
            problems.addAll(check(reader.child("propertyNames"), strings, others));
        }
        return problems;
    }

    private List<Incompatibility> property(Node reader, Shape writer, String name, String path) {
        List<Node> written = writer.property(name);
        List<Incompatibility> problems = check(reader, written, path);
        if (!problems.isEmpty() && reader.isFalse()) {
            return problem(
                    path,
                    "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL",
                    "the writer allows it, and the reader forbids it");
        }
        if (!problems.isEmpty()
                && written.stream().allMatch(schema -> schema.json().isEmpty())) {
            return problem(
                    path,
                    "PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL",
                    "the writer allows any value for it; only schemas with additionalProperties: false can gain properties");
        }
        return problems;
    }

    /** Checks the properties that one of the writer's schemas does not list, except those that match the given patterns. */
    private List<Incompatibility> unlisted(Node reader, Node writer, Set<String> except, String path) {
        List<Node> written = new ArrayList<>(List.of(writer.child("additionalProperties")));
        writer.named("patternProperties").forEach((pattern, schema) -> {
            if (!except.contains(pattern)) {
                written.add(schema);
            }
        });
        return written.stream()
                        .allMatch(schema -> check(reader, List.of(schema), path).isEmpty())
                ? List.of()
                : problem(
                        path,
                        "ADDITIONAL_PROPERTIES_NARROWED",
                        "the writer allows further properties that the reader does not");
    }

    /** One of the writer's schemas is proof enough. */
    private static List<Incompatibility> anyWriter(Shape writer, Function<Node, List<Incompatibility>> check) {
        return writer.all().stream()
                .map(check)
                .min(Comparator.comparingInt(List::size))
                .orElseThrow();
    }

    private List<Incompatibility> dependencies(Node reader, Shape writer, String path) {
        List<Incompatibility> problems = new ArrayList<>();
        dependencies(reader).forEach(wanted -> {
            String name = wanted.getKey();
            List<Node> present = new ArrayList<>(writer.all());
            present.add(requiring(reader, JsonText.MAPPER.createArrayNode().add(name)));
            writer.all().stream()
                    .flatMap(Inclusion::dependencies)
                    .filter(own -> own.getKey().equals(name))
                    .forEach(own -> present.add(own.getValue()));
            if (!Shape.of(writer.property(name), this::step).isEmpty()
                    && !check(wanted.getValue(), present, path).isEmpty()) {
                problems.addAll(problem(
                        Incompatibility.child(path, name),
                        "DEPENDENCY_NARROWED",
                        "the reader demands more than the writer where it is present"));
            }
        });
        return problems;
    }

    private static Stream<Map.Entry<String, Node>> dependencies(Node schema) {
        return Stream.of("dependencies", "dependentRequired", "dependentSchemas")
                .flatMap(keyword -> schema.get(keyword).propertyStream())
                .map(entry -> Map.entry(
                        entry.getKey(),
                        entry.getValue().isArray()
                                ? requiring(schema, entry.getValue())
                                : schema.with(entry.getValue())));
    }

    private static Node requiring(Node beside, JsonNode names) {
        return beside.with(
                JsonText.MAPPER.createObjectNode().put("type", "object").set("required", names));
    }

    private List<Incompatibility> elements(Node reader, Shape writer, String path) {
        int prefix = Math.max(
                reader.prefixLength(),
                writer.all().stream().mapToInt(Node::prefixLength).max().orElse(0));
        int possible = writer.all().stream()
                .mapToInt(schema -> schema.get("maxItems").asInt(Integer.MAX_VALUE))
                .min()
                .orElseThrow();
        return IntStream.range(0, Math.min(prefix + 1, possible))
                .mapToObj(i -> check(reader.element(i), writer.element(i), path + "[" + (i < prefix ? i : "") + "]"))
                .flatMap(List::stream)
                .toList();
    }

    private List<Incompatibility> alternatives(Node reader, String keyword, Shape writer, String path) {
        if (!reader.has(keyword)) {
            return List.of();
        }
        List<Node> branches = reader.children(keyword);
        List<Incompatibility> closest = problem(
                path,
                "SUM_TYPE_NARROWED",
                "no branch of the reader's " + keyword + " accepts the writer's " + writer.kind());
        for (Node branch : branches) {
            List<Incompatibility> problems = check(branch, writer, path);
            if (problems.isEmpty()) {
                return keyword.equals("anyOf")
                                || branches.stream()
                                                .filter(other -> !excludes(other, writer))
                                                .count()
                                        <= 1
                        ? List.of()
                        : problem(
                                path,
                                "ONE_OF_AMBIGUOUS",
                                "a value may match several branches of the reader's oneOf; use anyOf, or a distinct const in each");
            }
            if (!problems.get(0).path().equals(path) && !excludes(branch, writer)) {
                closest = problems;
            }
        }
        return closest;
    }

    /** Whether no value of the shape matches the schema. */
    private boolean excludes(Node schema, Shape shape) {
        step();
        return !shape.kind().fits(schema)
                || schema.values()
                        .filter(values -> shape.value()
                                .map(value -> !lists(values, value))
                                .orElseGet(() -> values.stream().noneMatch(value -> Kind.of(value) == shape.kind())))
                        .isPresent()
                || Scalars.excludes(schema, shape)
                || (shape.kind() == Kind.OBJECT && excludesByProperty(schema, shape))
                || schema.parts().stream().anyMatch(part -> excludes(part, shape))
                || Stream.of("anyOf", "oneOf")
                        .anyMatch(keyword -> schema.has(keyword)
                                && schema.children(keyword).stream().allMatch(branch -> excludes(branch, shape)))
                || shape.none().stream().anyMatch(excluded -> includes(excluded, schema));
    }

    /** An assumption of the enclosing proof does not hold under a negation. */
    private boolean includes(Node larger, Node smaller) {
        Inclusion apart = new Inclusion();
        apart.steps = steps;
        boolean included = apart.check(larger, List.of(smaller), "").isEmpty();
        steps = apart.steps;
        return included;
    }

    private boolean excludesByProperty(Node schema, Shape shape) {
        for (String name : Stream.concat(shape.required().stream(), schema.required().stream())
                .toList()) {
            List<Object> pair = List.of(schema, name, shape.property(name));
            if (assumed.add(pair)) {
                boolean excluded = Shape.of(shape.property(name), this::step).stream()
                        .allMatch(value -> schema.property(name).stream().anyMatch(own -> excludes(own, value)));
                assumed.remove(pair);
                if (excluded) {
                    return true;
                }
            }
        }
        return false;
    }

    private List<Incompatibility> repeated(Node reader, Shape writer, String path) {
        for (List<String> group : REPEATED) {
            boolean applies = reader.has(group.get(0)) && (writer.kind() == Kind.ARRAY || group.contains("if"));
            if (applies && writer.all().stream().noneMatch(own -> Equivalence.in(group, reader, own, this::step))) {
                return problem(path, rule(group.get(0)), "the writer must have the same " + String.join(", ", group));
            }
        }
        String unevaluated = writer.kind() == Kind.ARRAY ? "unevaluatedItems" : "unevaluatedProperties";
        if ((writer.kind() == Kind.ARRAY || writer.kind() == Kind.OBJECT)
                && reader.has(unevaluated)
                && writer.all().stream().noneMatch(own -> Equivalence.of(reader, own, this::step))) {
            return problem(
                    path,
                    rule(unevaluated),
                    "a schema with " + unevaluated + " cannot change; use additionalProperties or items");
        }
        return List.of();
    }

    private static List<Incompatibility> problem(String path, String rule, String detail) {
        return List.of(new Incompatibility(path, rule, detail));
    }
}
