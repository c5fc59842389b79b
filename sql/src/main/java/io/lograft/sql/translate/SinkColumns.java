package io.lograft.sql.translate;

import io.lograft.base.text.Values;
import io.lograft.sql.grammar.DialectParser;
import io.lograft.sql.grammar.DialectParser.ExpressionContext;
import io.lograft.sql.grammar.DialectParser.JoinContext;
import io.lograft.sql.grammar.DialectParser.LiteralContext;
import io.lograft.sql.grammar.DialectParser.ReferenceContext;
import io.lograft.sql.grammar.DialectParser.SelectContext;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import io.lograft.sql.translate.Scope.Field;
import io.lograft.sql.translate.Scope.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.antlr.v4.runtime.tree.ParseTree;

/** Finds the key of a persistent query's result, and adds the columns that its sink needs to the select list. */
final class SinkColumns {
    private final SelectContext select;
    private final Scope scope;
    private final SelectList list;
    private final List<ExpressionContext> groups;
    private final boolean aggregates;
    private int trailing;

    SinkColumns(SelectContext select, Scope scope, SelectList list, List<ExpressionContext> groups) {
        this.select = select;
        this.scope = scope;
        this.list = list;
        this.groups = groups;
        aggregates = !select.groups.isEmpty()
                || scope.window != null
                || select.item().stream().anyMatch(Functions::hasAggregate);
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (String name : list.names()) {
            if (!name.isEmpty() && !names.add(name)) {
                throw new SqlError(select, "two columns are named " + Values.shown(name) + "; rename one with AS");
            }
        }
    }

    int trailing() {
        return trailing;
    }

    List<String> forStream() {
        if (scope.window != null) {
            throw new SqlError(select.window(0), "a windowed aggregation gives a table; use CREATE TABLE");
        }
        boolean rowPerRecord = !aggregates
                && select.DISTINCT() == null
                && !scope.sources.isEmpty()
                && scope.sources.get(0).isStream();
        List<String> keys = new ArrayList<>();
        for (ExpressionContext key : select.partitions) {
            if (!key.getText().equalsIgnoreCase("NULL")) {
                keys.add(selected(key, "PARTITION BY"));
            }
        }
        if (rowPerRecord) {
            List<Field> times = scope.sources.stream()
                    .filter(Source::isStream)
                    .map(source -> source.field(Pseudocolumn.ROWTIME))
                    .toList();
            addTrailing(times.size() == 1 ? Sql.of(select, times) : Sql.of(select, "ARRAY_MAX(ARRAY[", times, "])"));
            if (select.partitions.isEmpty()) {
                keys.addAll(joinKey().map(List::of).orElseGet(this::inheritedKey));
            }
        }
        return keys;
    }

    /** The selected column on which two streams are joined, if no row lacks it. */
    private Optional<String> joinKey() {
        return select.join().stream()
                .limit(1)
                .filter(join -> join.within() != null)
                .flatMap(join -> From.equalities(join.expression())
                        .limit(1)
                        .flatMap(equality -> equality.value().stream())
                        .filter(value ->
                                join.side == null || scope.fields(value).allMatch(field -> isPreserved(field, join))))
                .flatMap(value -> list.nameOf(scope.identity(value)).stream())
                .findFirst();
    }

    private boolean isPreserved(Field field, JoinContext join) {
        return join.side.getType()
                == (scope.sources.indexOf(field.source()) == 0 ? DialectParser.LEFT : DialectParser.RIGHT);
    }

    /** The source's key columns if all are selected. Otherwise records keep their raw key. */
    private List<String> inheritedKey() {
        Source source = scope.sources.get(0);
        List<String> keys = source.keys().stream()
                .flatMap(key -> list.nameOf(key.identity()).stream())
                .toList();
        if (!keys.isEmpty() && keys.size() == source.keys().size()) {
            return keys;
        }
        addTrailing(Sql.of(select, source.field(Pseudocolumn.LOGRAFT_KEY_BYTES)));
        return List.of();
    }

    private void addTrailing(Sql value) {
        list.add(select, "LOGRAFT_TRAILING_" + trailing++, "", value);
    }

    List<String> forTable() {
        if (!select.partitions.isEmpty()) {
            throw new SqlError(
                    select.partitions.get(0), "PARTITION BY applies to streams; a table's key is its GROUP BY");
        }
        if (!aggregates) {
            return primaryKey();
        }
        List<String> keys = new ArrayList<>();
        for (ExpressionContext group : groups) {
            if (!(Scope.unwrap(group) instanceof LiteralContext)
                    || list.nameOf(scope.identity(group)).isPresent()) {
                keys.add(selected(group, "GROUP BY"));
            }
        }
        Window window = scope.window;
        if (window != null) {
            for (String bound : List.of(Window.START, Window.END)) {
                if (list.names().stream().noneMatch(bound::equalsIgnoreCase)) {
                    list.add(select, bound, "", Sql.of(select, window.bound(bound)));
                } else if (list.nameOf(bound).filter(bound::equalsIgnoreCase).isEmpty()) {
                    throw new SqlError(
                            select, bound + " is part of a windowed table's key; give this column another name");
                }
                keys.add(bound);
            }
        }
        if (keys.isEmpty()) {
            list.add(select, "ROWKEY", "", Sql.of(select, "1"));
            keys.add("ROWKEY");
        }
        return keys;
    }

    /** The first table's key identifies a row, provided that each join adds at most one row. */
    private List<String> primaryKey() {
        if (scope.sources.isEmpty() || !scope.sources.stream().allMatch(Source::isTable)) {
            throw new SqlError(
                    select,
                    "this query has no key: it neither aggregates nor reads only tables; use CREATE STREAM, or add GROUP BY");
        }
        if (scope.exploded != null) {
            throw new SqlError(
                    select, "EXPLODE gives several rows per key, which a table cannot hold; explode a stream");
        }
        Source first = scope.sources.get(0);
        for (int i = 1; i < scope.sources.size(); i++) {
            JoinContext join = select.join(i - 1);
            boolean keepsRight = join.side != null && join.side.getType() != DialectParser.LEFT;
            if (!From.joinsOnKey(scope, join, scope.sources.get(i))
                    || (keepsRight
                            && (scope.sources.size() > 2
                                    || !From.joinsOnKey(scope, join, first)
                                    || From.conjuncts(join.expression()).count()
                                            > first.keys().size()))) {
                throw new SqlError(
                        join,
                        "to store a join of tables, compare the right table's primary key with =; "
                                + "a RIGHT or FULL join must be the only one, and compare only the two keys");
            }
        }
        return first.keys().stream().map(this::keyColumn).toList();
    }

    private String keyColumn(Field key) {
        JoinContext join = select.join().isEmpty() ? null : select.join(0);
        int side = join == null || join.side == null ? DialectParser.INNER : join.side.getType();
        Optional<ParseTree> other =
                Optional.ofNullable(join).flatMap(first -> From.equalTo(scope, first.expression(), key));
        String left = key.identity();
        String right = other.map(scope::identity).orElse("");
        String typed = key.source().alias() + "." + key.name();
        String otherTyped = other.map(ParseTree::getText).orElse("");
        return switch (side) {
            case DialectParser.FULL ->
                list.nameOf("COALESCE ( " + left + " , " + right + " )")
                        .orElseThrow(() -> keyMissing("COALESCE(" + typed + ", " + otherTyped + ")"));
            case DialectParser.RIGHT -> list.nameOf(right).orElseThrow(() -> keyMissing(otherTyped));
            default ->
                list.nameOf(left)
                        .or(() -> side == DialectParser.INNER && other.isPresent()
                                ? list.nameOf(right)
                                : Optional.empty())
                        .orElseThrow(() -> keyMissing(typed));
        };
    }

    private SqlError keyMissing(String expression) {
        return new SqlError(select, "the table's key is missing from the select list; add " + expression);
    }

    private String selected(ExpressionContext key, String clause) {
        return list.nameOf(scope.identity(key))
                .or(() -> Scope.unwrap(key) instanceof ReferenceContext reference
                                && (list.names().contains("")
                                        || scope.resolve(key).isEmpty())
                        ? Optional.of(Words.text(reference.getChild(reference.getChildCount() - 1)))
                        : Optional.empty())
                .orElseThrow(() -> new SqlError(
                        key, "this " + clause + " expression is part of the key; add it to the select list"));
    }
}
