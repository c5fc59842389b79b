package io.lograft.schema.json;

import static io.lograft.schema.json.Inclusion.problem;

import io.lograft.schema.json.Shape.Choice;
import io.lograft.schema.model.Incompatibility;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of {@link Inclusion} for a reader's unions, conditions and negations. Each is first compared with a single one of the
 * writer's, so that the combinations of several are not tried.
 */
final class ChoiceRules {
    private static final List<String> CONDITION = List.of("if", "then", "else");
    private static final List<Incompatibility> OVERLAP = problem("OVERLAP", "a value may match both");

    private final Inclusion inclusion;
    private final Lookups lookups;
    private final Equivalence equivalence;
    private final Proofs<Incompatibility> proofs;
    private final Map<Choice, Branches> unions = new HashMap<>();
    private final Map<String, Cursor> cursors = new HashMap<>();

    ChoiceRules(Inclusion inclusion, Lookups lookups, Equivalence equivalence, Proofs<Incompatibility> proofs) {
        this.inclusion = inclusion;
        this.lookups = lookups;
        this.equivalence = equivalence;
        this.proofs = proofs;
    }

    List<Incompatibility> problems(Node reader, Shape writer) {
        List<Incompatibility> problems = new ArrayList<>();
        for (String keyword : List.of("anyOf", "oneOf")) {
            if (reader.has(keyword)) {
                problems.addAll(union(new Choice(reader, keyword), writer));
            }
        }
        if (reader.has("if")) {
            problems.addAll(condition(reader, writer));
        }
        if (reader.has("not") && !excludes(reader.child("not"), writer)) {
            problems.addAll(problem("NOT_TYPE_EXTENDED", "the reader's not may exclude values that the writer allows"));
        }
        return problems;
    }

    private Cursor cursor(String purpose) {
        return cursors.computeIfAbsent(purpose, first -> new Cursor());
    }

    private List<Incompatibility> union(Choice reader, Shape writer) {
        String keyword = reader.keyword();
        boolean paired = cursor(keyword)
                .find(writer.having(keyword), own -> {
                    Choice choice = new Choice(own, keyword);
                    return equivalence.in(List.of(keyword), reader.owner(), own)
                            || (writer.isOpen(choice)
                                    && writer.split(choice)
                                            .allMatch(shape ->
                                                    branches(reader, shape).isEmpty()));
                })
                .isPresent();
        return paired ? List.of() : branches(reader, writer);
    }

    private List<Incompatibility> branches(Choice reader, Shape writer) {
        Branches branches = unions.computeIfAbsent(
                reader, union -> new Branches(union.owner().children(union.keyword()), lookups));
        List<Node> candidates = branches.candidates(writer);
        Map<Node, List<Incompatibility>> tried = new HashMap<>();
        Optional<Node> accepting = branches.cursor()
                .find(
                        candidates,
                        branch -> tried.computeIfAbsent(branch, untried -> branch(branch, writer))
                                .isEmpty());
        if (accepting.isEmpty()) {
            return candidates.stream()
                    .filter(branch -> tried.getOrDefault(branch, List.of()).stream()
                                    .noneMatch(problem -> problem.path().isEmpty())
                            && !excludes(branch, writer))
                    .findFirst()
                    .map(tried::get)
                    .orElse(problem(
                            "SUM_TYPE_NARROWED",
                            "no branch of the reader's " + reader.keyword() + " accepts the writer's "
                                    + writer.kind()));
        }
        boolean unambiguous = reader.keyword().equals("anyOf")
                || candidates.stream()
                                .filter(other -> other.equals(accepting.get()) || !excludes(other, writer))
                                .limit(2)
                                .count()
                        == 1
                || excludes(accepting.get(), writer);
        return unambiguous
                ? List.of()
                : problem(
                        "ONE_OF_AMBIGUOUS",
                        "a value may match several branches of the reader's oneOf; use anyOf, or a distinct const in each");
    }

    /** A branch that has not changed needs no proof. */
    private List<Incompatibility> branch(Node reader, Shape writer) {
        return writer.added().stream().anyMatch(own -> equivalence.of(reader, own))
                ? List.of()
                : inclusion.check(reader, writer);
    }

    private List<Incompatibility> condition(Node reader, Shape writer) {
        List<Node> conditions = writer.having("if");
        Optional<Node> same = cursor("if")
                .find(
                        conditions,
                        own -> equivalence.in(CONDITION, reader, own)
                                || (equivalence.in(List.of("if"), reader, own)
                                        && outcomes(reader, own, writer).isEmpty()));
        if (same.isPresent()) {
            return List.of();
        }
        List<Incompatibility> problems = new ArrayList<>();
        if (!excludes(reader.child("if"), writer)) {
            problems.addAll(inclusion.check(reader.child("then"), writer));
        }
        if (reader.has("else") && !inclusion.check(reader.child("if"), writer).isEmpty()) {
            problems.addAll(inclusion.check(reader.child("else"), writer));
        }
        return problems.isEmpty()
                ? problems
                : conditions.stream()
                        .filter(own -> equivalence.in(List.of("if"), reader, own))
                        .findFirst()
                        .map(own -> outcomes(reader, own, writer))
                        .orElse(problem(
                                Inclusion.rule("if"), "the reader's condition excludes values that the writer allows"));
    }

    /** For two conditions with the same {@code if}. */
    private List<Incompatibility> outcomes(Node reader, Node own, Shape writer) {
        List<Incompatibility> problems = Inclusion.first(
                writer.with(List.of(own.child("then"), own.child("if"))), shape -> branch(reader.child("then"), shape));
        return problems.isEmpty() && reader.has("else")
                ? Inclusion.first(writer.with(List.of(own.child("else"))), shape -> branch(reader.child("else"), shape))
                : problems;
    }

    /** Whether no value of the shape matches the schema. */
    private boolean excludes(Node schema, Shape shape) {
        Set<Node> parts = lookups.closure(List.of(schema), Node::parts);
        return parts.stream().anyMatch(part -> ownKeywordsExclude(part, shape))
                || parts.stream()
                        .anyMatch(part -> cursor("none")
                                .find(shape.none(), excluded -> equivalence.of(excluded.schema(), part))
                                .isPresent())
                || cursor("implied")
                        .find(
                                shape.none(),
                                excluded -> inclusion
                                        .check(
                                                excluded.schema(),
                                                Stream.concat(Stream.of(schema), excluded.taken().stream())
                                                        .toList())
                                        .isEmpty())
                        .isPresent();
    }

    private boolean ownKeywordsExclude(Node schema, Shape shape) {
        return !shape.kind().fits(schema)
                || lookups.values(schema)
                        .filter(values -> shape.value()
                                .map(value -> !values.containsKey(Canonical.of(value)))
                                .orElseGet(() -> {
                                    lookups.steps().takeSmall(values.size());
                                    return values.values().stream().noneMatch(value -> Kind.of(value) == shape.kind());
                                }))
                        .isPresent()
                || Scalars.excludes(schema, shape)
                || (shape.kind() == Kind.OBJECT && excludesByProperty(schema, shape))
                || Stream.of("anyOf", "oneOf")
                        .anyMatch(keyword -> schema.has(keyword)
                                && schema.children(keyword).stream().allMatch(branch -> excludes(branch, shape)))
                || (schema.has("not")
                        && inclusion.check(schema.child("not"), shape).isEmpty());
    }

    private boolean excludesByProperty(Node schema, Shape shape) {
        return Stream.concat(shape.required().stream(), schema.required().stream())
                .anyMatch(name -> areDisjoint(lookups.property(schema, name), shape.property(name)));
    }

    private boolean areDisjoint(List<Node> readers, List<Node> writers) {
        if (readers.isEmpty() || writers.isEmpty()) {
            return Stream.concat(readers.stream(), writers.stream()).anyMatch(Node::isFalse);
        }
        return proofs.of(
                        List.of(readers, writers),
                        () -> Inclusion.inEachCase(
                                Shape.of(writers, lookups),
                                value -> readers.stream().anyMatch(own -> excludes(own, value)) ? List.of() : OVERLAP))
                .isEmpty();
    }
}
