package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.SpecificationVersion;
import io.lograft.schema.model.Steps;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says whether two subschemas have the same assertions, apart from annotations and the names of their references. */
final class Equivalence {
    private final Steps steps;
    private final Proofs<String> proofs;

    Equivalence(Steps steps) {
        this.steps = steps;
        this.proofs = new Proofs<>(steps);
    }

    boolean of(Node left, Node right) {
        steps.take();
        if (left.json().isArray() || right.json().isArray()) {
            return left.json().isArray() == right.json().isArray()
                    && left.json().size() == right.json().size()
                    && IntStream.range(0, left.json().size())
                            .allMatch(i -> of(
                                    left.with(left.json().get(i)),
                                    right.with(right.json().get(i))));
        }
        if (!left.json().isObject() || !right.json().isObject()) {
            return left.json().equals(right.json());
        }
        // Most subschemas are leaves, which are cheaper to compare than to remember.
        return (isLeaf(left) ? difference(left, right) : proofs.of(List.of(left, right), () -> difference(left, right)))
                .isEmpty();
    }

    private static boolean isLeaf(Node schema) {
        return schema.json()
                .propertyStream()
                .noneMatch(keyword ->
                        keyword.getValue().isContainerNode() || keyword.getKey().equals("$ref"));
    }

    boolean in(List<String> keywords, Node left, Node right) {
        return keywords.stream().allMatch(keyword -> same(keyword, left, right));
    }

    /** The first keyword that differs. Those without subschemas go first, because they are cheap. */
    private List<String> difference(Node left, Node right) {
        steps.takeSmall(left.json().size() + (long) right.json().size());
        List<String> keywords = Stream.concat(
                        left.json().propertyStream(), right.json().propertyStream())
                .map(Map.Entry::getKey)
                .filter(Keywords::asserts)
                .distinct()
                .toList();
        for (boolean nested : List.of(false, true)) {
            for (String keyword : keywords) {
                if (nested == (Keywords.holdsSchemas(keyword) || keyword.equals("$ref"))
                        && !same(keyword, left, right)) {
                    return List.of(keyword);
                }
            }
        }
        return List.of();
    }

    private boolean same(String keyword, Node left, Node right) {
        if (!left.has(keyword) || !right.has(keyword)) {
            return left.has(keyword) == right.has(keyword);
        }
        if (keyword.equals("$ref")) {
            return of(left.target().orElseThrow(), right.target().orElseThrow());
        }
        JsonNode own = left.get(keyword);
        JsonNode other = right.get(keyword);
        if (Keywords.holdsNamedSchemas(keyword)) {
            return own.size() == other.size()
                    && own.propertyStream()
                            .allMatch(named -> of(left.with(named.getValue()), right.with(other.path(named.getKey()))));
        }
        if (Keywords.holdsSchemas(keyword)) {
            // Only since 2020-12 are the elements that match contains evaluated.
            return (!keyword.equals("contains") || isNewest(left) == isNewest(right))
                    && of(left.with(own), right.with(other));
        }
        if (own.size() != other.size()) {
            return false;
        }
        String text = Canonical.of(own);
        steps.takeSmall(text.length());
        return text.equals(Canonical.of(other));
    }

    private static boolean isNewest(Node schema) {
        return schema.draft() == SpecificationVersion.DRAFT_2020_12;
    }
}
