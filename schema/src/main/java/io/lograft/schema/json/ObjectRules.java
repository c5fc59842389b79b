package io.lograft.schema.json;

import static io.lograft.schema.json.Inclusion.problem;
import static io.lograft.schema.json.Inclusion.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.schema.model.Incompatibility;
import io.lograft.schema.model.JsonText;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The part of {@link Inclusion} for a reader's keywords about properties. */
final class ObjectRules {
    private static final String OTHERS = "*";
    private static final List<String> DEPENDENCIES = List.of("dependencies", "dependentRequired", "dependentSchemas");

    private final Inclusion inclusion;
    private final Lookups lookups;
    private final JsonNode anyString = JsonText.MAPPER.createObjectNode().put("type", "string");

    ObjectRules(Inclusion inclusion, Lookups lookups) {
        this.inclusion = inclusion;
        this.lookups = lookups;
    }

    List<Incompatibility> problems(Node reader, Shape writer) {
        List<Incompatibility> problems = new ArrayList<>();
        lookups.steps().takeSmall(4L * reader.get("required").size());
        reader.required().stream()
                .filter(name -> !writer.requires(name))
                .forEach(name -> problems.addAll(within(
                        name, problem("REQUIRED_ATTRIBUTE_ADDED", "the reader requires it, and the writer does not"))));
        Set<String> names = new LinkedHashSet<>(reader.named("properties").keySet());
        if (reader.hasWildcard()) {
            writer.names().forEach(names::add);
        }
        for (String name : names) {
            if (problems.size() < Incompatibility.REPORTED_MAX) {
                lookups.property(reader, name)
                        .forEach(schema -> problems.addAll(within(name, property(schema, writer.property(name)))));
            }
        }
        problems.addAll(within(OTHERS, others(reader, writer)));
        problems.addAll(dependencies(reader, writer));
        return problems;
    }

    private List<Incompatibility> property(Node reader, List<Node> written) {
        List<Incompatibility> problems = inclusion.check(reader, written);
        if (!problems.isEmpty() && reader.isFalse()) {
            return problem(
                    "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL", "the writer allows it, and the reader forbids it");
        }
        if (!problems.isEmpty() && written.stream().allMatch(Inclusion::acceptsAll)) {
            return problem(
                    "PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL",
                    "the writer allows any value for it; only schemas with additionalProperties: false can gain properties");
        }
        return problems;
    }

    /** Checks the names that are in neither list of properties. */
    private List<Incompatibility> others(Node reader, Shape writer) {
        List<Incompatibility> problems = new ArrayList<>();
        Map<String, Node> patterns = reader.named("patternProperties");
        patterns.forEach((pattern, schema) -> {
            List<Node> same = writer.having("patternProperties").stream()
                    .filter(own -> own.get("patternProperties").has(pattern))
                    .map(own -> own.with(own.get("patternProperties").get(pattern)))
                    .toList();
            List<Incompatibility> found = inclusion.check(schema, same);
            if (!found.isEmpty() && !acceptsUnlisted(schema, writer, Set.of())) {
                problems.addAll(same.isEmpty() ? furtherProperties() : found);
            }
        });
        if (!acceptsUnlisted(reader.child("additionalProperties"), writer, patterns.keySet())) {
            problems.addAll(furtherProperties());
        }
        if (reader.has("propertyNames")) {
            List<Node> strings = new ArrayList<>(List.of(reader.with(anyString)));
            writer.having("propertyNames").forEach(schema -> strings.add(schema.child("propertyNames")));
            problems.addAll(inclusion.check(reader.child("propertyNames"), strings));
        }
        return problems;
    }

    private static List<Incompatibility> furtherProperties() {
        return problem(
                "ADDITIONAL_PROPERTIES_NARROWED", "the writer allows further properties that the reader does not");
    }

    /** Whether the reader accepts the properties that the writer does not list, except those that match the given patterns. */
    boolean acceptsUnlisted(Node reader, Shape writer, Set<String> except) {
        return inclusion.check(reader, List.of()).isEmpty()
                || writer.having("additionalProperties").stream()
                        .anyMatch(own -> Stream.concat(
                                        Stream.of(own.child("additionalProperties")),
                                        own.named("patternProperties").entrySet().stream()
                                                .filter(pattern -> !except.contains(pattern.getKey()))
                                                .map(Map.Entry::getValue))
                                .allMatch(schema ->
                                        inclusion.check(reader, List.of(schema)).isEmpty()));
    }

    private List<Incompatibility> dependencies(Node reader, Shape writer) {
        List<Incompatibility> problems = new ArrayList<>();
        for (String keyword : DEPENDENCIES) {
            reader.get(keyword).forEachEntry((name, wanted) -> {
                if (!holdsWherePresent(name, asSchema(reader, wanted), writer)) {
                    problems.addAll(within(
                            name,
                            problem(
                                    "DEPENDENCY_NARROWED",
                                    "the reader demands more than the writer where it is present")));
                }
            });
        }
        return problems;
    }

    private boolean holdsWherePresent(String name, Node wanted, Shape writer) {
        List<Node> present = new ArrayList<>(
                List.of(asSchema(wanted, JsonText.MAPPER.createArrayNode().add(name))));
        for (String keyword : DEPENDENCIES) {
            writer.having(keyword).stream()
                    .filter(own -> own.get(keyword).has(name))
                    .forEach(own -> present.add(asSchema(own, own.get(keyword).get(name))));
        }
        return Shape.of(writer.property(name), lookups).findAny().isEmpty()
                || present.stream().anyMatch(own -> inclusion.isSame(wanted, own))
                || Inclusion.inEachCase(writer.with(present), shape -> inclusion.check(wanted, shape))
                        .isEmpty();
    }

    /** A list of names stands for the schema that requires them. */
    private static Node asSchema(Node beside, JsonNode dependency) {
        return beside.with(
                dependency.isArray() ? JsonText.MAPPER.createObjectNode().set("required", dependency) : dependency);
    }
}
