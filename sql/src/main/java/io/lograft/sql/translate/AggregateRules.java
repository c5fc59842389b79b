package io.lograft.sql.translate;

import io.lograft.base.text.Values;
import io.lograft.sql.function.BoundedList;
import io.lograft.sql.function.KsqlModule;
import io.lograft.sql.grammar.DialectParser.CallContext;
import io.lograft.sql.grammar.DialectParser.QueryContext;
import io.lograft.sql.grammar.DialectParser.SelectContext;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;
import org.apache.flink.table.types.logical.LogicalTypeFamily;

/** The aggregate functions. */
final class AggregateRules {
    private static final Set<String> NAMES = Set.of(
            "AVG",
            "COLLECT_LIST",
            "COLLECT_SET",
            "CORRELATION",
            "COUNT",
            "COUNT_DISTINCT",
            "EARLIEST_BY_OFFSET",
            "HISTOGRAM",
            "LATEST_BY_OFFSET",
            "MAX",
            "MIN",
            "STDDEV_SAMPLE",
            "SUM",
            "TOPK",
            "TOPKDISTINCT",
            "ARRAY_AGG",
            "COLLECT",
            "FIRST_VALUE",
            "LAST_VALUE",
            "LISTAGG",
            "STDDEV_POP",
            "STDDEV_SAMP",
            "VAR_POP",
            "VAR_SAMP");

    /** Those that ksqlDB has for tables. Each has a value for no rows. */
    private static final Set<String> OF_NO_ROWS =
            Set.of("AVG", "COLLECT_LIST", "CORRELATION", "COUNT", "HISTOGRAM", "STDDEV_SAMP", "STDDEV_SAMPLE", "SUM");

    private AggregateRules() {}

    /** Whether every aggregate in the node has a value for a group without rows. */
    static boolean allowsEmptyGroups(ParseTree node) {
        if (node instanceof CallContext call && isAggregate(call)) {
            return OF_NO_ROWS.contains(Words.upper(call.identifier()));
        }
        return !(node instanceof ParserRuleContext rule)
                || rule.children.stream().allMatch(AggregateRules::allowsEmptyGroups);
    }

    /** Whether the node aggregates the rows of its own SELECT. */
    static boolean hasAggregate(ParseTree node) {
        return isAggregate(node)
                || (node instanceof ParserRuleContext rule
                        && !(node instanceof QueryContext)
                        && rule.children.stream().anyMatch(AggregateRules::hasAggregate));
    }

    /** Whether the node is in the argument of an aggregate, or in GROUP BY. */
    static boolean precedesAggregation(ParseTree node) {
        ParseTree parent = node.getParent();
        if (parent instanceof SelectContext select) {
            return select.groups.stream().anyMatch(node::equals);
        }
        return parent != null && (isAggregate(parent) || precedesAggregation(parent));
    }

    private static boolean isAggregate(ParseTree node) {
        return node instanceof CallContext call
                && call.over() == null
                && NAMES.contains(Words.upper(call.identifier()));
    }

    static void addTo(Map<String, Rule> rules) {
        rules.put("COUNT", new Rule(0, Rule.MANY, f -> f.count() == 0 ? countRows(f) : f.unchanged()));
        Rule.put(rules, "MIN MAX", new Rule(1, 1, AggregateRules::extreme));
        rules.put("COUNT_DISTINCT", new Rule(1, 1, f -> f.sql("COUNT(DISTINCT", f.arg(0), ")")));
        rules.put("SUM", new Rule(1, 1, AggregateRules::sum));
        // Flink's average of integers is an integer.
        rules.put("AVG", new Rule(1, 1, f -> storedOrZero(f, f.sql("AVG(" + f.quantifier(), real(f, 0), ")"))));
        Rule.put(rules, "STDDEV_POP VAR_POP VAR_SAMP", new Rule(1, 1, f -> f.sql(f.name + "(", real(f, 0), ")")));
        Rule.put(rules, "STDDEV_SAMP STDDEV_SAMPLE", new Rule(1, 1, AggregateRules::deviation));
        rules.put("CORRELATION", new Rule(2, 2, f -> f.library(f.name, List.of(real(f, 0), real(f, 1)))));
        Rule.put(rules, "LATEST_BY_OFFSET EARLIEST_BY_OFFSET", new Rule(1, 3, AggregateRules::byOffset));
        Rule.put(
                rules,
                "COLLECT_LIST COLLECT_SET",
                new Rule(
                        1,
                        1,
                        f -> f.sql(
                                KsqlModule.INTERNAL + f.name + "(" + f.quantifier(),
                                f.arg(0),
                                "," + BoundedList.LENGTH_MAX + ")")));
        rules.put("TOPK", new Rule(2, Rule.MANY, AggregateRules::topK));
        rules.put("TOPKDISTINCT", new Rule(2, 2, AggregateRules::topK));
    }

    /** A query that uses no column gets the first from Flink, and a value that does not fit this inferred column would hide its record. */
    private static Sql countRows(Invocation f) {
        List<Scope.Source> sources = f.expressions.scope.sources;
        Relation only = sources.size() == 1 ? sources.get(0).relation() : null;
        boolean inferred = only != null
                && !only.table()
                && only.value().layout().inferred()
                && only.pseudocolumns().contains(Pseudocolumn.ROWOFFSET);
        return inferred
                ? f.sql("COUNT(", sources.get(0).field(Pseudocolumn.ROWOFFSET).operand(), ")")
                : f.sql("COUNT(*)");
    }

    /** Flink has none for bytes, whose order is that of their hexadecimal digits. */
    private static Sql extreme(Invocation f) {
        if (f.call.over() != null
                || f.call.expression() != null
                || f.typing
                        .evident(f.arg(0))
                        .filter(type -> type.is(LogicalTypeFamily.BINARY_STRING))
                        .isEmpty()) {
            return f.unchanged();
        }
        Sql hex = f.sql("'hex'");
        return f.library(
                "TO_BYTES", List.of(f.sql(f.name + "(", f.library("FROM_BYTES", List.of(f.arg(0), hex)), ")"), hex));
    }

    /** Flink drops COALESCE around the sum of a NOT NULL column, which a table's empty group would need. */
    private static Sql sum(Invocation f) {
        boolean ofTable = f.expressions.scope.sources.stream().allMatch(Scope.Source::isTable);
        return orZero(
                f,
                f.dialect.sumsNoValuesToZero() && ofTable && f.call.over() == null
                        ? f.sql("`$SUM0`(" + f.quantifier(), f.arg(0), ")")
                        : f.unchanged());
    }

    /** The plans of 0.2.0 follow ksqlDB, whose STDDEV_SAMP is the variance. */
    private static Sql deviation(Invocation f) {
        boolean variance =
                f.dialect.overridesFlinkFunctions() && !f.expressions.context.exact && f.name.equals("STDDEV_SAMP");
        return storedOrZero(f, f.sql(variance ? "VAR_SAMP(" : "STDDEV_SAMP(", real(f, 0), ")"));
    }

    /** The plans of 0.2.0 follow ksqlDB, whose mean of no values is 0. */
    private static Sql storedOrZero(Invocation f, Sql aggregate) {
        return f.expressions.context.exact ? aggregate : orZero(f, aggregate);
    }

    /** In ksqlDB, the sum of no values is 0. */
    private static Sql orZero(Invocation f, Sql aggregate) {
        return f.dialect.sumsNoValuesToZero() && f.call.over() == null && f.call.expression() == null
                ? f.sql("COALESCE(", aggregate, ", 0)")
                : aggregate;
    }

    private static Sql real(Invocation f, int index) {
        if (f.dialect.checksOperandTypes()
                && f.typing
                        .of(f.arg(index))
                        .filter(type -> !type.is(LogicalTypeFamily.NUMERIC))
                        .isPresent()) {
            throw new SqlError(f.call, f.name + " takes numbers, got " + Types.shown(f.type(index)) + "; use CAST");
        }
        return f.sql("TRY_CAST(", f.arg(index), "AS DOUBLE)");
    }

    private static Sql byOffset(Invocation f) {
        Scope scope = f.expressions.scope;
        Scope.Source source = scope.fields(f.call.argument(0))
                .map(Scope.Field::source)
                .filter(Scope.Source::isStream)
                .findFirst()
                .orElseGet(() -> scope.first(f.call, f.name));
        if (source.isTable()) {
            throw new SqlError(f.call, f.name + " needs a stream, but " + source.alias() + " is a table");
        }
        boolean several = f.count() > 2
                || (f.count() > 1 && !Words.upper(f.call.argument(1)).matches("TRUE|FALSE"));
        List<Sql> arguments = new ArrayList<>(List.of(f.arg(0), f.argOr(several ? 2 : 1, "TRUE")));
        Stream.of(Pseudocolumn.ROWPARTITION, Pseudocolumn.ROWOFFSET, Pseudocolumn.ROWTIME)
                .forEach(column -> arguments.add(f.sql(source.field(column).operand())));
        String function = f.name.replace("_BY_OFFSET", "");
        if (!several) {
            return f.typing.like(
                    f.sql("KSQL_" + function + "(", arguments, ")"),
                    f.typing.text(f.arg(0)).isPresent() ? Sql.EMPTY : f.arg(0));
        }
        arguments.add(length(f, 1));
        return f.library(function, arguments);
    }

    /** With further columns, the values are structs. */
    private static Sql topK(Invocation f) {
        int last = f.count() - 1;
        Sql value = last == 1
                ? f.arg(0)
                : f.sql(
                        "KSQL_STRUCT(",
                        IntStream.range(0, last)
                                .mapToObj(i -> f.sql(i == 0 ? "'sort_col'," : "'col" + (i - 1) + "',", f.arg(i)))
                                .toList(),
                        ")");
        return f.sql("KSQL_" + f.name + "(", value, ",", length(f, last), ")");
    }

    private static Sql length(Invocation f, int index) {
        String length = f.call.argument(index).getText();
        if (!length.matches("[1-9][0-9]{0,3}") || Integer.parseInt(length) > BoundedList.LENGTH_MAX) {
            throw new SqlError(
                    f.call.argument(index),
                    "the number of values must be within 1.." + BoundedList.LENGTH_MAX + ", got "
                            + Values.shown(length));
        }
        return f.arg(index);
    }
}
