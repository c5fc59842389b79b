package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Some of the values that a writer's schema allows: those of one kind that match all of some subschemas and none of others.
 *
 * @param all only their own keywords count; their references and combinations are resolved into further members
 * @param value the only value, if the writer lists its values
 */
record Shape(Kind kind, List<Node> all, List<Node> none, Optional<JsonNode> value) {
    /** Shapes that cover all values that match all of these schemas. */
    static List<Shape> of(List<Node> schemas, Runnable step) {
        List<Shape> shapes = new ArrayList<>();
        split(schemas, List.of(), List.of(), step, shapes);
        return shapes;
    }

    private static void split(List<Node> open, List<Node> all, List<Node> none, Runnable step, List<Shape> into) {
        step.run();
        if (open.isEmpty()) {
            addByKind(all, none, step, into);
            return;
        }
        Node next = open.get(0);
        List<Node> rest = open.subList(1, open.size());
        if (all.contains(next)) {
            split(rest, all, none, step, into);
            return;
        }
        List<Node> more = concat(rest, next.parts());
        List<Node> excluded = next.has("not") ? concat(none, List.of(next.child("not"))) : none;
        for (List<Node> any : choices(next, "anyOf")) {
            for (List<Node> one : choices(next, "oneOf")) {
                List<Node> others = next.children("oneOf").stream()
                        .filter(branch -> !one.contains(branch))
                        .toList();
                others.forEach(other -> step.run());
                split(concat(more, concat(any, one)), concat(all, List.of(next)), concat(excluded, others), step, into);
            }
        }
    }

    private static List<List<Node>> choices(Node schema, String keyword) {
        return schema.has(keyword)
                ? schema.children(keyword).stream().map(List::of).toList()
                : List.of(List.of());
    }

    private static void addByKind(List<Node> all, List<Node> none, Runnable step, List<Shape> into) {
        Optional<List<JsonNode>> values =
                all.stream().flatMap(schema -> schema.values().stream()).min(Comparator.comparingInt(List::size));
        for (Kind kind : Kind.values()) {
            if (all.stream().allMatch(kind::fits)) {
                values.map(listed -> listed.stream()
                                .filter(value -> Kind.of(value) == kind)
                                .map(Optional::of))
                        .orElse(Stream.of(Optional.empty()))
                        .forEach(value -> {
                            step.run();
                            into.add(new Shape(kind, all, none, value));
                        });
            }
        }
    }

    private static List<Node> concat(List<Node> first, List<Node> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    Set<String> required() {
        Set<String> required = new HashSet<>();
        all.forEach(schema -> required.addAll(schema.required()));
        value.ifPresent(object -> object.fieldNames().forEachRemaining(required::add));
        return required;
    }

    List<Node> property(String name) {
        return all.stream().flatMap(schema -> schema.property(name).stream()).toList();
    }

    List<Node> element(int index) {
        return all.stream().map(schema -> schema.element(index)).toList();
    }
}
