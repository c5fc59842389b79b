package io.lograft.schema.json;

import io.lograft.schema.model.Incompatibility;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The part of {@link Inclusion} for a reader's {@code unevaluatedProperties} and {@code unevaluatedItems}. */
final class UnevaluatedRules {
    private static final String PROPERTIES = "unevaluatedProperties";
    private static final String ITEMS = "unevaluatedItems";

    private final Inclusion inclusion;
    private final Lookups lookups;
    private final Equivalence equivalence;
    private final ObjectRules objects;

    UnevaluatedRules(Inclusion inclusion, Lookups lookups, Equivalence equivalence, ObjectRules objects) {
        this.inclusion = inclusion;
        this.lookups = lookups;
        this.equivalence = equivalence;
        this.objects = objects;
    }

    /** Relies on the reader's other keywords, which are checked too. */
    List<Incompatibility> problems(Node reader, Shape writer) {
        String keyword = writer.kind() == Kind.ARRAY ? ITEMS : PROPERTIES;
        Node rest = reader.child(keyword);
        if ((writer.kind() != Kind.ARRAY && writer.kind() != Kind.OBJECT) || Inclusion.acceptsAll(rest)) {
            return List.of();
        }
        boolean accepted = writer.having(keyword).stream()
                        .anyMatch(own -> inclusion
                                        .check(rest, List.of(own.child(keyword)))
                                        .isEmpty()
                                && evaluatesAsMuch(reader, own, writer))
                || (keyword.equals(ITEMS) ? acceptsElements(reader, writer) : acceptsProperties(reader, writer));
        return accepted
                ? List.of()
                : Inclusion.problem(
                        Inclusion.rule(keyword),
                        "the reader's " + keyword + " may apply to more than the writer's; keep what the writer lists");
    }

    /** For values of the shape that match both: whether the reader evaluates all that the writer's schema does. */
    private boolean evaluatesAsMuch(Node reader, Node own, Shape shape) {
        lookups.steps().take();
        if (!own.json().isObject() || equivalence.of(reader, own)) {
            return true;
        }
        Cursor cursor = new Cursor();
        List<Node> parts = reader.parts();
        return (shape.kind() == Kind.ARRAY ? listsElements(reader, own) : listsProperties(reader, own, shape))
                && own.parts().stream()
                        .allMatch(part -> cursor.find(parts, other -> covers(other, part, shape))
                                .isPresent())
                && Stream.of("anyOf", "oneOf").allMatch(keyword -> coversBranches(keyword, reader, own, shape))
                && (!own.has("if")
                        || (equivalence.in(List.of("if"), reader, own)
                                && covers(reader.child("then"), own.child("then"), shape)
                                && covers(reader.child("else"), own.child("else"), shape)));
    }

    /** A nested schema that has the keyword itself evaluates everything. */
    private boolean covers(Node reader, Node own, Shape shape) {
        String keyword = shape.kind() == Kind.ARRAY ? ITEMS : PROPERTIES;
        return reader.has(keyword) || (!own.has(keyword) && evaluatesAsMuch(reader, own, shape));
    }

    private boolean coversBranches(String keyword, Node reader, Node own, Shape shape) {
        Cursor cursor = new Cursor();
        List<Node> branches = reader.children(keyword);
        return own.children(keyword).stream()
                .allMatch(branch -> shape.with(List.of(branch))
                        .allMatch(taken -> cursor.find(
                                        branches,
                                        other -> equivalence.of(other, branch)
                                                || (covers(other, branch, taken)
                                                        && inclusion
                                                                .check(other, taken)
                                                                .isEmpty()))
                                .isPresent()));
    }

    private boolean listsProperties(Node reader, Node own, Shape shape) {
        lookups.steps().takeSmall(own.get("properties").size());
        return (reader.has("additionalProperties") || !own.has("additionalProperties"))
                && Stream.of("properties", "patternProperties")
                        .allMatch(keyword -> own.get(keyword)
                                .propertyStream()
                                .map(Map.Entry::getKey)
                                .allMatch(reader.get(keyword)::has))
                && Stream.of("dependencies", "dependentSchemas")
                        .allMatch(keyword -> own.named(keyword).entrySet().stream()
                                .allMatch(dependent -> covers(
                                        reader.with(reader.get(keyword).path(dependent.getKey())),
                                        dependent.getValue(),
                                        shape)));
    }

    private boolean listsElements(Node reader, Node own) {
        return hasRest(reader)
                || (!hasRest(own)
                        && reader.prefixLength() >= own.prefixLength()
                        && (!own.has("contains") || equivalence.in(List.of("contains"), reader, own)));
    }

    private static boolean hasRest(Node schema) {
        return !schema.element(schema.prefixLength()).json().isMissingNode();
    }

    /** Whether the keyword accepts each of the writer's properties that the reader does not evaluate in any case. */
    private boolean acceptsProperties(Node reader, Shape writer) {
        Members parts = new Members(List.of(reader), lookups);
        Node rest = reader.child(PROPERTIES);
        Set<String> patterns = reader.named("patternProperties").keySet();
        return !parts.having("additionalProperties").isEmpty()
                || (objects.acceptsUnlisted(rest, writer, patterns)
                        && writer.names()
                                .allMatch(name -> parts.names().contains(name)
                                        || !lookups.listed(reader, name).isEmpty()
                                        || inclusion
                                                .check(rest, writer.property(name))
                                                .isEmpty()));
    }

    private boolean acceptsElements(Node reader, Shape writer) {
        return hasRest(reader)
                || inclusion
                        .elements(
                                reader,
                                writer,
                                index -> index < reader.prefixLength() ? reader.element(index) : reader.child(ITEMS))
                        .isEmpty();
    }
}
