package io.lograft.schema.json;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The branches of a reader's union, indexed by what tells them apart, so that a shape is compared with only a few. */
final class Branches {
    private final Lookups lookups;
    private final List<Node> all;
    private final List<Integer> untagged = new ArrayList<>();
    private final Map<Trait, Map<String, List<Integer>>> tagged = new LinkedHashMap<>();
    private final Cursor cursor = new Cursor();

    private enum Tag {
        /** The branch lists its values. */
        VALUE,
        /** It requires a property, and lists that one's values. */
        REQUIRED_VALUE,
        /** It lists the values of a property that it does not require. */
        OPTIONAL_VALUE,
        /** It requires a property, whose name is the key. */
        NAME
    }

    private record Trait(Tag tag, String property) {}

    /** A value that matches the branch has one of the keys for the trait. */
    private record Mark(Trait trait, Set<String> keys) {}

    Branches(List<Node> branches, Lookups lookups) {
        this.lookups = lookups;
        this.all = branches;
        List<List<Mark>> marks = branches.stream().map(this::marks).toList();
        Map<List<Object>, Integer> uses = new HashMap<>();
        marks.stream()
                .flatMap(List::stream)
                .forEach(mark -> mark.keys.forEach(key -> {
                    lookups.steps().take();
                    uses.merge(List.of(mark.trait, key), 1, Integer::sum);
                }));
        Map<Trait, Integer> traits = new HashMap<>();
        marks.stream().flatMap(List::stream).forEach(mark -> traits.merge(mark.trait, 1, Integer::sum));
        // The best mark has keys that few branches share, for a trait that many have.
        Comparator<Mark> better = Comparator.comparingInt(mark -> mark.keys.stream()
                        .mapToInt(key -> uses.getOrDefault(List.of(mark.trait, key), 0))
                        .max()
                        .orElse(0)
                - traits.getOrDefault(mark.trait, 0) / (mark.trait.tag == Tag.NAME ? branches.size() : 1));
        IntStream.range(0, branches.size())
                .forEach(i ->
                        marks.get(i).stream().min(better).ifPresentOrElse(mark -> add(mark, i), () -> untagged.add(i)));
    }

    private void add(Mark mark, int branch) {
        Map<String, List<Integer>> byKey = tagged.computeIfAbsent(mark.trait, first -> new HashMap<>());
        mark.keys.forEach(
                key -> byKey.computeIfAbsent(key, first -> new ArrayList<>()).add(branch));
    }

    private List<Mark> marks(Node branch) {
        Members members = new Members(List.of(branch), lookups);
        List<Mark> marks = new ArrayList<>();
        listed(members.all()).ifPresent(keys -> marks.add(new Mark(new Trait(Tag.VALUE, ""), keys)));
        for (String name : members.names()) {
            Tag tag = members.required().contains(name) ? Tag.REQUIRED_VALUE : Tag.OPTIONAL_VALUE;
            values(members.property(name).toList()).ifPresent(keys -> marks.add(new Mark(new Trait(tag, name), keys)));
        }
        members.required().forEach(name -> marks.add(new Mark(new Trait(Tag.NAME, ""), Set.of(name))));
        return marks;
    }

    private Optional<Set<String>> values(List<Node> schemas) {
        return listed(lookups.closure(schemas, Node::parts));
    }

    private Optional<Set<String>> listed(Set<Node> schemas) {
        return schemas.stream()
                .flatMap(schema -> lookups.values(schema).stream())
                .min(Comparator.comparingInt(Map::size))
                .map(Map::keySet);
    }

    Cursor cursor() {
        return cursor;
    }

    /** No value of the shape matches any other branch. */
    List<Node> candidates(Shape shape) {
        List<Integer> found = new ArrayList<>(untagged);
        tagged.forEach((trait, byKey) -> keys(trait, shape)
                .orElseGet(byKey::keySet)
                .forEach(key -> found.addAll(byKey.getOrDefault(key, List.of()))));
        lookups.steps().takeSmall(2L * found.size() + tagged.size());
        return found.stream().sorted().distinct().map(all::get).toList();
    }

    /** Empty if the shape's values may have any key, or lack the trait. */
    private Optional<Collection<String>> keys(Trait trait, Shape shape) {
        if (trait.tag == Tag.VALUE) {
            return shape.value().map(value -> Set.of(Canonical.of(value)));
        }
        if (shape.kind() != Kind.OBJECT || (trait.tag == Tag.OPTIONAL_VALUE && !shape.requires(trait.property))) {
            return Optional.empty();
        }
        if (trait.tag != Tag.NAME) {
            return values(shape.property(trait.property)).map(keys -> keys);
        }
        return shape.having("additionalProperties").stream()
                .filter(schema -> schema.child("additionalProperties").isFalse() && !schema.has("patternProperties"))
                .findFirst()
                .map(closed -> closed.named("properties").keySet());
    }
}
