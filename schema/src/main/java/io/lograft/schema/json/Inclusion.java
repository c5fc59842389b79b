package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.lograft.schema.model.Incompatibility;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Proves that a reader's schema accepts every value that a writer's accepts. What cannot be proved is reported as incompatible.
 * The path of a problem starts at the value that was checked.
 */
final class Inclusion {
    private static final int STEPS_PER_SCHEMA = 4;
    private static final List<String> CONTAINS_COUNTS = List.of("minContains", "maxContains");

    private final Lookups lookups;
    private final Equivalence equivalence;
    private final Proofs<Incompatibility> proofs;
    private final ObjectRules objects;
    private final ChoiceRules choices;
    private final UnevaluatedRules unevaluated;

    private Inclusion(Steps steps) {
        this.lookups = new Lookups(steps);
        this.equivalence = new Equivalence(steps);
        this.proofs = new Proofs<>(steps);
        this.objects = new ObjectRules(this, lookups);
        this.choices = new ChoiceRules(this, lookups, equivalence, proofs);
        this.unevaluated = new UnevaluatedRules(this, lookups, equivalence, objects);
    }

    static List<Incompatibility> problems(Bundle reader, Bundle writer, Steps steps) {
        return new Inclusion(steps).check(reader.root(), List.of(writer.root()));
    }

    /** The writer's values match all of its schemas. */
    List<Incompatibility> check(Node reader, List<Node> writers) {
        if (acceptsAll(reader) || writers.stream().anyMatch(writer -> equivalence.of(reader, writer))) {
            return List.of();
        }
        return proofs.of(
                List.of(reader, Set.copyOf(writers)),
                () -> inEachCase(Shape.of(writers, lookups), shape -> check(reader, shape)));
    }

    boolean isSame(Node reader, Node writer) {
        return equivalence.of(reader, writer);
    }

    static boolean acceptsAll(Node schema) {
        return schema.json().isEmpty() && !schema.isFalse();
    }

    /** The first problems with a shape that remain when it is split by all its unions. */
    static List<Incompatibility> inEachCase(Stream<Shape> shapes, Function<Shape, List<Incompatibility>> check) {
        return first(shapes, shape -> {
            List<Incompatibility> problems = check.apply(shape);
            return problems.isEmpty()
                    ? problems
                    : shape.openUnion()
                            .map(union -> inEachCase(shape.split(union), check))
                            .orElse(problems);
        });
    }

    static List<Incompatibility> first(Stream<Shape> shapes, Function<Shape, List<Incompatibility>> check) {
        return shapes.map(check)
                .filter(problems -> !problems.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    List<Incompatibility> check(Node reader, Shape writer) {
        List<Incompatibility> problems = new ArrayList<>();
        for (Node part : lookups.closure(List.of(reader), Node::parts)) {
            if (!writer.kind().fits(part)) {
                return problem(
                        "TYPE_NARROWED", "the writer allows the type " + writer.kind() + ", and the reader does not");
            }
            if (problems.size() < Incompatibility.REPORTED_MAX) {
                problems.addAll(ownKeywords(part, writer));
            }
        }
        return problems.stream().distinct().limit(Incompatibility.REPORTED_MAX).toList();
    }

    private List<Incompatibility> ownKeywords(Node reader, Shape writer) {
        lookups.steps().take(STEPS_PER_SCHEMA);
        List<Incompatibility> problems = new ArrayList<>(values(reader, writer));
        for (String keyword : Scalars.narrowed(reader, writer, lookups)) {
            problems.addAll(
                    problem(rule(keyword), "the reader's " + keyword + " excludes values that the writer allows"));
        }
        if (writer.kind() == Kind.OBJECT) {
            problems.addAll(objects.problems(reader, writer));
        } else if (writer.kind() == Kind.ARRAY) {
            problems.addAll(elements(reader, writer, reader::element));
            problems.addAll(contains(reader, writer));
        }
        problems.addAll(choices.problems(reader, writer));
        problems.addAll(unevaluated.problems(reader, writer));
        return problems;
    }

    private List<Incompatibility> values(Node reader, Shape writer) {
        Optional<Map<String, JsonNode>> allowed = lookups.values(reader);
        if (allowed.isEmpty()) {
            return List.of();
        }
        List<JsonNode> written = writer.value().map(List::of).orElseGet(() -> switch (writer.kind()) {
            case NULL -> List.of(NullNode.getInstance());
            case BOOLEAN -> List.of(BooleanNode.TRUE, BooleanNode.FALSE);
            default -> List.of();
        });
        return !written.isEmpty() && written.stream().map(Canonical::of).allMatch(allowed.get()::containsKey)
                ? List.of()
                : problem(
                        "ENUM_ARRAY_NARROWED",
                        "the reader does not list "
                                + writer.value().map(JsonText::shown).orElse("every " + writer.kind()));
    }

    /** {@code wanted} gives the reader's schema for an index. */
    List<Incompatibility> elements(Node reader, Shape writer, Function<Integer, Node> wanted) {
        if (reader.prefixLength() == 0 && acceptsAll(wanted.apply(0))) {
            return List.of();
        }
        int prefix = Math.max(reader.prefixLength(), writer.prefixLength());
        int possible = writer.having("maxItems").stream()
                .mapToInt(schema -> schema.get("maxItems").canConvertToInt()
                        ? schema.get("maxItems").asInt()
                        : Integer.MAX_VALUE)
                .min()
                .orElse(Integer.MAX_VALUE);
        return IntStream.range(0, Math.min(prefix + 1, possible))
                .mapToObj(i -> within("[" + (i < prefix ? i : "") + "]", check(wanted.apply(i), writer.element(i))))
                .flatMap(List::stream)
                .limit(Incompatibility.REPORTED_MAX)
                .toList();
    }

    /** With an upper bound on the matches, a wider schema may refuse an array. */
    private List<Incompatibility> contains(Node reader, Shape writer) {
        boolean implied = !reader.has("contains")
                || writer.having("contains").stream()
                        .anyMatch(own -> equivalence.in(CONTAINS_COUNTS, reader, own)
                                && (reader.has("maxContains")
                                        ? equivalence.of(reader.child("contains"), own.child("contains"))
                                        : check(reader.child("contains"), List.of(own.child("contains")))
                                                .isEmpty()));
        return implied
                ? List.of()
                : problem(rule("contains"), "the writer must have the same contains, minContains and maxContains");
    }

    static String rule(String keyword) {
        return keyword.replaceAll("([A-Z])", "_$1").toUpperCase(Locale.ROOT) + "_NARROWED";
    }

    static List<Incompatibility> problem(String rule, String detail) {
        return List.of(new Incompatibility("", rule, detail));
    }

    static List<Incompatibility> within(String step, List<Incompatibility> problems) {
        return problems.stream().map(problem -> problem.within(step)).toList();
    }
}
