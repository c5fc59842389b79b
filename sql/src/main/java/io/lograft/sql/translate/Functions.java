package io.lograft.sql.translate;

import io.lograft.base.text.Values;
import io.lograft.sql.format.TimeParser;
import io.lograft.sql.function.BoundedList;
import io.lograft.sql.grammar.DialectParser.CallContext;
import io.lograft.sql.grammar.DialectParser.LambdaContext;
import io.lograft.sql.grammar.DialectParser.QueryContext;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;

/** Translates one call. A function that has no rule here is Flink's. */
public final class Functions {
    static final String EXPLODED = "LOGRAFT_ELEMENT";

    private static final Set<String> AGGREGATES = Set.of(
            "AVG",
            "COLLECT_LIST",
            "COLLECT_SET",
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
    private static final Set<String> WITH_LAMBDA = Set.of("FILTER", "REDUCE", "TRANSFORM");
    private static final int MANY = 1_000;
    private static final Map<String, Rule> RULES = rules();

    private final CallContext call;
    private final Scope scope;
    private final Expressions expressions;
    private final String name;

    private record Rule(int argumentsMin, int argumentsMax, Function<Functions, Sql> translation) {}

    Functions(CallContext call, Scope scope, Expressions expressions) {
        this.call = call;
        this.scope = scope;
        this.expressions = expressions;
        name = Words.upper(call.identifier());
    }

    /** The functions that have KSQL's meaning. */
    public static Set<String> names() {
        return RULES.keySet();
    }

    private static Map<String, Rule> rules() {
        Map<String, Rule> rules = new TreeMap<>();
        Map.of("UCASE", "UPPER", "LCASE", "LOWER", "LEN", "CHAR_LENGTH", "ARRAY_LENGTH", "CARDINALITY")
                .forEach((ksql, flink) -> rules.put(ksql, new Rule(1, 1, f -> f.sql(flink + "(", f.arg(0), ")"))));
        rules.put("AS_VALUE", new Rule(1, 1, f -> f.sql("(", f.arg(0), ")")));
        rules.put("RANDOM", new Rule(0, 0, f -> f.sql("RAND()")));
        rules.put("CONCAT", new Rule(1, MANY, Functions::concat));
        rules.put("IFNULL", new Rule(1, 2, f -> f.count() == 1 ? f.arg(0) : f.sql("COALESCE(", f.args(), ")")));
        rules.put(
                "EXTRACTJSONFIELD",
                new Rule(2, 2, f -> f.sql("COALESCE(JSON_VALUE(", f.args(), "), JSON_QUERY(", f.args(), "))")));
        rules.put("REGEXP_EXTRACT", new Rule(2, 3, Functions::regexpExtract));
        rules.put("REGEXP_EXTRACT_ALL", new Rule(2, 3, Functions::regexpExtract));
        rules.put(
                "ARRAY_JOIN",
                new Rule(
                        1,
                        3,
                        f -> f.sql(
                                "ARRAY_JOIN(CAST(",
                                f.arg(0),
                                "AS ARRAY<STRING>),",
                                f.argOr(1, "','"),
                                ",",
                                f.argOr(2, "'null'"),
                                ")")));
        rules.put("ARRAY_SORT", new Rule(1, 3, Functions::arraySort));
        rules.put("EXPLODE", new Rule(1, 1, Functions::explode));
        addNumberRules(rules);
        addTimeRules(rules);
        addAggregateRules(rules);
        return rules;
    }

    private static void addNumberRules(Map<String, Rule> rules) {
        rules.put("GREATEST", new Rule(1, MANY, f -> f.sql("ARRAY_MAX(ARRAY[", f.args(), "])")));
        rules.put("LEAST", new Rule(1, MANY, f -> f.sql("ARRAY_MIN(ARRAY[", f.args(), "])")));
        // Flink's throw on zero, NaN and infinity, and one such record would stop a query for ever.
        rules.put("MOD", new Rule(2, 2, f -> f.sql("MOD(", f.arg(0), ", NULLIF(", f.arg(1), ", 0))")));
        rules.put("ROUND", new Rule(1, 2, f -> f.sql("ROUND(", f.finite(), ",", f.argOr(1, "0"), ")")));
    }

    private static void addTimeRules(Map<String, Rule> rules) {
        rules.put("FROM_UNIXTIME", new Rule(1, 1, f -> timestamp(f.call, f.arg(0))));
        rules.put("UNIX_TIMESTAMP", new Rule(0, 1, f -> f.millis(f.argOr(0, "CURRENT_ROW_TIMESTAMP()"))));
        rules.put("TIMESTAMPTOSTRING", new Rule(2, 3, f -> f.timeText("KSQL_FORMAT_TIME", f.arg(0))));
        rules.put("FORMAT_TIMESTAMP", new Rule(2, 3, f -> f.timeText("KSQL_FORMAT_TIME", f.millis(f.arg(0)))));
        rules.put("FORMAT_DATE", new Rule(2, 2, f -> f.timeText("KSQL_FORMAT_TIME", f.millis(f.arg(0)))));
        rules.put("STRINGTOTIMESTAMP", new Rule(2, 3, Functions::parseTime));
        rules.put("PARSE_TIMESTAMP", new Rule(2, 3, f -> timestamp(f.call, f.parseTime())));
        rules.put("PARSE_DATE", new Rule(2, 2, f -> f.sql("CAST(", timestamp(f.call, f.parseTime()), "AS DATE)")));
        for (String unit : List.of("TIMESTAMP", "DATE")) {
            rules.put(unit + "ADD", new Rule(3, 3, f -> f.addTime("")));
            rules.put(unit + "SUB", new Rule(3, 3, f -> f.addTime("-")));
        }
        rules.put("TIMESTAMPDIFF", new Rule(3, 3, f -> f.sql("TIMESTAMPDIFF(" + f.unit() + ",", f.args(1), ")")));
    }

    private static void addAggregateRules(Map<String, Rule> rules) {
        rules.put("COUNT", new Rule(0, MANY, f -> f.count() == 0 ? f.sql("COUNT(*)") : f.unchanged()));
        rules.put("COUNT_DISTINCT", new Rule(1, 1, f -> f.sql("COUNT(DISTINCT", f.arg(0), ")")));
        // Flink's average of integers is an integer.
        rules.put("AVG", new Rule(1, 1, f -> f.sql("AVG(" + f.quantifier(), f.real(), ")")));
        for (String spread : List.of("STDDEV_POP", "STDDEV_SAMP", "VAR_POP", "VAR_SAMP")) {
            rules.put(spread, new Rule(1, 1, f -> f.sql(spread + "(", f.real(), ")")));
        }
        rules.put("STDDEV_SAMPLE", new Rule(1, 1, f -> f.sql("STDDEV_SAMP(", f.real(), ")")));
        rules.put("LATEST_BY_OFFSET", new Rule(1, 3, f -> f.byOffset("KSQL_LATEST")));
        rules.put("EARLIEST_BY_OFFSET", new Rule(1, 3, f -> f.byOffset("KSQL_EARLIEST")));
        for (String list : List.of("COLLECT_LIST", "COLLECT_SET")) {
            rules.put(
                    list,
                    new Rule(
                            1,
                            1,
                            f -> f.sql(
                                    "KSQL_" + list + "(" + f.quantifier(),
                                    f.arg(0),
                                    "," + BoundedList.LENGTH_MAX + ")")));
        }
        rules.put("TOPK", new Rule(2, 2, Functions::topK));
        rules.put("TOPKDISTINCT", new Rule(2, 2, Functions::topK));
    }

    /** Whether the node aggregates the rows of its own SELECT. */
    static boolean hasAggregate(ParseTree node) {
        if (node instanceof CallContext call
                && call.over() == null
                && AGGREGATES.contains(Words.upper(call.identifier()))) {
            return true;
        }
        return node instanceof ParserRuleContext rule
                && !(node instanceof QueryContext)
                && rule.children.stream().anyMatch(Functions::hasAggregate);
    }

    static Sql timestamp(ParserRuleContext node, Sql millis) {
        return Sql.of(node, "CAST(TO_TIMESTAMP_LTZ(", millis, ", 3) AS TIMESTAMP(3))");
    }

    Sql translate() {
        if (WITH_LAMBDA.contains(name) && call.argument().stream().anyMatch(LambdaContext.class::isInstance)) {
            throw new SqlError(call, name + " and other functions with a lambda are not supported; use EXPLODE");
        }
        Rule rule = RULES.get(name);
        if (rule != null && (count() < rule.argumentsMin || count() > rule.argumentsMax)) {
            throw new SqlError(
                    call,
                    name + " takes " + rule.argumentsMin
                            + (rule.argumentsMax > rule.argumentsMin ? " to " + rule.argumentsMax : "")
                            + " arguments, got " + count());
        }
        if (rule != null
                && call.DISTINCT() != null
                && !Set.of("COUNT", "AVG", "COLLECT_LIST").contains(name)) {
            throw new SqlError(call, name + " does not take DISTINCT; remove it");
        }
        return sql(
                rule == null ? unchanged() : rule.translation.apply(this),
                call.expression() == null ? Sql.EMPTY : sql("FILTER (WHERE", expressions.visit(call.expression()), ")"),
                call.over() == null ? Sql.EMPTY : expressions.visit(call.over()));
    }

    private Sql unchanged() {
        boolean star = call.children.stream().anyMatch(child -> child.getText().equals("*"));
        String function = call.identifier().QUOTED() == null ? name : Sql.name(name);
        return sql(function + "(" + quantifier() + (star ? "*" : ""), args(), ")");
    }

    /** NULL is left out, where Flink's CONCAT would give NULL. */
    private Sql concat() {
        List<Sql> parts = call.argument().stream()
                .map(part -> part.getText().equalsIgnoreCase("NULL") ? sql("''") : expressions.visit(part))
                .toList();
        return sql("CONCAT_WS('',", parts, ")");
    }

    private Sql regexpExtract() {
        // KSQL takes the pattern first and Flink second. The pattern is the literal.
        boolean flinkOrder =
                Expressions.isStringLiteral(call.argument(1)) && !Expressions.isStringLiteral(call.argument(0));
        return flinkOrder ? unchanged() : sql(name + "(", List.of(arg(1), arg(0), argOr(2, "0")), ")");
    }

    private Sql arraySort() {
        if (count() > 1 && !Expressions.isStringLiteral(call.argument(1))) {
            return unchanged();
        }
        String direction = count() == 1 ? "ASC" : Words.upper(call.argument(1));
        if (!direction.matches("(ASC|DESC)(ENDING)?")) {
            throw new SqlError(
                    call.argument(1), "the direction must be 'ASC' or 'DESC', got " + Values.shown(direction));
        }
        return sql("ARRAY_SORT(", arg(0), "," + direction.startsWith("ASC") + ", FALSE)");
    }

    private Sql explode() {
        Sql array = arg(0);
        if (scope.exploded != null && !scope.exploded.toString().equals(array.toString())) {
            throw new SqlError(call, "EXPLODE of a second array is not supported; use CROSS JOIN UNNEST");
        }
        scope.exploded = array;
        return sql("LOGRAFT_EXPLODED." + EXPLODED);
    }

    private Sql millis(Sql time) {
        return sql("KSQL_MILLIS(", time, ")");
    }

    private Sql parseTime() {
        return timeText("KSQL_PARSE_TIME", arg(0));
    }

    /** A bad pattern or zone would otherwise give NULL for every row. */
    private Sql timeText(String function, Sql value) {
        checkLiteral(1, TimeParser::formatter);
        checkLiteral(2, ZoneId::of);
        return sql(function + "(", List.of(value, arg(1), argOr(2, "'UTC'")), ")");
    }

    private void checkLiteral(int index, Function<String, ?> parser) {
        try {
            if (index < count() && Expressions.isStringLiteral(call.argument(index))) {
                var unused = parser.apply(Words.text(Scope.unwrap(call.argument(index))));
            }
        } catch (IllegalArgumentException | DateTimeException malformed) {
            throw new SqlError(call.argument(index), String.valueOf(malformed.getMessage()));
        }
    }

    private Sql addTime(String sign) {
        Sql amount = sql(sign + "(", arg(1), ")");
        return unit().equals("MILLISECOND")
                ? timestamp(call, sql(millis(arg(2)), "+", amount))
                : sql("TIMESTAMPADD(" + unit() + ",", amount, ",", arg(2), ")");
    }

    private String unit() {
        String unit = Words.upper(call.argument(0)).replaceFirst("S$", "");
        if (!unit.matches("MILLISECOND|SECOND|MINUTE|HOUR|DAY|WEEK|MONTH|QUARTER|YEAR")) {
            throw new SqlError(call.argument(0), "expected a time unit such as HOURS, got " + Values.shown(unit));
        }
        return unit;
    }

    private Sql byOffset(String function) {
        if (count() > 2 || (count() > 1 && !Words.upper(call.argument(1)).matches("TRUE|FALSE"))) {
            throw new SqlError(call.argument(1), name + " with a number of values is not supported; use COLLECT_LIST");
        }
        Scope.Source source = scope.fields(call.argument(0))
                .map(Scope.Field::source)
                .filter(Scope.Source::isStream)
                .findFirst()
                .orElseGet(() -> scope.first(call, name));
        if (source.isTable()) {
            throw new SqlError(call, name + " needs a stream, but " + source.alias() + " is a table");
        }
        return sql(
                function + "(",
                List.of(
                        arg(0),
                        argOr(1, "TRUE"),
                        source.field(Pseudocolumn.ROWPARTITION),
                        source.field(Pseudocolumn.ROWOFFSET),
                        source.field(Pseudocolumn.ROWTIME)),
                ")");
    }

    private Sql topK() {
        String k = call.argument(1).getText();
        if (!k.matches("[1-9][0-9]{0,3}") || Integer.parseInt(k) > BoundedList.LENGTH_MAX) {
            throw new SqlError(
                    call.argument(1), "k must be within 1.." + BoundedList.LENGTH_MAX + ", got " + Values.shown(k));
        }
        return sql("KSQL_" + name + "(", args(), ")");
    }

    private Sql finite() {
        Sql value = arg(0);
        return sql("CASE WHEN ABS(", value, ") < 1E308 THEN", value, "END");
    }

    private Sql real() {
        return sql("TRY_CAST(", arg(0), "AS DOUBLE)");
    }

    private String quantifier() {
        return call.DISTINCT() == null ? "" : "DISTINCT ";
    }

    private int count() {
        return call.argument().size();
    }

    private Sql arg(int index) {
        return expressions.visit(call.argument(index));
    }

    private Sql argOr(int index, String absent) {
        return index < count() ? arg(index) : sql(absent);
    }

    private List<Sql> args() {
        return args(0);
    }

    private List<Sql> args(int from) {
        return call.argument().stream().skip(from).map(expressions::visit).toList();
    }

    private Sql sql(Object... parts) {
        return Sql.of(call, parts);
    }
}
