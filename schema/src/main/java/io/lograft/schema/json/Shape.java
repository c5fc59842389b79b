package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Some of the values that a writer's schema allows: those of one kind that match all of some subschemas and none of others. Only
 * the members' own keywords count. A union says nothing until the shape is split by it.
 */
final class Shape {
    private static final int SPLITS_MAX = 16;

    private final Lookups lookups;
    private final Kind kind;
    private final Optional<JsonNode> value;
    private final List<Layer> layers;
    private @Nullable List<Excluded> none;

    /** A member's {@code anyOf} or {@code oneOf}. */
    record Choice(Node owner, String keyword) {}

    /** A schema that no value matches. If it is a branch of a {@code oneOf}, {@code taken} has the one that the values do match. */
    record Excluded(Node schema, List<Node> taken) {}

    /** What one split has added. */
    private record Layer(Members members, @Nullable Choice decided, Supplier<List<Excluded>> excluded) {}

    private Shape(Lookups lookups, Kind kind, Optional<JsonNode> value, List<Layer> layers) {
        this.lookups = lookups;
        this.kind = kind;
        this.value = value;
        this.layers = layers;
    }

    /** Shapes that cover all values that match all of these schemas. */
    static Stream<Shape> of(List<Node> schemas, Lookups lookups) {
        Layer layer = new Layer(new Members(schemas, lookups), null, List::of);
        return Stream.of(Kind.values())
                .flatMap(kind -> new Shape(lookups, kind, Optional.empty(), List.of()).with(layer));
    }

    /** Shapes that together cover this one. */
    Stream<Shape> split(Choice choice) {
        Node owner = choice.owner;
        List<Node> branches = owner.children(choice.keyword);
        return branches.stream()
                .flatMap(branch -> with(
                        choice,
                        List.of(branch),
                        () -> choice.keyword.equals("anyOf")
                                ? List.of()
                                : branches.stream()
                                        .filter(other -> !other.equals(branch))
                                        .map(other -> new Excluded(other, List.of(branch)))
                                        .toList()));
    }

    private Stream<Shape> with(Choice choice, List<Node> schemas, Supplier<List<Excluded>> excluded) {
        return with(new Layer(new Members(schemas, lookups), choice, excluded));
    }

    /** Those of its values that also match these schemas. */
    Stream<Shape> with(List<Node> schemas) {
        return with(new Layer(new Members(schemas, lookups), null, List::of));
    }

    private Stream<Shape> with(Layer layer) {
        lookups.steps().takeSmall(layers.size() + 2L * layer.members.all().size());
        if (!layer.members.all().stream().allMatch(kind::fits)) {
            return Stream.empty();
        }
        List<Layer> more = Stream.concat(layers.stream(), Stream.of(layer)).toList();
        List<Map<String, JsonNode>> lists = layer.members.all().stream()
                .flatMap(schema -> lookups.values(schema).stream())
                .sorted(Comparator.comparingInt(Map::size))
                .toList();
        if (lists.isEmpty()) {
            return Stream.of(new Shape(lookups, kind, value, more));
        }
        lookups.steps().takeSmall(value.isPresent() ? 1 : lists.get(0).size());
        return value.map(Stream::of)
                .orElseGet(() -> lists.get(0).values().stream())
                .filter(listed -> Kind.of(listed) == kind
                        && lists.stream().allMatch(list -> list.containsKey(Canonical.of(listed))))
                .map(listed -> new Shape(lookups, kind, Optional.of(listed), more));
    }

    Kind kind() {
        return kind;
    }

    /** The only value, if the writer lists its values. */
    Optional<JsonNode> value() {
        return value;
    }

    /** The schemas by which the shape was last narrowed, and their parts. */
    Set<Node> added() {
        return layers.get(layers.size() - 1).members.all();
    }

    Stream<Node> all() {
        lookups.steps()
                .takeSmall(layers.stream()
                        .mapToLong(layer -> layer.members.all().size())
                        .sum());
        return layers.stream().flatMap(layer -> layer.members.all().stream());
    }

    List<Node> having(String keyword) {
        List<Node> having = List.of();
        for (Layer layer : layers) {
            List<Node> more = layer.members.having(keyword);
            if (!more.isEmpty()) {
                lookups.steps().takeSmall(having.size());
                having = having.isEmpty()
                        ? more
                        : Stream.concat(having.stream(), more.stream()).toList();
            }
        }
        return having;
    }

    /** Whether the shape has not been split by it yet. */
    boolean isOpen(Choice choice) {
        return layers.stream().noneMatch(layer -> choice.equals(layer.decided));
    }

    /** Each split repeats a whole check, and their combinations multiply, so only the first few are offered. */
    Optional<Choice> openUnion() {
        return Stream.of("anyOf", "oneOf")
                .filter(keyword -> layers.size() <= SPLITS_MAX)
                .flatMap(keyword -> having(keyword).stream().map(owner -> new Choice(owner, keyword)))
                .filter(this::isOpen)
                .findFirst();
    }

    List<Excluded> none() {
        if (none == null) {
            List<Excluded> excluded = new ArrayList<>();
            having("not").forEach(schema -> excluded.add(new Excluded(schema.child("not"), List.of())));
            layers.forEach(layer -> excluded.addAll(layer.excluded.get()));
            lookups.steps().takeSmall(excluded.size());
            none = excluded;
        }
        return none;
    }

    boolean requires(String name) {
        return value.filter(object -> object.has(name)).isPresent()
                || layers.stream().anyMatch(layer -> layer.members.required().contains(name));
    }

    Set<String> required() {
        Set<String> required = new HashSet<>();
        layers.forEach(layer -> required.addAll(layer.members.required()));
        value.ifPresent(object -> object.fieldNames().forEachRemaining(required::add));
        lookups.steps().takeSmall(required.size());
        return required;
    }

    /** Of the properties that a member lists. */
    Stream<String> names() {
        return layers.stream().flatMap(layer -> layer.members.names().stream()).distinct();
    }

    List<Node> property(String name) {
        return layers.stream()
                .flatMap(layer -> layer.members.property(name))
                .distinct()
                .toList();
    }

    List<Node> element(int index) {
        return all().map(schema -> schema.element(index))
                .filter(schema -> !schema.json().isMissingNode())
                .distinct()
                .toList();
    }

    /** The number of elements that have subschemas of their own. */
    int prefixLength() {
        return all().mapToInt(Node::prefixLength).max().orElse(0);
    }
}
