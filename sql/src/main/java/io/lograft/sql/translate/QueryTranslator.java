package io.lograft.sql.translate;

import io.lograft.sql.connector.RelationFactory;
import io.lograft.sql.function.KsqlModule;
import io.lograft.sql.grammar.DialectParser;
import io.lograft.sql.grammar.DialectParser.ExpressionContext;
import io.lograft.sql.grammar.DialectParser.JoinContext;
import io.lograft.sql.grammar.DialectParser.LimitContext;
import io.lograft.sql.grammar.DialectParser.LiteralContext;
import io.lograft.sql.grammar.DialectParser.NamedTableContext;
import io.lograft.sql.grammar.DialectParser.OneColumnContext;
import io.lograft.sql.grammar.DialectParser.OrderByContext;
import io.lograft.sql.grammar.DialectParser.OverContext;
import io.lograft.sql.grammar.DialectParser.ParenthesesContext;
import io.lograft.sql.grammar.DialectParser.QueryContext;
import io.lograft.sql.grammar.DialectParser.SelectContext;
import io.lograft.sql.grammar.DialectParser.SourceContext;
import io.lograft.sql.grammar.DialectParser.TopQueryContext;
import io.lograft.sql.grammar.DialectParser.WindowContext;
import io.lograft.sql.operator.Operators;
import io.lograft.sql.operator.SessionUpdates;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.antlr.v4.runtime.tree.ParseTree;
import org.apache.flink.table.api.config.ExecutionConfigOptions;
import org.jspecify.annotations.Nullable;

/** Translates one query, clause by clause. */
public final class QueryTranslator {
    /** Where a query's rows go. */
    public enum Target {
        CLIENT,
        STREAM,
        TABLE,
        /** One of Flink's own tables. */
        EXTERNAL,
        VIEW
    }

    private final TopQueryContext top;
    private final Target target;
    private final Context context;
    private final Timing timing;
    private final Set<String> namedQueries = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private Translation.Result sink = Translation.Result.NONE;
    private SessionUpdates sessionUpdates = SessionUpdates.NONE;
    private boolean windowsStay;
    private int selects;
    private boolean aggregatesTable;

    private QueryTranslator(TopQueryContext top, Target target, Context context) {
        this.top = top;
        this.target = target;
        this.context = context;
        timing = new Timing(
                top.emit != null || (target != Target.CLIENT && target != Target.VIEW),
                context.dialect.requiresGracePeriod() && context.exact);
    }

    public static Translation translate(TopQueryContext query, Target target, Context context) {
        return new QueryTranslator(query, target, context).translate();
    }

    /** A name, a list of names, or an expression without columns. */
    public static Sql standalone(ParseTree node, Context context) {
        return new Expressions(new Scope(List.of()), context, (query, outer) -> {
                    throw new SqlError(query, "a subquery is not supported in VALUES; use INSERT INTO ... SELECT");
                })
                .visit(node);
    }

    private Translation translate() {
        LimitContext limit =
                top.limit() == null && isCounted(top.query()) ? top.query().limit() : top.limit();
        if (limit != null && target != Target.CLIENT && target != Target.VIEW) {
            throw new SqlError(limit, "a persistent query cannot have a LIMIT; remove it");
        }
        Sql sql = query(top.query(), null);
        if (isFinal() && !timing.windows) {
            throw new SqlError(top.emit, "EMIT FINAL needs a WINDOW; use EMIT CHANGES");
        }
        if (target == Target.TABLE && sink.keys().isEmpty()) {
            throw new SqlError(
                    top, "a table's key cannot be derived from a compound query; aggregate it in an outer SELECT");
        }
        if (target == Target.STREAM && sink.trailing().isEmpty()) {
            context.notices.add(
                    "the records get the time of writing as their ROWTIME, and a key only from PARTITION BY");
        }
        if (timing.push && timing.sessions && !isFinal() && sessionUpdates == SessionUpdates.NONE) {
            context.notices.add("a session window emits one row, when it closes");
        }
        return new Translation(
                sql,
                limit == null
                        ? OptionalLong.empty()
                        : OptionalLong.of(Words.count(limit.NUMBER().getSymbol())),
                timing.push,
                timing.grace(),
                timing.push && timing.windows && !timing.sessions && !isFinal(),
                timing.sessions,
                operators(),
                sink,
                List.copyOf(context.notices));
    }

    private Map<String, String> operators() {
        Map<String, String> options = new HashMap<>();
        if (!context.exact) {
            options.put(RelationFactory.EXACT.key(), "false");
        }
        if (timing.hasDefaultGrace()) {
            options.put(Translation.DEFAULT_GRACE.key(), "true");
        }
        if (sink.changes() == TableChanges.SELECTION) {
            options.put(Operators.TIMES_DELETIONS.key(), "true");
            // A mini-batch would merge the changes of a key, and has another operator.
            options.put(ExecutionConfigOptions.TABLE_EXEC_MINIBATCH_ENABLED.key(), "false");
            // A key's changes stay in order, and this operator would not recognize a deleted row with its new time.
            options.put(ExecutionConfigOptions.TABLE_EXEC_SINK_UPSERT_MATERIALIZE.key(), "NONE");
        }
        if (context.dialect.emitsLikeKafkaStreams() && timing.push) {
            options.put(Operators.HOP_START_MIN.key(), "0");
            options.put(Operators.KEEPS_EMPTY_GROUPS.key(), Boolean.toString(aggregatesTable && selects == 1));
            options.put(Operators.ROWS_STAY.key(), Boolean.toString(windowsStay && selects == 1));
            options.put(Operators.SESSION_UPDATES.key(), sessionUpdates.name());
        }
        return options;
    }

    private boolean isFinal() {
        return top.emit != null && top.emit.getType() == DialectParser.FINAL;
    }

    /** Whether the query's LIMIT ends the result. With ORDER BY, that of a push query asks for a continuous top N. */
    private boolean isCounted(QueryContext query) {
        return query.getParent().equals(top)
                && target != Target.VIEW
                && top.limit() == null
                && query.offset() == null
                && !(timing.push && query.orderBy() != null);
    }

    /** Whether only parentheses are between the query and the statement. */
    private boolean isResult(QueryContext query) {
        return query.getParent().equals(top)
                || (query.getParent() instanceof DialectParser.TermContext term
                        && term.getParent() instanceof QueryContext outer
                        && outer.getChildCount() == 1
                        && isResult(outer));
    }

    private Sql query(QueryContext query, @Nullable Scope outer) {
        int visible = context.typing.namedQueries.size();
        query.namedQuery().forEach(named -> namedQueries.add(Words.text(named.identifier())));
        SelectContext only = query.term().size() == 1 ? query.term(0).select() : null;
        Scope scope = only == null ? new Scope(List.of()) : scope(only);
        scope.outer = outer;
        Expressions expressions = new Expressions(scope, context, this::query);
        List<Sql> parts = new ArrayList<>();
        for (ParseTree child : query.children) {
            if (child instanceof DialectParser.TermContext term && term.select() != null) {
                boolean result = only != null && isResult(query);
                Scope own = only == null ? scope(term.select()) : scope;
                own.outer = outer;
                parts.add(select(term.select(), own, result));
            } else if (child instanceof DialectParser.NamedQueryContext) {
                Sql named = expressions.visit(child);
                parts.add(named);
                context.typing.namedQueries.add(named);
            } else if (child instanceof OrderByContext order && only != null) {
                parts.add(expressions.orderBy(order, only));
            } else if (!(child instanceof LimitContext && isCounted(query))) {
                parts.add(expressions.visit(child));
            }
        }
        context.typing
                .namedQueries
                .subList(visible, context.typing.namedQueries.size())
                .clear();
        return Sql.join(parts);
    }

    private Scope scope(SelectContext select) {
        return new Scope(Stream.concat(
                        Stream.ofNullable(select.source()),
                        select.join().stream().map(JoinContext::source))
                .map(this::source)
                .toList());
    }

    private Scope.Source source(SourceContext node) {
        ParseTree aliased = node.identifier() == null ? node.bareAlias() : node.identifier();
        String alias = aliased == null ? "" : Words.text(aliased);
        if (!(node.table() instanceof NamedTableContext table)) {
            return new Scope.Source(node, alias, null);
        }
        String name = Words.text(table.objectName());
        if (node.bareAlias() != null
                && Words.touch(table.objectName().getStop(), node.bareAlias().getStart())) {
            throw new SqlError(node, "this name needs backticks");
        }
        // Hints, periods and column lists have Flink's meaning.
        boolean plain = table.getChildCount() == 1 && node.columnList() == null && !namedQueries.contains(name);
        Relation relation = plain ? context.relations.apply(name).orElse(null) : null;
        String last = Words.text(table.objectName().getChild(table.objectName().getChildCount() - 1));
        return new Scope.Source(node, alias.isEmpty() ? (relation == null ? last : name) : alias, relation);
    }

    private Sql select(SelectContext select, Scope scope, boolean result) {
        Expressions expressions = new Expressions(scope, context, this::query);
        Sql from = select.source() == null
                ? Sql.EMPTY
                : Sql.of(select.source(), "FROM", new From(select, scope, expressions, timing).translate());
        scope.joinKey = context.dialect.keysJoinsByComparedValue() ? JoinKey.of(select, expressions) : null;
        Sql where =
                select.where == null ? Sql.EMPTY : Sql.of(select.where, "WHERE", expressions.narrowed(select.where));
        window(select, scope);
        SelectList list = new SelectList(select, expressions);
        select.item().forEach(item -> {
            if (item instanceof OneColumnContext column) {
                SelectList.alias(column).ifPresent(alias -> scope.aliases.put(alias, column.expression()));
            }
        });
        List<ExpressionContext> groups = select.groups.stream()
                .flatMap(group -> list.nameOf(scope.identity(group)).isPresent() ? Stream.of(group) : members(group))
                .map(group -> group(select, group, expressions))
                .toList();
        Sql condition = select.having == null ? Sql.EMPTY : expressions.visit(select.having);
        Sql having = select.having == null ? Sql.EMPTY : Sql.of(select.having, "HAVING", condition);
        scope.aliases.clear();
        if (result && (target == Target.STREAM || target == Target.TABLE)) {
            sink = new SinkColumns(select, expressions, list, groups).find(target == Target.TABLE);
        } else if (!select.partitions.isEmpty() && (!result || target != Target.CLIENT)) {
            throw new SqlError(select.partitions.get(0), "PARTITION BY applies only to the query that writes a stream");
        }
        List<Sql> grouping =
                new ArrayList<>(groups.stream().map(expressions::visit).toList());
        if (scope.window != null) {
            grouping.add(Sql.of(select.window(0), scope.window.grouping()));
        }
        if (scope.window != null && passesWatermark(select, scope.window)) {
            String keep =
                    KsqlModule.INTERNAL + "KEEP(" + scope.sources.get(0).field(Pseudocolumn.LOGRAFT_WATERMARK) + ")";
            // HAVING makes Flink retract each update, but an outer query may prune a column.
            if (result && select.item().stream().anyMatch(AggregateRules::hasAggregate)) {
                list.replaceAggregate(value -> Sql.of(select, "CASE WHEN " + keep + " THEN", value, "END"));
            } else {
                having = Sql.of(
                        select,
                        "HAVING " + keep,
                        select.having == null ? Sql.EMPTY : Sql.of(select.having, "AND (", condition, ")"));
            }
        }
        selects++;
        aggregatesTable = !groups.isEmpty()
                && select.DISTINCT() == null
                && select.item().stream().anyMatch(AggregateRules::hasAggregate)
                && select.item().stream().allMatch(AggregateRules::allowsEmptyGroups)
                && (select.having == null || AggregateRules.allowsEmptyGroups(select.having))
                && !scope.sources.isEmpty()
                && scope.sources.stream().allMatch(Scope.Source::isTable);
        return Sql.of(
                select,
                "SELECT " + (select.HINT() == null ? "" : select.HINT().getText()),
                select.DISTINCT() == null ? "" : "DISTINCT",
                list.sql(),
                from,
                ContainerRules.exploded(select, scope.exploded),
                where,
                grouping.isEmpty() ? "" : "GROUP BY",
                grouping,
                having);
    }

    private void window(SelectContext select, Scope scope) {
        if (select.window().size() > 1) {
            throw new SqlError(select.window(1), "a query has one WINDOW; remove this one");
        }
        for (WindowContext node : select.window()) {
            Window window = new Window(node, scope);
            scope.window = window;
            timing.windows = true;
            timing.sessions |= window.isSession();
            windowsStay = !window.isSession() && select.having == null && endsWithWindow(select);
            if (window.isSession()
                    && context.dialect.emitsLikeKafkaStreams()
                    && !isFinal()
                    && passesWatermark(select, window)
                    && endsWithWindow(select)) {
                sessionUpdates = select.having == null ? SessionUpdates.BOUNDS : SessionUpdates.ALL;
            }
            timing.waitFor(
                    node,
                    node.grace().isEmpty() ? null : node.grace(0),
                    isFinal() || (window.isSession() && sessionUpdates == SessionUpdates.NONE));
        }
    }

    /** Whether the window's operator gets each row's LOGRAFT_WATERMARK, which travels with an aggregate. */
    private boolean passesWatermark(SelectContext select, Window window) {
        return timing.push
                && context.passesWatermarks
                && window.needsWatermark()
                && select.join().stream().allMatch(join -> join.within() == null);
    }

    /** Whether this is the statement's only window, and only projections and filters follow it. */
    private boolean endsWithWindow(SelectContext select) {
        QueryContext query = top.query();
        return (target == Target.CLIENT || target == Target.TABLE)
                && query.term().size() == 1
                && select.equals(query.term(0).select())
                && query.orderBy() == null
                && query.offset() == null
                && select.DISTINCT() == null
                && !Trees.contains(query, OverContext.class)
                && !Trees.contains(select, QueryContext.class)
                && query.namedQuery().isEmpty();
    }

    /** {@code GROUP BY (a, b)} means {@code GROUP BY a, b}. */
    private static Stream<ExpressionContext> members(ExpressionContext group) {
        return Scope.unwrap(group) instanceof ParenthesesContext list && list.ROW() == null
                ? list.expression().stream()
                : Stream.of(group);
    }

    /** Replaces an alias or a position by its expression. KSQL's {@code GROUP BY 1} beside aggregates stays a constant. */
    private static ExpressionContext group(SelectContext select, ExpressionContext group, Expressions expressions) {
        if (Scope.unwrap(group) instanceof LiteralContext literal
                && literal.getText().matches("[1-9][0-9]{0,3}")) {
            return select.item(Integer.parseInt(literal.getText()) - 1) instanceof OneColumnContext column
                            && !AggregateRules.hasAggregate(column)
                            && !expressions.isWindowBound(column.expression())
                    ? column.expression()
                    : group;
        }
        return expressions.aliased(group).orElse(group);
    }
}
