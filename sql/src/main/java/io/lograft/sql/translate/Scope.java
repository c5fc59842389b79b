package io.lograft.sql.translate;

import io.lograft.sql.grammar.DialectParser.ExpressionContext;
import io.lograft.sql.grammar.DialectParser.ParenthesesContext;
import io.lograft.sql.grammar.DialectParser.ReferenceContext;
import io.lograft.sql.grammar.DialectParser.SourceContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;
import org.jspecify.annotations.Nullable;

/** What the names in one SELECT refer to. Flink resolves them too; this knows only enough to rewrite KSQL's constructs. */
final class Scope {
    final List<Source> sources;
    /** The select list's aliases, while GROUP BY and HAVING may use them. */
    final Map<String, ExpressionContext> aliases = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    @Nullable
    Window window;
    /** The argument of EXPLODE. */
    @Nullable
    Sql exploded;

    /** @param relation null for a subquery, a function, or one of Flink's tables */
    record Source(
            SourceContext node, String alias, @Nullable Relation relation) {
        boolean isStream() {
            return relation != null && !relation.table();
        }

        boolean isTable() {
            return relation != null && relation.table();
        }

        List<Column> columns() {
            return relation == null ? List.of() : relation.columns();
        }

        List<Field> keys() {
            return relation == null
                    ? List.of()
                    : relation.keys().stream().map(key -> field(key.name())).toList();
        }

        Field field(String name) {
            return new Field(this, name);
        }

        Field field(Pseudocolumn column) {
            if (relation != null && !relation.pseudocolumns().contains(column)) {
                throw new SqlError(
                        node,
                        "this query needs the pseudocolumn " + column + ", but a column of " + relation.name()
                                + " has that name; declare a stream without it");
            }
            return field(column.name());
        }

        private boolean has(String name) {
            return relation != null
                    && (relation.indexOf(name) >= 0
                            || relation.pseudocolumns().stream()
                                    .anyMatch(column -> column.name().equalsIgnoreCase(name)));
        }
    }

    /** A column or pseudocolumn of a source. */
    record Field(Source source, String name) {
        Optional<Column> column() {
            return Optional.ofNullable(source.relation).flatMap(relation -> relation.column(name));
        }

        /** Equal for all spellings of a reference to this field. */
        String identity() {
            return toString().toLowerCase(Locale.ROOT);
        }

        @Override
        public String toString() {
            return Sql.name(source.alias) + "." + Sql.name(name);
        }
    }

    Scope(List<Source> sources) {
        this.sources = sources;
    }

    /** The first source, whose time, key and position a row keeps. */
    Source first(ParserRuleContext user, String feature) {
        if (sources.isEmpty() || sources.get(0).relation == null) {
            throw new SqlError(
                    user, feature + " needs a stream, table or topic first in FROM, not a subquery or a Flink table");
        }
        return sources.get(0);
    }

    /** The field, if the node is only a reference to one. An unqualified pseudocolumn is that of the first source. */
    Optional<Field> resolve(ParseTree node) {
        if (!(unwrap(node) instanceof ReferenceContext reference)
                || reference.identifier().size() > 2) {
            return Optional.empty();
        }
        List<String> parts = reference.identifier().stream().map(Words::text).toList();
        String name = parts.get(parts.size() - 1);
        List<Field> found = sources.stream()
                .filter(source ->
                        source.has(name) && (parts.size() == 1 || source.alias.equalsIgnoreCase(parts.get(0))))
                .map(source -> source.field(name))
                .toList();
        boolean ambiguous = found.size() > 1
                && found.stream().anyMatch(field -> field.column().isPresent());
        return ambiguous ? Optional.empty() : found.stream().findFirst();
    }

    /** The fields that an expression refers to. */
    Stream<Field> fields(ParseTree node) {
        if (node instanceof ReferenceContext) {
            return resolve(node).stream();
        }
        return node instanceof ParserRuleContext rule ? rule.children.stream().flatMap(this::fields) : Stream.empty();
    }

    /** Equal for two occurrences of one expression: its tokens, separated by spaces. */
    String identity(ParseTree node) {
        return tokens(unwrap(node));
    }

    private String tokens(ParseTree node) {
        if (!(node instanceof ParserRuleContext rule)) {
            return node.getText().startsWith("'") ? node.getText() : Words.upper(node);
        }
        return resolve(rule)
                .map(Field::identity)
                .orElseGet(() -> rule.children.stream().map(this::tokens).collect(Collectors.joining(" ")));
    }

    /** The node without parentheses and rules that only pass it on. */
    static ParseTree unwrap(ParseTree node) {
        if (node instanceof ParenthesesContext parentheses && parentheses.getChildCount() == 3) {
            return unwrap(parentheses.expression(0));
        }
        return node instanceof ReferenceContext
                        || node.getChildCount() != 1
                        || !(node.getChild(0) instanceof ParserRuleContext)
                ? node
                : unwrap(node.getChild(0));
    }
}
