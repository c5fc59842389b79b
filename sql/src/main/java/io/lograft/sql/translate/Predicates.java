package io.lograft.sql.translate;

import io.lograft.base.text.Values;
import io.lograft.sql.format.TimeParser;
import io.lograft.sql.function.KsqlModule;
import io.lograft.sql.grammar.DialectParser.BetweenContext;
import io.lograft.sql.grammar.DialectParser.ComparisonContext;
import io.lograft.sql.grammar.DialectParser.InContext;
import io.lograft.sql.grammar.DialectParser.JoinContext;
import io.lograft.sql.grammar.DialectParser.QueryContext;
import io.lograft.sql.grammar.DialectParser.ReferenceContext;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;
import org.apache.flink.table.types.logical.utils.LogicalTypeMerging;

/** Comparisons, BETWEEN and IN. With ksqlDB's semantics they are false for NULL. */
record Predicates(Expressions expressions, Context context) {
    private static final Set<String> TIMES_IN_MILLIS = Set.of("ROWTIME", Window.START, Window.END);

    Sql comparison(ComparisonContext comparison) {
        boolean orders = comparison.operator.getText().matches("[<>]=?");
        List<Sql> sides = operands(comparison, comparison.value(), orders);
        String operator = comparison.operator.getText().replace("!=", "<>");
        Sql test = orders
                ? Sql.of(comparison, sides.get(0), Sql.of(comparison.operator), sides.get(1))
                : equality(comparison, sides.get(0), operator, sides.get(1));
        return decided(comparison, test, false);
    }

    /** Flink's equality is unreliable for maps, and takes NULL within a value as unequal to NULL. */
    private Sql equality(ParserRuleContext node, Sql left, String operator, Sql right) {
        boolean maps = !isJoinCondition(node)
                && Stream.of(left, right)
                        .anyMatch(side -> context.typing
                                .evident(side)
                                .filter(type -> LogicalTypeChecks.hasNested(type, part -> part.is(LogicalTypeRoot.MAP)))
                                .isPresent());
        return maps
                ? Sql.of(node, "(" + KsqlModule.INTERNAL + "SAME(", List.of(left, right), ")", operator, "TRUE)")
                : Sql.of(node, left, operator, right);
    }

    Sql between(BetweenContext between) {
        List<Sql> parts = operands(between, List.of(between.value(), between.bound(0), between.bound(1)), true);
        return decided(
                between,
                Sql.of(between, parts.get(0), "BETWEEN", parts.get(1), "AND", parts.get(2)),
                between.NOT() != null);
    }

    Sql in(InContext in) {
        if (in.query() != null) {
            return decided(
                    in,
                    Sql.of(in, expressions.visit(in.value()), "IN (", expressions.visit(in.query()), ")"),
                    in.NOT() != null);
        }
        List<Sql> values = new Coercion(context)
                .common(
                        in,
                        Stream.concat(Stream.of(in.value()), in.expression().stream())
                                .map(expressions::visit)
                                .toList(),
                        true);
        Sql wanted = widened(in, values);
        List<Sql> list = values.subList(1, values.size());
        // Flink's IN compares arrays by their identity, and a value of unknown type cannot be widened.
        if (context.typing
                .of(values.get(0))
                .filter(type -> !type.is(LogicalTypeFamily.CONSTRUCTED))
                .isPresent()) {
            return decided(in, Sql.of(in, wanted, "IN (", list, ")"), in.NOT() != null);
        }
        return decided(
                in,
                Sql.of(
                        in,
                        "(",
                        Sql.join(list.stream()
                                .map(value -> Sql.of(in, equality(in, wanted, "=", value), "OR"))
                                .toList()),
                        "FALSE)"),
                in.NOT() != null);
    }

    /** Flink's IN would truncate each number in the list to the type of the first value, and find 5 in (5.1). */
    private Sql widened(InContext in, List<Sql> values) {
        Typing typing = context.typing;
        Optional<LogicalType> own = typing.of(values.get(0)).filter(type -> type.is(LogicalTypeFamily.NUMERIC));
        return own.flatMap(number -> LogicalTypeMerging.findCommonType(values.stream()
                        .flatMap(value -> typing.of(value).stream())
                        .filter(type -> type.is(LogicalTypeFamily.NUMERIC))
                        .distinct()
                        .toList()))
                .map(Types::loose)
                .filter(common -> !common.equals(own.get()))
                .map(common -> Sql.of(in, "CAST(", values.get(0), "AS " + common.asSerializableString() + ")"))
                .orElse(values.get(0));
    }

    private Sql decided(ParserRuleContext node, Sql test, boolean negated) {
        Sql result = context.dialect.comparesNullAsFalse() && !isJoinCondition(node)
                ? Sql.of(node, "((", test, ") IS TRUE)")
                : test;
        return context.typing.known(negated ? Sql.of(node, "(NOT", result, ")") : result, new BooleanType());
    }

    private static boolean isJoinCondition(ParseTree node) {
        return node != null
                && !(node instanceof QueryContext)
                && (node instanceof JoinContext || isJoinCondition(node.getParent()));
    }

    private List<Sql> operands(ParserRuleContext node, List<? extends ParserRuleContext> parts, boolean orders) {
        Typing typing = context.typing;
        List<Sql> given = parts.stream().map(expressions::visit).toList();
        boolean narrows =
                orders && given.stream().allMatch(value -> typing.text(value).isEmpty());
        List<Sql> values = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            int other = i == 0 ? 1 : 0;
            values.add(
                    narrows
                            ? typing.narrow(node, given.get(i))
                            : comparedTo(parts.get(i), given.get(i), parts.get(other), given.get(other)));
        }
        if (context.dialect.checksOperandTypes() && values.stream().anyMatch(typing::isNull)) {
            throw new SqlError(node, "a comparison with NULL is never true; use IS NULL or IS NOT NULL");
        }
        if (context.dialect.checksOperandTypes()
                && orders
                && typing.of(values.get(0))
                        .filter(type -> type.is(LogicalTypeFamily.CONSTRUCTED) || type.is(LogicalTypeRoot.BOOLEAN))
                        .isPresent()) {
            throw new SqlError(
                    node,
                    "values of the type " + Types.shown(typing.require(values.get(0), node))
                            + " have no order; compare them with = or <>");
        }
        boolean times = values.stream()
                .anyMatch(value -> typing.evident(value)
                        .filter(type -> type.is(LogicalTypeFamily.DATETIME))
                        .isPresent());
        // Flink would drop a literal's milliseconds.
        boolean timeOfDay = values.stream().anyMatch(value -> typing.text(value).isPresent())
                && values.stream().anyMatch(value -> typing.is(value, LogicalTypeFamily.TIME));
        // Beside a time, Flink converts any string itself.
        return times
                        && values.stream()
                                .anyMatch(value -> typing.text(value).isEmpty()
                                        && typing.is(value, LogicalTypeFamily.CHARACTER_STRING))
                ? values
                : new Coercion(context)
                        .common(node, values, timeOfDay || (context.dialect.checksOperandTypes() && times));
    }

    /** An ISO 8601 string beside a time is that time. */
    private Sql comparedTo(ParserRuleContext node, Sql value, ParseTree otherNode, Sql other) {
        Typing typing = context.typing;
        Optional<String> text = typing.text(value);
        if (text.isEmpty()) {
            return value;
        }
        if (Scope.unwrap(otherNode) instanceof ReferenceContext reference
                && TIMES_IN_MILLIS.contains(Expressions.lastName(reference))
                && typing.evident(other).filter(Types::isString).isEmpty()) {
            return typing.known(Sql.of(node, millis(node, text.get())), new BigIntType());
        }
        return typing.of(other)
                .filter(type -> type.is(LogicalTypeRoot.TIMESTAMP_WITHOUT_TIME_ZONE))
                .map(type -> typing.known(
                        TimeRules.timestamp(node, Sql.of(node, "CAST(" + millis(node, text.get()) + " AS BIGINT)")),
                        type))
                .orElse(value);
    }

    private static long millis(ParserRuleContext literal, String text) {
        try {
            return TimeParser.iso(text);
        } catch (DateTimeException malformed) {
            throw new SqlError(literal, Values.shown(text) + " is not a time; write it like '2001-01-31T08:00:00'");
        }
    }
}
