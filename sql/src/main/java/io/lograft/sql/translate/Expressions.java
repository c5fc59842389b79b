package io.lograft.sql.translate;

import io.lograft.base.text.Values;
import io.lograft.sql.format.TimeParser;
import io.lograft.sql.grammar.DialectBaseVisitor;
import io.lograft.sql.grammar.DialectParser.ArithmeticContext;
import io.lograft.sql.grammar.DialectParser.BareAliasContext;
import io.lograft.sql.grammar.DialectParser.BetweenContext;
import io.lograft.sql.grammar.DialectParser.CallContext;
import io.lograft.sql.grammar.DialectParser.CastContext;
import io.lograft.sql.grammar.DialectParser.ComparisonContext;
import io.lograft.sql.grammar.DialectParser.ElementContext;
import io.lograft.sql.grammar.DialectParser.ExpressionContext;
import io.lograft.sql.grammar.DialectParser.FieldContext;
import io.lograft.sql.grammar.DialectParser.IdentifierContext;
import io.lograft.sql.grammar.DialectParser.LiteralContext;
import io.lograft.sql.grammar.DialectParser.MapContext;
import io.lograft.sql.grammar.DialectParser.ObjectNameContext;
import io.lograft.sql.grammar.DialectParser.OneColumnContext;
import io.lograft.sql.grammar.DialectParser.OrderByContext;
import io.lograft.sql.grammar.DialectParser.QueryContext;
import io.lograft.sql.grammar.DialectParser.ReferenceContext;
import io.lograft.sql.grammar.DialectParser.SelectContext;
import io.lograft.sql.grammar.DialectParser.StructContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.RuleNode;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;

/** Translates the expressions of one scope. What is not overridden is copied, with every identifier quoted. */
final class Expressions extends DialectBaseVisitor<Sql> {
    private static final Set<String> WITHOUT_PARENTHESES =
            Set.of("CURRENT_DATE", "CURRENT_TIME", "CURRENT_TIMESTAMP", "LOCALTIME", "LOCALTIMESTAMP");
    private static final Set<String> TIMES_IN_MILLIS = Set.of("ROWTIME", Window.START, Window.END);

    private final Scope scope;
    private final Function<QueryContext, Sql> subqueries;
    private final Set<String> resultColumns = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private boolean inAlias;

    Expressions(Scope scope, Function<QueryContext, Sql> subqueries) {
        this.scope = scope;
        this.subqueries = subqueries;
    }

    /** Here the select list's aliases take precedence. */
    Sql orderBy(OrderByContext order, SelectContext select) {
        select.item().forEach(item -> {
            if (item instanceof OneColumnContext column) {
                SelectList.alias(column).ifPresent(resultColumns::add);
            }
        });
        return visit(order);
    }

    @Override
    public Sql visitChildren(RuleNode node) {
        return Sql.join(IntStream.range(0, node.getChildCount())
                .mapToObj(i -> visit(node.getChild(i)))
                .toList());
    }

    @Override
    public Sql visitTerminal(TerminalNode node) {
        return Sql.of(node.getSymbol());
    }

    @Override
    public Sql visitQuery(QueryContext query) {
        return subqueries.apply(query);
    }

    @Override
    public Sql visitIdentifier(IdentifierContext identifier) {
        return Sql.of(identifier, Sql.name(Words.text(identifier)));
    }

    /** Unquoted, so that a keyword which the grammar lacks keeps its meaning. */
    @Override
    public Sql visitBareAlias(BareAliasContext alias) {
        return Sql.of(alias, alias.QUOTED() == null ? alias.getText() : Sql.name(Words.text(alias)));
    }

    @Override
    public Sql visitObjectName(ObjectNameContext name) {
        boolean qualified = name.children.stream()
                .allMatch(part ->
                        part instanceof IdentifierContext || part.getText().equals("."));
        return qualified ? visitChildren(name) : Sql.of(name, Sql.name(Words.text(name)));
    }

    @Override
    public Sql visitReference(ReferenceContext reference) {
        boolean bare = reference.identifier().size() == 1;
        if (bare && resultColumns.contains(Words.text(reference))) {
            return visitChildren(reference);
        }
        if (scope.window != null && isWindowBound(reference)) {
            return Sql.of(reference, scope.window.bound(lastName(reference)));
        }
        Optional<Scope.Field> field = scope.resolve(reference);
        if (field.isPresent()) {
            // A pseudocolumn is in every source of a join.
            return bare && scope.sources.size() > 1 && field.get().column().isEmpty()
                    ? Sql.of(reference, field.get())
                    : visitChildren(reference);
        }
        Optional<ExpressionContext> aliased = aliased(reference);
        if (aliased.isPresent()) {
            inAlias = true;
            Sql value = visit(aliased.get());
            inAlias = false;
            return Sql.of(reference, "(", value, ")");
        }
        return bare && WITHOUT_PARENTHESES.contains(Words.upper(reference))
                ? Sql.of(reference, Words.upper(reference))
                : visitChildren(reference);
    }

    boolean isWindowBound(ParseTree node) {
        return Scope.unwrap(node) instanceof ReferenceContext reference
                && Set.of(Window.START, Window.END).contains(lastName(reference));
    }

    private static String lastName(ReferenceContext reference) {
        return Words.upper(reference.getChild(reference.getChildCount() - 1));
    }

    /** The select list's expression, if the node is its alias and cannot be a column. */
    Optional<ExpressionContext> aliased(ParseTree node) {
        if (inAlias
                || !(Scope.unwrap(node) instanceof ReferenceContext reference)
                || reference.identifier().size() > 1) {
            return Optional.empty();
        }
        String name = Words.text(reference);
        boolean mayBeColumn = scope.sources.stream()
                .anyMatch(
                        source -> source.relation() == null || source.relation().indexOf(name) >= 0);
        return mayBeColumn ? Optional.empty() : Optional.ofNullable(scope.aliases.get(name));
    }

    @Override
    public Sql visitField(FieldContext access) {
        Sql struct = visit(access.primary());
        Optional<Scope.Field> column = scope.resolve(access.primary());
        if (column.isPresent()) {
            struct = Sql.of(access, column.get());
        } else if (!(access.primary() instanceof ReferenceContext
                || access.primary() instanceof FieldContext
                || access.primary() instanceof ElementContext)) {
            struct = Sql.of(access, "(", struct, ")");
        }
        return Sql.of(access, struct, ".", visit(access.identifier()));
    }

    /** A negative index counts from the end. */
    @Override
    public Sql visitElement(ElementContext element) {
        if (!element.expression().getText().matches("-[0-9]+")) {
            return visitChildren(element);
        }
        Sql array = visit(element.primary());
        return Sql.of(element, array, "[CARDINALITY(", array, ") + 1", visit(element.expression()), "]");
    }

    @Override
    public Sql visitStruct(StructContext struct) {
        List<Sql> arguments = new ArrayList<>();
        for (int i = 0; i < struct.identifier().size(); i++) {
            arguments.add(Sql.of(struct.identifier(i), Sql.string(Words.text(struct.identifier(i)))));
            arguments.add(visit(struct.expression(i)));
        }
        return Sql.of(struct, "KSQL_STRUCT(", arguments, ")");
    }

    @Override
    public Sql visitMap(MapContext map) {
        return Sql.of(map, "MAP[", map.expression().stream().map(this::visit).toList(), "]");
    }

    /** One bad value must not stop a query for ever, so a failed cast gives NULL. */
    @Override
    public Sql visitCast(CastContext cast) {
        boolean isNull = cast.expression().getText().equalsIgnoreCase("NULL");
        if (!isNull && Types.flink(cast.type()).equals("TIMESTAMP(3)")) {
            return Functions.timestamp(cast, Sql.of(cast, "KSQL_MILLIS(", visit(cast.expression()), ")"));
        }
        String function = isNull ? "CAST(" : "TRY_CAST(";
        return Sql.of(
                cast, function, visit(cast.expression()), "AS", Sql.of(cast.type(), Types.flink(cast.type())), ")");
    }

    @Override
    public Sql visitArithmetic(ArithmeticContext arithmetic) {
        String operator = arithmetic.operator.getText();
        if (operator.equals("+") && isString(arithmetic)) {
            return Sql.of(arithmetic, "(", visit(arithmetic.value(0)), "||", visit(arithmetic.value(1)), ")");
        }
        if ("/%".contains(operator) && !arithmetic.value(1).getText().matches("[0-9.]*[1-9][0-9.]*")) {
            return Sql.of(
                    arithmetic, visit(arithmetic.value(0)), operator, "NULLIF(", visit(arithmetic.value(1)), ", 0)");
        }
        return visitChildren(arithmetic);
    }

    /** False if the type is not evident; Flink then refuses {@code +} on strings. */
    private boolean isString(ParseTree expression) {
        ParseTree node = Scope.unwrap(expression);
        if (node instanceof ArithmeticContext sum) {
            return "+||".contains(sum.operator.getText())
                    && sum.value().stream().anyMatch(this::isString);
        }
        if (node instanceof CastContext cast) {
            return Types.flink(cast.type()).equals("STRING");
        }
        return isStringLiteral(node) || type(node).filter(Types::isString).isPresent();
    }

    private Optional<LogicalType> type(ParseTree node) {
        if (node instanceof FieldContext access) {
            return type(access.primary()).stream()
                    .flatMap(type -> type instanceof RowType row ? row.getFields().stream() : Stream.empty())
                    .filter(field -> field.getName().equalsIgnoreCase(Words.text(access.identifier())))
                    .map(RowType.RowField::getType)
                    .findFirst();
        }
        return scope.resolve(node).flatMap(Scope.Field::column).map(Column::logicalType);
    }

    static boolean isStringLiteral(ParseTree node) {
        return Scope.unwrap(node) instanceof LiteralContext literal && literal.STRING() != null;
    }

    @Override
    public Sql visitComparison(ComparisonContext comparison) {
        return Sql.of(
                comparison,
                comparedTo(comparison.value(0), comparison.value(1)),
                Sql.of(comparison.operator),
                comparedTo(comparison.value(1), comparison.value(0)));
    }

    @Override
    public Sql visitBetween(BetweenContext between) {
        return Sql.of(
                between,
                visit(between.value()),
                between.NOT() == null ? "BETWEEN" : "NOT BETWEEN",
                comparedTo(between.bound(0), between.value()),
                "AND",
                comparedTo(between.bound(1), between.value()));
    }

    /** An ISO 8601 string beside a time is that time. */
    private Sql comparedTo(ParserRuleContext value, ParseTree other) {
        if (!isStringLiteral(value) || !(Scope.unwrap(other) instanceof ReferenceContext reference)) {
            return visit(value);
        }
        Optional<LogicalType> type = type(reference);
        if (TIMES_IN_MILLIS.contains(lastName(reference))
                && type.filter(Types::isString).isEmpty()) {
            return Sql.of(value, millis(value));
        }
        return type.filter(known -> Types.shown(known).equals("TIMESTAMP")).isPresent()
                ? Functions.timestamp(value, Sql.of(value, "CAST(" + millis(value) + " AS BIGINT)"))
                : visit(value);
    }

    private static long millis(ParserRuleContext literal) {
        String text = Words.text(Scope.unwrap(literal));
        try {
            return TimeParser.iso(text);
        } catch (DateTimeException malformed) {
            throw new SqlError(literal, Values.shown(text) + " is not a time; write it like '2001-01-31T08:00:00'");
        }
    }

    @Override
    public Sql visitCall(CallContext call) {
        return new Functions(call, scope, this).translate();
    }
}
