package io.lograft.sql.translate;

import io.lograft.sql.grammar.DialectParser;
import io.lograft.sql.grammar.DialectParser.AndContext;
import io.lograft.sql.grammar.DialectParser.ComparisonContext;
import io.lograft.sql.grammar.DialectParser.JoinContext;
import io.lograft.sql.grammar.DialectParser.NamedTableContext;
import io.lograft.sql.grammar.DialectParser.SelectContext;
import io.lograft.sql.grammar.DialectParser.WithinContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import io.lograft.sql.translate.Scope.Field;
import io.lograft.sql.translate.Scope.Source;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;
import org.apache.flink.table.types.logical.LogicalTypeFamily;

/** A FROM clause. WITHIN becomes an interval join, and a stream-table join a lookup. Other joins are Flink's regular ones. */
final class From {
    private static final String NOW = "LOGRAFT_NOW";

    private final SelectContext select;
    private final Scope scope;
    private final Expressions expressions;
    private final Timing timing;

    From(SelectContext select, Scope scope, Expressions expressions, Timing timing) {
        this.select = select;
        this.scope = scope;
        this.expressions = expressions;
        this.timing = timing;
    }

    Sql translate() {
        List<Sql> parts = new ArrayList<>();
        boolean looksUp = IntStream.range(1, scope.sources.size()).anyMatch(this::isLookup);
        parts.add(looksUp ? withProcessingTime(scope.sources.get(0)) : source(scope.sources.get(0), ""));
        for (int i = 1; i < scope.sources.size(); i++) {
            parts.add(join(i));
        }
        return Sql.join(parts);
    }

    private Sql source(Source source, String period) {
        Relation relation = source.relation();
        if (relation != null) {
            return Sql.of(source.node(), Sql.name(relation.name()) + period + " AS " + Sql.name(source.alias()));
        }
        Sql sql = expressions.visit(source.node());
        // A period is valid only in a join.
        boolean periodic = source.node().table() instanceof NamedTableContext named && named.expression() != null;
        scope.derived.put(
                source.node(),
                expressions.context.typing.columns(
                        periodic ? expressions.visit(source.node().table().getChild(0)) : sql));
        return sql;
    }

    /** Flink's lookup syntax needs a processing time column. */
    private static Sql withProcessingTime(Source stream) {
        Relation relation = Optional.ofNullable(stream.relation()).orElseThrow();
        String columns = Stream.concat(
                        relation.columns().stream().map(Column::name),
                        relation.pseudocolumns().stream().map(Pseudocolumn::name))
                .map(Sql::name)
                .collect(Collectors.joining(", "));
        return Sql.of(
                stream.node(),
                "(SELECT " + columns + ", PROCTIME() AS " + NOW + " FROM " + Sql.name(relation.name()) + ") AS "
                        + Sql.name(stream.alias()));
    }

    private Sql join(int index) {
        JoinContext join = select.join(index - 1);
        Source right = scope.sources.get(index);
        Sql table = source(right, "");
        if (join.expression() == null) {
            return Sql.of(join, join.CROSS() == null ? "," : "CROSS JOIN", table);
        }
        String kind = join.side == null ? "JOIN" : join.side.getText() + " JOIN";
        Sql condition =
                Sql.of(join.expression(), "ON (", expressions.visit(join.expression()), ")" + sameWindow(join, right));
        if (join.within() != null) {
            return Sql.of(join, kind, table, condition, within(join, index));
        }
        if (isLookup(index)) {
            String period = " FOR SYSTEM_TIME AS OF " + scope.sources.get(0).field(NOW);
            return Sql.of(join, kind, source(right, period), condition, lookupKeys(join, right));
        }
        if (timing.push && scope.sources.get(0).isStream() && right.isTable()) {
            throw new SqlError(
                    join,
                    "a stream-table join must be INNER or LEFT, and compare the table's primary key with =: "
                            + right.keys().stream().map(Field::name).collect(Collectors.joining(", ")));
        }
        if (timing.push && scope.sources.get(0).isStream() && right.isStream()) {
            expressions.context.notices.add(
                    "a join of streams without WITHIN or a range of ROWTIMESTAMP keeps all their records");
        }
        if (timing.push && scope.sources.get(0).relation() == null && right.isTable()) {
            expressions.context.notices.add(
                    "a subquery's join with a table keeps all its rows, and updates them when the table changes");
        }
        return Sql.of(join, kind, table, condition);
    }

    /** As in Kafka Streams, a window is part of the key that is compared. */
    private String sameWindow(JoinContext join, Source right) {
        Source left = scope.sources.get(0);
        if (!left.isWindowed() || !right.isWindowed()) {
            return "";
        }
        List<Boolean> sessions = Stream.of(left, right)
                .map(source -> Long.valueOf(0)
                        .equals(Objects.requireNonNull(source.relation())
                                .key()
                                .layout()
                                .windowMs()))
                .toList();
        if (!sessions.get(0).equals(sessions.get(1))) {
            throw new SqlError(join, "sessions can be joined only with sessions, not with windows of a fixed size");
        }
        return Relation.WINDOW_BOUNDS.stream()
                .limit(sessions.get(0) ? 2 : 1)
                .map(bound -> " AND " + left.field(bound) + " = " + right.field(bound))
                .collect(Collectors.joining());
    }

    private boolean isLookup(int index) {
        JoinContext join = select.join(index - 1);
        Source right = scope.sources.get(index);
        return scope.sources.get(0).isStream()
                && right.isTable()
                && join.within() == null
                && !right.isWindowed()
                && (join.side == null || join.side.getType() == DialectParser.LEFT)
                && joinsOnKey(scope, join, right);
    }

    /** Flink looks up only by values of exactly the key's type. */
    private Sql lookupKeys(JoinContext join, Source table) {
        List<Sql> conditions = new ArrayList<>();
        for (Field key : table.keys()) {
            ParseTree value = equalTo(scope, join.expression(), key).orElseThrow();
            String type = key.column().orElseThrow().type();
            conditions.add(Sql.of(
                    join,
                    "AND " + key + " = "
                            + (Types.parse(type).is(LogicalTypeFamily.INTEGER_NUMERIC)
                                    ? expressions.context.lenientCast()
                                    : "CAST("),
                    Types.isString(Types.parse(type))
                            ? expressions.visit(value)
                            : expressions.narrowed((ParserRuleContext) value),
                    "AS " + type + ")"));
        }
        if (expressions.context.joinsCurrentRows) {
            return Sql.join(conditions);
        }
        Source stream = scope.sources.get(0);
        if (Objects.requireNonNull(stream.relation()).time() != null
                && Objects.requireNonNull(table.relation()).time() == null
                && expressions.context.exact
                && timing.push) {
            expressions.context.notices.add(
                    "a record of " + stream.alias() + " matches only a row of " + table.alias()
                            + " whose ROWTIME is not later than its own; to join the current rows, first SET 'sql.join.rows' = 'current'");
        }
        // Releases up to 0.2.0 took the first stream's time, and the replacement of such a query must keep its joins.
        List<Field> times =
                scope.sources.subList(0, expressions.context.exact ? scope.sources.indexOf(table) : 1).stream()
                        .filter(Source::isStream)
                        .map(source -> source.field(Pseudocolumn.LOGRAFT_AS_OF))
                        .toList();
        conditions.add(Sql.of(join, "AND " + table.field(Pseudocolumn.LOGRAFT_AS_OF) + " =", latest(join, times)));
        return Sql.join(conditions);
    }

    /** The latest of these times. An outer join's missing partner has none. */
    static Sql latest(ParserRuleContext node, List<Field> times) {
        return times.size() == 1 ? Sql.of(node, times) : Sql.of(node, "ARRAY_MAX(ARRAY[", times, "])");
    }

    private Sql within(JoinContext join, int index) {
        WithinContext within = join.within();
        Source right = scope.sources.get(index);
        Source left = scope.fields(join.expression())
                .map(Field::source)
                .filter(source -> source.isStream() && scope.sources.indexOf(source) < index)
                .findFirst()
                .orElse(scope.sources.get(0));
        if (!left.isStream() || !right.isStream()) {
            throw new SqlError(within, "WITHIN joins two streams or topics; remove it to join a table");
        }
        // An outer join reports a missing partner only after the grace period.
        timing.waitFor(within, within.grace(), join.side != null);
        Duration before = Words.duration(within.duration(0));
        Duration after = Words.duration(within.duration(within.duration().size() - 1));
        Field time = left.field(Pseudocolumn.ROWTIMESTAMP);
        return Sql.of(
                within,
                "AND " + right.field(Pseudocolumn.ROWTIMESTAMP) + " BETWEEN " + time + " - " + Window.interval(before)
                        + " AND " + time + " + " + Window.interval(after),
                timing.push && expressions.context.passesWatermarks
                        ? stillOpen(left, after, right) + stillOpen(right, before, left)
                        : "");
    }

    /** Flink would keep a row for a late partner as long as the job's watermark lags, and so for longer in a backlog. */
    private static String stillOpen(Source waiting, Duration waits, Source partner) {
        return " AND " + waiting.field(Pseudocolumn.LOGRAFT_AS_OF) + " + " + waits.toMillis() + " > "
                + partner.field(Pseudocolumn.LOGRAFT_WATERMARK);
    }

    /** Whether at most one row of the table can match. */
    static boolean joinsOnKey(Scope scope, JoinContext join, Source table) {
        return join.expression() != null
                && table.keys().stream()
                        .allMatch(key -> equalTo(scope, join.expression(), key).isPresent()
                                || (Relation.isWindowBound(key.name())
                                        && scope.sources.stream().allMatch(Source::isWindowed)));
    }

    /** An expression over other sources that the condition requires to be equal to the field. */
    static Optional<ParseTree> equalTo(Scope scope, ParseTree condition, Field field) {
        return equalities(condition)
                .flatMap(equality -> IntStream.of(0, 1)
                        .filter(side -> scope.identity(equality.value(side)).equals(field.identity()))
                        .<ParseTree>mapToObj(side -> equality.value(1 - side)))
                .filter(other ->
                        scope.fields(other).noneMatch(used -> used.source().equals(field.source())))
                .findFirst();
    }

    static Stream<ComparisonContext> equalities(ParseTree condition) {
        return conjuncts(condition)
                .flatMap(node -> node instanceof ComparisonContext comparison
                                && comparison.operator.getText().equals("=")
                        ? Stream.of(comparison)
                        : Stream.empty());
    }

    static Stream<ParseTree> conjuncts(ParseTree condition) {
        ParseTree node = Scope.unwrap(condition);
        return node instanceof AndContext and ? and.expression().stream().flatMap(From::conjuncts) : Stream.of(node);
    }
}
