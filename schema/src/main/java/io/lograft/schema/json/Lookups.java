package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.base.LograftException;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.Steps;
import io.lograft.schema.pattern.EcmaPattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Answers what one comparison asks about single subschemas many times, and counts the steps. */
final class Lookups {
    private final Steps steps;
    private final Map<Node, Optional<Map<String, JsonNode>>> values = new HashMap<>();
    private final Map<Node, Evaluated> evaluated = new HashMap<>();

    /** What the subschemas that apply in place may evaluate. */
    private record Evaluated(Set<String> names, List<Node> wildcards) {}

    Lookups(Steps steps) {
        this.steps = steps;
    }

    Steps steps() {
        return steps;
    }

    boolean matches(Node owner, String pattern, String text) {
        EcmaPattern parsed;
        try {
            parsed = owner.bundle().pattern(pattern);
        } catch (LograftException invalid) {
            throw new RecordMismatch(String.valueOf(invalid.getMessage()));
        }
        return parsed.find(text, steps);
    }

    /** The values of {@code const} or {@code enum}, by their {@link Canonical} texts. */
    Optional<Map<String, JsonNode>> values(Node schema) {
        if (!schema.has("const") && !schema.has("enum")) {
            return Optional.empty();
        }
        return values.computeIfAbsent(
                schema,
                listing -> listing.values().map(listed -> {
                    Map<String, JsonNode> byText = new LinkedHashMap<>();
                    listed.forEach(value -> byText.put(Canonical.of(value), value));
                    return byText;
                }));
    }

    /** The subschemas that certainly apply to a property. */
    List<Node> property(Node schema, String name) {
        List<Node> applying = listed(schema, name);
        if (applying.isEmpty() && schema.has("additionalProperties")) {
            return List.of(schema.child("additionalProperties"));
        }
        if (applying.isEmpty() && schema.has("unevaluatedProperties") && !mayEvaluate(schema, name)) {
            return List.of(schema.child("unevaluatedProperties"));
        }
        return applying;
    }

    /** Those that {@code properties} and {@code patternProperties} have for it. */
    List<Node> listed(Node schema, String name) {
        steps.take();
        List<Node> applying = new ArrayList<>();
        if (schema.get("properties").has(name)) {
            applying.add(schema.with(schema.get("properties").get(name)));
        }
        schema.get("patternProperties").forEachEntry((pattern, subschema) -> {
            if (matches(schema, pattern, name)) {
                applying.add(schema.with(subschema));
            }
        });
        return applying;
    }

    private boolean mayEvaluate(Node schema, String name) {
        Evaluated below = evaluated.computeIfAbsent(schema, top -> {
            Set<String> names = new HashSet<>();
            Set<Node> all = closure(top.inPlace(), Node::inPlace);
            all.forEach(part -> part.get("properties").forEachEntry((listed, subschema) -> {
                steps.take();
                names.add(listed);
            }));
            return new Evaluated(names, all.stream().filter(Node::hasWildcard).toList());
        });
        return below.names.contains(name)
                || below.wildcards.stream()
                        .anyMatch(part -> part.has("additionalProperties")
                                || part.has("unevaluatedProperties")
                                || !listed(part, name).isEmpty());
    }

    /** The schemas, and all that the function reaches from them. */
    Set<Node> closure(List<Node> schemas, Function<Node, List<Node>> next) {
        Set<Node> all = new LinkedHashSet<>();
        List<Node> open = new ArrayList<>(schemas);
        for (int i = 0; i < open.size(); i++) {
            steps.take();
            if (all.add(open.get(i))) {
                open.addAll(next.apply(open.get(i)));
            }
        }
        return all;
    }
}
