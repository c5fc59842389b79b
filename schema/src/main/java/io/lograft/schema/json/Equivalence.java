package io.lograft.schema.json;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says whether two subschemas have the same assertions, apart from annotations and the names of their references. */
final class Equivalence {
    private static final Set<String> ASSERTIONS = Set.of(
            "type",
            "enum",
            "const",
            "minimum",
            "maximum",
            "exclusiveMinimum",
            "exclusiveMaximum",
            "multipleOf",
            "minLength",
            "maxLength",
            "pattern",
            "minItems",
            "maxItems",
            "uniqueItems",
            "minContains",
            "maxContains",
            "minProperties",
            "maxProperties",
            "required",
            "dependentRequired",
            "$ref");

    private final Runnable step;
    private final Set<List<Node>> assumed = new HashSet<>();

    private Equivalence(Runnable step) {
        this.step = step;
    }

    static boolean of(Node left, Node right, Runnable step) {
        return new Equivalence(step).same(left, right);
    }

    static boolean in(List<String> keywords, Node left, Node right, Runnable step) {
        Equivalence equivalence = new Equivalence(step);
        return keywords.stream().allMatch(keyword -> equivalence.same(keyword, left, right));
    }

    private boolean same(Node left, Node right) {
        step.run();
        if (left.json().isArray() || right.json().isArray()) {
            return left.json().isArray() == right.json().isArray()
                    && left.json().size() == right.json().size()
                    && IntStream.range(0, left.json().size())
                            .allMatch(i -> same(
                                    left.with(left.json().get(i)),
                                    right.with(right.json().get(i))));
        }
        if (!left.json().isObject() || !right.json().isObject()) {
            return left.json().equals(right.json());
        }
        return !assumed.add(List.of(left, right))
                || Stream.concat(left.json().propertyStream(), right.json().propertyStream())
                        .map(Map.Entry::getKey)
                        .distinct()
                        .filter(keyword -> !keyword.equals("definitions") && !keyword.equals("$defs"))
                        .filter(keyword -> ASSERTIONS.contains(keyword) || Bundle.holdsSchemas(keyword))
                        .allMatch(keyword -> same(keyword, left, right));
    }

    private boolean same(String keyword, Node left, Node right) {
        if (!left.has(keyword) || !right.has(keyword)) {
            return left.has(keyword) == right.has(keyword);
        }
        if (keyword.equals("$ref")) {
            return same(left.target().orElseThrow(), right.target().orElseThrow());
        }
        if (Bundle.holdsNamedSchemas(keyword)) {
            Map<String, Node> others = right.named(keyword);
            return left.get(keyword).size() == others.size()
                    && left.named(keyword).entrySet().stream()
                            .allMatch(own -> Stream.ofNullable(others.get(own.getKey()))
                                    .anyMatch(other -> same(own.getValue(), other)));
        }
        return Bundle.holdsSchemas(keyword)
                ? same(left.child(keyword), right.child(keyword))
                : Node.same(left.get(keyword), right.get(keyword));
    }
}
