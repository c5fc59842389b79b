package io.lograft.sql.translate;

import io.lograft.base.text.Values;
import io.lograft.sql.grammar.DialectParser.ExpressionContext;
import io.lograft.sql.grammar.DialectParser.NamedTableContext;
import io.lograft.sql.grammar.DialectParser.ParenthesesContext;
import io.lograft.sql.grammar.DialectParser.ReferenceContext;
import io.lograft.sql.grammar.DialectParser.SourceContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;
import org.apache.flink.table.types.logical.LogicalType;
import org.jspecify.annotations.Nullable;

/** What the names in one SELECT refer to. Flink resolves them too; this knows only enough to rewrite KSQL's constructs. */
final class Scope {
    final List<Source> sources;
    /** The select list's aliases, while GROUP BY and HAVING may use them. */
    final Map<String, ExpressionContext> aliases = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    @Nullable
    Window window;
    /** The arguments of EXPLODE. */
    final List<Sql> exploded = new ArrayList<>();

    /** The scope of the query around this one, whose columns a correlated subquery uses. */
    @Nullable
    Scope outer;

    /** The columns of the sources that are no relations, as far as FROM has been translated. Empty if Flink cannot determine them. */
    final Map<SourceContext, Optional<LogicalType>> derived = new HashMap<>();

    /** Only with ksqlDB's semantics. */
    @Nullable
    JoinKey joinKey;

    /** @param relation null for a subquery, a function, or one of Flink's tables */
    record Source(
            SourceContext node, String alias, @Nullable Relation relation) {
        boolean isStream() {
            return relation != null && !relation.table();
        }

        boolean isWindowed() {
            return relation != null && relation.windowed();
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

        Sql.Operand operand() {
            return new Sql.Operand(
                    toString(),
                    column().map(Column::type)
                            .orElseGet(() -> Pseudocolumn.valueOf(name.toUpperCase(Locale.ROOT))
                                    .dataType()
                                    .getLogicalType()
                                    .asSerializableString()));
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
        if (!sources.isEmpty()
                && sources.get(0).relation == null
                && sources.get(0).node.table() instanceof NamedTableContext named
                && named.getChildCount() == 1) {
            throw new SqlError(
                    sources.get(0).node,
                    "Object " + Values.shown(Words.text(named.objectName())) + " not found as a stream or topic, which "
                            + feature + " needs; a view or one of Flink's tables cannot take its place");
        }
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
        if (isSyntheticKey(reference)) {
            return Optional.empty();
        }
        List<Field> found = sources.stream()
                .filter(source ->
                        source.has(name) && (parts.size() == 1 || source.alias.equalsIgnoreCase(parts.get(0))))
                .map(source -> source.field(name))
                .toList();
        boolean ambiguous = found.size() > 1
                && found.stream().anyMatch(field -> field.column().isPresent());
        return ambiguous ? Optional.empty() : found.stream().findFirst();
    }

    /** The type of what {@link #resolve} does not know: a column of a subquery, a view or an outer query, or a path into a struct. */
    Optional<LogicalType> typeOf(List<String> path) {
        Stream<Optional<LogicalType>> qualified = sources.stream()
                .filter(source -> path.size() > 1 && source.alias.equalsIgnoreCase(path.get(0)))
                .map(source -> typeOf(source, path.subList(1, path.size())));
        Optional<LogicalType> own = Stream.concat(qualified, sources.stream().map(source -> typeOf(source, path)))
                .flatMap(Optional::stream)
                .findFirst();
        return own.isPresent() || outer == null || derived.containsValue(Optional.<LogicalType>empty())
                ? own
                : outer.typeOf(path);
    }

    private Optional<LogicalType> typeOf(Source source, List<String> path) {
        Optional<LogicalType> type = source.has(path.get(0))
                ? Optional.of(Types.parse(source.field(path.get(0)).operand().type()))
                : derived.getOrDefault(source.node, Optional.empty()).flatMap(row -> Coercion.field(row, path.get(0)));
        for (String name : path.subList(1, path.size())) {
            type = type.flatMap(struct -> Coercion.field(struct, name));
        }
        return type;
    }

    /** The name, or else the name with a number that is higher than any that a column has after it. */
    String unusedName(String name) {
        int next = nextNumber(name);
        return next == 0 ? name : name + "_" + next;
    }

    /** One more than the highest number after this name in a column's name; the name alone counts as 0. */
    private int nextNumber(String name) {
        return sources.stream()
                .flatMap(source -> source.columns().stream())
                .map(column -> column.name().toUpperCase(Locale.ROOT))
                .filter(column -> column.matches(Pattern.quote(name.toUpperCase(Locale.ROOT)) + "(_[0-9]{1,9})?"))
                .mapToInt(column -> column.length() == name.length()
                        ? 1
                        : Integer.parseInt(column.substring(name.length() + 1)) + 1)
                .max()
                .orElse(0);
    }

    /** How many sources have a column or pseudocolumn of this name. KSQL has no pseudocolumn ROWKEY. */
    long count(String name) {
        return sources.stream()
                .filter(source -> source.has(name)
                        && (source.field(name).column().isPresent() || !name.equalsIgnoreCase("ROWKEY")))
                .count();
    }

    boolean isSyntheticKey(ReferenceContext reference) {
        return joinKey != null
                && reference.identifier().size() == 1
                && Words.text(reference).equalsIgnoreCase(joinKey.synthetic());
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
