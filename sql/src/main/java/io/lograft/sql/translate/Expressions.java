package io.lograft.sql.translate;

import io.lograft.base.text.Values;
import io.lograft.sql.grammar.DialectBaseVisitor;
import io.lograft.sql.grammar.DialectParser.AndContext;
import io.lograft.sql.grammar.DialectParser.ArithmeticContext;
import io.lograft.sql.grammar.DialectParser.BareAliasContext;
import io.lograft.sql.grammar.DialectParser.BetweenContext;
import io.lograft.sql.grammar.DialectParser.CallContext;
import io.lograft.sql.grammar.DialectParser.CaseContext;
import io.lograft.sql.grammar.DialectParser.CastContext;
import io.lograft.sql.grammar.DialectParser.CollectionContext;
import io.lograft.sql.grammar.DialectParser.ComparisonContext;
import io.lograft.sql.grammar.DialectParser.ElementContext;
import io.lograft.sql.grammar.DialectParser.ExpressionContext;
import io.lograft.sql.grammar.DialectParser.FieldContext;
import io.lograft.sql.grammar.DialectParser.IdentifierContext;
import io.lograft.sql.grammar.DialectParser.InContext;
import io.lograft.sql.grammar.DialectParser.IsContext;
import io.lograft.sql.grammar.DialectParser.ItemContext;
import io.lograft.sql.grammar.DialectParser.LiteralContext;
import io.lograft.sql.grammar.DialectParser.MapContext;
import io.lograft.sql.grammar.DialectParser.NotContext;
import io.lograft.sql.grammar.DialectParser.ObjectNameContext;
import io.lograft.sql.grammar.DialectParser.OneColumnContext;
import io.lograft.sql.grammar.DialectParser.OrContext;
import io.lograft.sql.grammar.DialectParser.OrderByContext;
import io.lograft.sql.grammar.DialectParser.ParenthesesContext;
import io.lograft.sql.grammar.DialectParser.QueryContext;
import io.lograft.sql.grammar.DialectParser.ReferenceContext;
import io.lograft.sql.grammar.DialectParser.SelectContext;
import io.lograft.sql.grammar.DialectParser.SignContext;
import io.lograft.sql.grammar.DialectParser.SortKeyContext;
import io.lograft.sql.grammar.DialectParser.StructContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.NumberTypes;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.RuleNode;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.VarCharType;

/** Translates the expressions of one scope. What is not overridden is copied, with every identifier quoted. */
final class Expressions extends DialectBaseVisitor<Sql> {
    private static final Set<String> WITHOUT_PARENTHESES =
            Set.of("CURRENT_DATE", "CURRENT_TIME", "CURRENT_TIMESTAMP", "LOCALTIME", "LOCALTIMESTAMP");
    final Scope scope;
    final Context context;

    /** The parameters of the lambdas around the current expression. */
    final Map<String, Sql> parameters = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private final Typing typing;
    private final BiFunction<QueryContext, Scope, Sql> subqueries;
    private final Map<String, ExpressionContext> resultColumns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private boolean inAlias;

    Expressions(Scope scope, Context context, BiFunction<QueryContext, Scope, Sql> subqueries) {
        this.scope = scope;
        this.context = context;
        typing = context.typing;
        this.subqueries = subqueries;
    }

    /** Here the select list's aliases take precedence. */
    Sql orderBy(OrderByContext order, SelectContext select) {
        select.item().forEach(item -> {
            if (item instanceof OneColumnContext column) {
                SelectList.alias(column).ifPresent(alias -> resultColumns.put(alias, column.expression()));
            }
        });
        return visit(order);
    }

    /** For a place in which text makes no sense. */
    Sql narrowed(ParserRuleContext node) {
        return typing.narrow(node, visit(node));
    }

    private Sql narrowedChildren(ParserRuleContext node) {
        return Sql.join(node.children.stream()
                .map(child -> child instanceof ParserRuleContext rule ? narrowed(rule) : visit(child))
                .toList());
    }

    @Override
    public Sql visitSortKey(SortKeyContext key) {
        String first = key.expression().getText();
        ItemContext numbered = first.matches("[1-9][0-9]{0,3}")
                        && key.getParent().getParent() instanceof QueryContext query
                        && query.term().size() == 1
                        && query.term(0).select() != null
                ? query.term(0).select().item(Integer.parseInt(first) - 1)
                : null;
        if (numbered instanceof OneColumnContext column
                && scope.resolve(column.expression())
                        .flatMap(Scope.Field::column)
                        .map(Column::usual)
                        .isPresent()) {
            return Sql.of(
                    key,
                    narrowed(column.expression()),
                    Sql.join(key.children.stream().skip(1).map(this::visit).toList()));
        }
        return narrowedChildren(key);
    }

    @Override
    public Sql visitIs(IsContext test) {
        return test.TRUE() == null && test.FALSE() == null ? visitChildren(test) : narrowedChildren(test);
    }

    @Override
    public Sql visitAnd(AndContext and) {
        return narrowedChildren(and);
    }

    @Override
    public Sql visitOr(OrContext or) {
        return narrowedChildren(or);
    }

    @Override
    public Sql visitNot(NotContext not) {
        return narrowedChildren(not);
    }

    @Override
    public Sql visitSign(SignContext sign) {
        Sql value = narrowed(sign.value());
        return checked(
                sign,
                Sql.join(List.of(visit(sign.getChild(0)), value)),
                sign.getStart().getText(),
                Sql.of(sign, "0"),
                value);
    }

    private boolean isInCheckedLambda() {
        return context.exact && !parameters.isEmpty();
    }

    /** Flink compiles the body of a lambda without its optimizer, which checks all other expressions for an overflow. */
    Sql checked(ParserRuleContext node, Sql plain, String operator, Sql left, Sql right) {
        if (!isInCheckedLambda()
                || operator.equals("%")
                || !typing.is(left, LogicalTypeFamily.EXACT_NUMERIC)
                || !typing.is(right, LogicalTypeFamily.EXACT_NUMERIC)) {
            return plain;
        }
        return typing.of(plain)
                .filter(NumberTypes::mayOverflow)
                .map(type ->
                        typing.typed(node, "EXACTLY", type, List.of(Sql.of(node, Sql.string(operator)), left, right)))
                .orElse(plain);
    }

    @Override
    public Sql visitParentheses(ParenthesesContext parentheses) {
        if (parentheses.getChildCount() != 3) {
            return visitChildren(parentheses);
        }
        Sql inner = visit(parentheses.expression(0));
        return typing.like(Sql.of(parentheses, "(", inner, ")"), inner);
    }

    @Override
    public Sql visitLiteral(LiteralContext literal) {
        Sql sql = visitChildren(literal);
        return literal.STRING() == null
                ? typing.known(sql, Literals.type(literal))
                : typing.string(sql, Words.text(literal));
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
        return subqueries.apply(query, scope);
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
        Sql parameter = bare ? parameters.get(Words.text(reference)) : null;
        if (parameter != null) {
            return parameter;
        }
        ExpressionContext selected = bare ? resultColumns.get(Words.text(reference)) : null;
        if (selected != null) {
            Sql alias = visitChildren(reference);
            return scope.resolve(selected).map(field -> column(alias, field)).orElse(alias);
        }
        if (scope.window != null && isWindowBound(reference)) {
            if (AggregateRules.precedesAggregation(reference)) {
                throw new SqlError(
                        reference,
                        lastName(reference)
                                + " cannot be grouped by or aggregated; each row of the result has one window already");
            }
            return typing.known(
                    Sql.of(reference, new Sql.Operand(scope.window.bound(lastName(reference)), "BIGINT")),
                    new BigIntType());
        }
        if (scope.joinKey != null && scope.isSyntheticKey(reference)) {
            return scope.joinKey.value();
        }
        Optional<Scope.Field> field = scope.resolve(reference);
        if (field.isPresent()) {
            // A pseudocolumn is in every source of a join.
            boolean qualifies = reference.getParent() instanceof FieldContext
                    || (bare && scope.sources.size() > 1 && field.get().column().isEmpty());
            Sql.Operand operand = field.get().operand();
            return column(
                    Sql.of(
                            reference,
                            qualifies
                                    ? operand
                                    : new Sql.Operand(visitChildren(reference).toString(), operand.type())),
                    field.get());
        }
        Optional<ExpressionContext> aliased = aliased(reference);
        if (aliased.isPresent()) {
            inAlias = true;
            Sql value = visit(aliased.get());
            inAlias = false;
            return typing.like(Sql.of(reference, "(", value, ")"), value);
        }
        if (bare && WITHOUT_PARENTHESES.contains(Words.upper(reference))) {
            return Sql.of(reference, Words.upper(reference));
        }
        Sql name = visitChildren(reference);
        return scope.typeOf(reference.identifier().stream().map(Words::text).toList())
                .map(type -> typing.known(
                        Sql.of(reference, new Sql.Operand(name.toString(), type.asSerializableString())), type))
                .orElse(name);
    }

    /** Notes that the SQL is this field. */
    Sql column(Sql sql, Scope.Field field) {
        Optional<LogicalType> usual = field.column().map(Column::usual).map(Types::parse);
        LogicalType type = Types.parse(field.operand().type());
        usual.ifPresent(narrow -> context.notices.add("the values of " + Values.shown(field.name())
                + " differ in type, so it is " + Types.shown(type) + "; where " + Types.shown(narrow)
                + " is needed, other values count as NULL, but a subquery or a derived stream passes it on as text"));
        return typing.known(sql, type, usual.orElse(null));
    }

    boolean isWindowBound(ParseTree node) {
        return Scope.unwrap(node) instanceof ReferenceContext reference
                && Set.of(Window.START, Window.END).contains(lastName(reference));
    }

    static String lastName(ReferenceContext reference) {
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
        return field(access, narrowed(access.primary()), access.primary(), Words.text(access.identifier()));
    }

    Sql field(ParserRuleContext node, Sql struct, ParseTree origin, String name) {
        boolean path = (origin instanceof ReferenceContext
                        || origin instanceof FieldContext
                        || origin instanceof ElementContext)
                && !struct.toString().endsWith(")");
        Sql field = path ? Sql.of(node, struct, ".", Sql.name(name)) : Sql.of(node, "(", struct, ") .", Sql.name(name));
        return typing.part(field, struct, type -> Coercion.field(type, name));
    }

    /** A negative index counts from the end. */
    @Override
    public Sql visitElement(ElementContext element) {
        Sql whole = withNullableElements(element, narrowed(element.primary()));
        Sql index = visit(element.expression());
        Sql length = Sql.of(element, "CARDINALITY(", whole, ") + 1");
        if (element.expression().getText().matches("-[0-9]+")) {
            index = Sql.of(element, length, index);
        } else if (context.dialect.overridesFlinkFunctions()
                && !(Scope.unwrap(element.expression()) instanceof LiteralContext)
                && typing.is(whole, LogicalTypeFamily.COLLECTION)) {
            index = Sql.of(element, "CAST(CASE WHEN", index, "< 0 THEN", length, "ELSE 0 END +", index, "AS INT)");
        }
        return typing.part(Sql.of(element, whole, "[", index, "]"), whole, Expressions::elementType);
    }

    /**
     * Flink gives a placeholder for a missing element unless the elements can be NULL, as those of a parameter or a column can. The planner
     * corrects that only outside of lambdas.
     */
    private Sql withNullableElements(ElementContext node, Sql whole) {
        return Optional.of(whole)
                .filter(unused -> isInCheckedLambda() && !(Scope.unwrap(node.primary()) instanceof ReferenceContext))
                .flatMap(typing::of)
                .filter(type -> elementType(type).isPresent())
                .map(Types::loose)
                .map(type -> typing.known(
                        Sql.of(node, "CAST(", whole, "AS " + type.asSerializableString() + ")"),
                        type,
                        typing.usual(whole).orElse(null)))
                .orElse(whole);
    }

    static Optional<LogicalType> elementType(LogicalType type) {
        return type.isAnyOf(LogicalTypeRoot.ARRAY, LogicalTypeRoot.MAP)
                ? Optional.of(type.getChildren().get(type.getChildren().size() - 1))
                : Optional.empty();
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
    public Sql visitCollection(CollectionContext array) {
        return array.ARRAY() == null
                ? visitChildren(array)
                : Sql.of(array, "ARRAY[", common(array, array.expression(), true), "]");
    }

    @Override
    public Sql visitMap(MapContext map) {
        List<List<Sql>> sides = IntStream.of(0, 1)
                .mapToObj(side -> common(
                        map,
                        IntStream.range(0, map.expression().size() / 2)
                                .mapToObj(i -> map.expression(2 * i + side))
                                .toList(),
                        true))
                .toList();
        return Sql.of(
                map,
                "MAP[",
                IntStream.range(0, map.expression().size())
                        .mapToObj(i -> sides.get(i % 2).get(i / 2))
                        .toList(),
                "]");
    }

    @Override
    public Sql visitCase(CaseContext choice) {
        List<ExpressionContext> results = choice.expression().stream()
                .filter(part -> choice.getChild(choice.children.indexOf(part) - 1)
                        .getText()
                        .matches("(?i)THEN|ELSE"))
                .toList();
        List<Sql> converted = common(choice, results, false);
        return Sql.join(choice.children.stream()
                .map(child -> !(child instanceof ExpressionContext part)
                        ? visit(child)
                        : results.contains(part) ? converted.get(results.indexOf(part)) : narrowed(part))
                .toList());
    }

    private List<Sql> common(ParserRuleContext node, List<ExpressionContext> values, boolean parsesLiterals) {
        return new Coercion(context)
                .common(node, values.stream().map(this::visit).toList(), parsesLiterals);
    }

    @Override
    public Sql visitCast(CastContext cast) {
        return new Coercion(context).cast(cast, visit(cast.expression()), isInCheckedLambda());
    }

    @Override
    public Sql visitArithmetic(ArithmeticContext arithmetic) {
        String operator = arithmetic.operator.getText();
        List<Sql> sides = arithmetic.value().stream().map(this::visit).toList();
        if (operator.equals("||")) {
            return Sql.of(arithmetic, sides.get(0), operator, sides.get(1));
        }
        List<Sql> numbers =
                sides.stream().map(side -> typing.narrow(arithmetic, side)).toList();
        if (operator.equals("+") && concatenates(numbers)) {
            return typing.known(
                    Sql.of(arithmetic, "(", sides.get(0), "||", sides.get(1), ")"), VarCharType.STRING_TYPE);
        }
        boolean guarded =
                "/%".contains(operator) && !arithmetic.value(1).getText().matches("[0-9.]*[1-9][0-9.]*");
        Sql right = guarded ? Sql.of(arithmetic, "NULLIF(", numbers.get(1), ", 0)") : numbers.get(1);
        Sql plain = Sql.of(arithmetic, numbers.get(0), Sql.of(arithmetic.operator), right);
        return checked(arithmetic, plain, operator, numbers.get(0), right);
    }

    private boolean concatenates(List<Sql> sides) {
        List<LogicalType> evident =
                sides.stream().flatMap(side -> typing.evident(side).stream()).toList();
        return evident.isEmpty()
                ? typing.is(sides.get(1), LogicalTypeFamily.CHARACTER_STRING)
                : evident.stream().anyMatch(Types::isString);
    }

    @Override
    public Sql visitComparison(ComparisonContext comparison) {
        return new Predicates(this, context).comparison(comparison);
    }

    @Override
    public Sql visitBetween(BetweenContext between) {
        return new Predicates(this, context).between(between);
    }

    @Override
    public Sql visitIn(InContext in) {
        return new Predicates(this, context).in(in);
    }

    @Override
    public Sql visitCall(CallContext call) {
        return Functions.translate(new Invocation(call, this));
    }
}
