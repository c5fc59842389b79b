package io.lograft.sql.translate;

import io.lograft.base.text.Values;
import io.lograft.sql.function.KsqlModule;
import io.lograft.sql.grammar.DialectParser;
import io.lograft.sql.grammar.DialectParser.ExpressionContext;
import io.lograft.sql.grammar.DialectParser.FieldContext;
import io.lograft.sql.grammar.DialectParser.JoinContext;
import io.lograft.sql.grammar.DialectParser.LiteralContext;
import io.lograft.sql.grammar.DialectParser.OverContext;
import io.lograft.sql.grammar.DialectParser.QueryContext;
import io.lograft.sql.grammar.DialectParser.ReferenceContext;
import io.lograft.sql.grammar.DialectParser.SelectContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Trailing;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import io.lograft.sql.translate.Scope.Field;
import io.lograft.sql.translate.Scope.Source;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.antlr.v4.runtime.tree.ParseTree;
import org.jspecify.annotations.Nullable;

/** Finds the key of a persistent query's result, and adds the columns that its sink needs to the select list. */
final class SinkColumns {
    private final SelectContext select;
    private final Scope scope;
    private final SelectList list;
    private final List<ExpressionContext> groups;
    private final boolean aggregates;
    private final Expressions expressions;
    private final Dialect dialect;
    private final List<Trailing> trailing = new ArrayList<>();
    private @Nullable Long windowMs;

    SinkColumns(SelectContext select, Expressions expressions, SelectList list, List<ExpressionContext> groups) {
        this.select = select;
        this.expressions = expressions;
        scope = expressions.scope;
        dialect = expressions.context.dialect;
        list.qualifyDuplicates();
        this.list = list;
        this.groups = groups;
        aggregates = !select.groups.isEmpty()
                || scope.window != null
                || select.item().stream().anyMatch(AggregateRules::hasAggregate);
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (String name : list.names()) {
            if (!name.isEmpty() && !names.add(name)) {
                throw new SqlError(select, "two columns are named " + Values.shown(name) + "; rename one with AS");
            }
        }
    }

    Translation.Result find(boolean table) {
        if (dialect.enforcesKsqlDbLimits()) {
            new KsqlDbLimits(select, expressions, list).check(aggregates);
        }
        List<String> keys = table ? forTable() : forStream();
        if (dialect.enforcesKsqlDbLimits() && list.names().size() == keys.size() + trailing.size() && !list.has("")) {
            throw new SqlError(select, "the result has only key columns; add another, or copy one with AS_VALUE");
        }
        list.order(
                dialect.ordersColumnsByRole() && expressions.context.filled.isEmpty() ? keys : List.of(),
                trailing.stream().map(kind -> kind.column).toList());
        return new Translation.Result(
                keys,
                trailing,
                windowMs,
                !select.partitions.isEmpty(),
                Optional.ofNullable(scope.window).flatMap(Window::retention),
                table ? changes() : TableChanges.OTHER);
    }

    private List<String> forStream() {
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
                if (dialect.starSelectsPartitionKey()
                        && list.hasStar()
                        && list.nameOf(scope.identity(key)).isEmpty()) {
                    list.add(
                            key,
                            Scope.unwrap(key) instanceof FieldContext field
                                    ? scope.unusedName(Words.text(field.identifier()))
                                    : list.generatedName(),
                            scope.identity(key),
                            expressions.visit(key));
                }
                keys.add(selected(key, "PARTITION BY"));
            } else if (select.partitions.size() > 1 && dialect.enforcesKsqlDbLimits()) {
                throw new SqlError(key, "PARTITION BY NULL removes the key, and cannot have other expressions");
            }
        }
        if (rowPerRecord) {
            Sql time = time(Source::isStream);
            if (select.partitions.isEmpty()) {
                keys.addAll(
                        scope.joinKey == null
                                ? joinKey().map(List::of).orElseGet(this::inheritedKey)
                                : keyOf(scope.joinKey));
            }
            addTrailing(Trailing.TIME, time);
            passTombstones(keys);
        }
        return keys;
    }

    /** The latest ROWTIME of these sources. */
    private Sql time(Predicate<Source> wanted) {
        List<Field> times = scope.sources.stream()
                .filter(wanted)
                .map(source -> source.field(Pseudocolumn.ROWTIME))
                .toList();
        return From.latest(select, times);
    }

    /** A record without a value is a deletion to many consumers. It has no value columns to filter or join by, or to take a new key from. */
    private void passTombstones(List<String> keys) {
        List<String> own =
                scope.sources.get(0).keys().stream().map(Field::identity).toList();
        boolean fromKey =
                select.partitions.stream().flatMap(scope::fields).allMatch(field -> own.contains(field.identity()));
        boolean keepsKey = select.partitions.isEmpty()
                || (fromKey
                        && (dialect.passesTombstonesUnderNewKeys()
                                || (!own.isEmpty()
                                        && select.partitions.stream()
                                                .map(scope::identity)
                                                .toList()
                                                .containsAll(own))));
        if (!keepsEachRecord() || !(keepsKey || dialect.passesTombstonesUnderNewKeys())) {
            return;
        }
        Field tombstone = scope.sources.get(0).field(Pseudocolumn.LOGRAFT_TOMBSTONE);
        addTrailing(Trailing.TOMBSTONE, Sql.of(select, tombstone));
        if (!keepsKey) {
            for (int i = 0; i < keys.size(); i++) {
                if (!scope.fields(select.partitions.get(i)).allMatch(field -> own.contains(field.identity()))) {
                    list.replace(
                            keys.get(i), value -> Sql.of(select, "CASE WHEN NOT " + tombstone + " THEN", value, "END"));
                }
            }
        }
    }

    private boolean keepsEachRecord() {
        return scope.sources.size() == 1
                && select.where == null
                && scope.exploded.isEmpty()
                && !isLimited()
                && !Trees.contains(select, OverContext.class);
    }

    /** A stream's record without a value deletes a table's row, if that row's key is made of the record's whole key and nothing else. */
    private void passDeletions(List<String> keys) {
        Source source = scope.sources.get(0);
        Set<String> used = keys.stream().flatMap(list::inputsOf).collect(Collectors.toCollection(HashSet::new));
        Set<String> own = source.keys().stream().map(Field::identity).collect(Collectors.toSet());
        Field raw = source.field(Pseudocolumn.ROWKEY.name());
        boolean usesRawKey = raw.column().isEmpty() && used.remove(raw.identity());
        boolean fromKey = own.containsAll(used) && (usesRawKey || (!own.isEmpty() && used.containsAll(own)));
        if (fromKey && keepsEachRecord() && select.DISTINCT() == null && !Trees.contains(select, QueryContext.class)) {
            addTrailing(Trailing.TOMBSTONE, Sql.of(select, source.field(Pseudocolumn.LOGRAFT_TOMBSTONE)));
        }
    }

    /** The column gets the key's value, which it would lack in a row without its side. */
    private List<String> keyOf(JoinKey key) {
        String name = key.identities().stream()
                .flatMap(identity -> list.nameOf(identity).stream())
                .findFirst()
                .orElseThrow(() -> keyMissing(
                        key.synthetic() == null
                                ? key.columns().get(0).source().alias() + "."
                                        + key.columns().get(0).name()
                                : key.synthetic()));
        list.replace(name, value -> key.value());
        return withBounds(List.of(name));
    }

    /** Adds the window of a source whose keys have one. */
    private List<String> withBounds(List<String> keys) {
        Source source = scope.sources.get(0);
        if (!source.isWindowed()) {
            return keys;
        }
        windowMs = Objects.requireNonNull(source.relation()).key().layout().windowMs();
        List<String> all = new ArrayList<>(keys);
        Relation.WINDOW_BOUNDS.forEach(
                bound -> all.add(bound(bound, source.field(bound).identity(), Sql.of(select, source.field(bound)))));
        return all;
    }

    private String bound(String name, String identity, Sql value) {
        if (!list.has(name)) {
            list.add(select, name, "", value);
        } else if (list.nameOf(identity).filter(name::equalsIgnoreCase).isEmpty()) {
            throw new SqlError(select, name + " is part of a windowed table's key; give this column another name");
        }
        return name;
    }

    /** The key columns that the select list must have. */
    private static List<Field> ownKeys(Source source) {
        return source.keys().stream()
                .filter(key -> !source.isWindowed() || !Relation.isWindowBound(key.name()))
                .toList();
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
        List<Field> own = ownKeys(source);
        List<String> keys = own.stream()
                .flatMap(key -> list.nameOf(key.identity()).stream())
                .toList();
        if (dialect.requiresKeyInSelectList()) {
            own.forEach(this::requireOnce);
        }
        if (!keys.isEmpty() && keys.size() == own.size()) {
            return withBounds(keys);
        }
        if (!dialect.requiresKeyInSelectList()) {
            addTrailing(Trailing.RAW_KEY, Sql.of(select, source.field(Pseudocolumn.LOGRAFT_KEY_BYTES)));
        }
        return List.of();
    }

    private void requireOnce(Field key) {
        long count = list.count(List.of(key.identity()));
        if (count != 1) {
            throw count == 0
                    ? keyMissing(key.name())
                    : new SqlError(
                            select, "the key column " + key.name() + " is selected twice; copy it with AS_VALUE");
        }
    }

    private void addTrailing(Trailing kind, Sql value) {
        trailing.add(kind);
        list.add(select, kind.column, "", value);
    }

    private List<String> forTable() {
        if (!select.partitions.isEmpty()) {
            throw new SqlError(
                    select.partitions.get(0), "PARTITION BY applies to streams; a table's key is its GROUP BY");
        }
        if (!aggregates) {
            List<String> keys = upsertKey().orElseGet(this::primaryKey);
            if (keepsTime()) {
                addTrailing(
                        Trailing.TIME,
                        changes() == TableChanges.SELECTION
                                ? Sql.of(select, scope.sources.get(0).field(Pseudocolumn.LOGRAFT_AS_OF))
                                : time(this::givesTime));
            }
            if (scope.sources.get(0).isStream()) {
                passDeletions(keys);
            }
            return keys;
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
            windowMs = dialect.appendsWindowToKey() && !keys.isEmpty() ? (Long) window.keySizeMs() : null;
            Relation.WINDOW_BOUNDS.forEach(bound -> keys.add(bound(bound, bound, Sql.of(select, window.bound(bound)))));
        }
        if (keys.isEmpty()) {
            list.add(select, "ROWKEY", "", Sql.of(select, "1"));
            keys.add("ROWKEY");
        }
        if (keepsTime()) {
            addTrailing(
                    Trailing.TIME,
                    Sql.of(
                            select,
                            expressions.context.exact || scope.sources.get(0).isTable()
                                    ? KsqlModule.INTERNAL + "NEWEST("
                                    : "MAX(",
                            time(this::givesTime),
                            ")"));
        }
        return keys;
    }

    /** A table that a stream looks up does not. */
    private boolean givesTime(Source source) {
        return source.isStream() || scope.sources.get(0).isTable();
    }

    /** A stream's record that is inserted into a table replaces the row with the key that it has in that table's key columns. */
    private Optional<List<String>> upsertKey() {
        List<String> names = list.names();
        List<Column> filled = expressions.context.filled;
        if (filled.size() != names.size()
                || scope.sources.isEmpty()
                || !scope.sources.get(0).isStream()) {
            return Optional.empty();
        }
        return Optional.of(IntStream.range(0, filled.size())
                .filter(i -> filled.get(i).role() == Column.Role.KEY)
                .mapToObj(names::get)
                .toList());
    }

    /** Whether a table's rows get the time of those that they are made from, instead of the time of writing. A RETENTION would delete old ones at once. */
    private boolean keepsTime() {
        boolean expires = expressions.context.resultExpires
                || (scope.window != null && scope.window.retention().isPresent());
        return (dialect.alwaysKeepsRowTime() || (expressions.context.exact && select.DISTINCT() == null && !expires))
                && !scope.sources.isEmpty()
                && scope.sources.stream()
                        .allMatch(source -> source.relation() != null
                                && (dialect.alwaysKeepsRowTime()
                                        || source.relation().pseudocolumns().contains(Pseudocolumn.ROWTIME)));
    }

    private TableChanges changes() {
        if (!expressions.context.exact || !isPlainAndTimed()) {
            return TableChanges.OTHER;
        }
        if (scope.sources.get(0).isTable()) {
            return !aggregates && scope.sources.size() == 1 ? TableChanges.SELECTION : TableChanges.OTHER;
        }
        if (select.having != null
                || !IntStream.range(1, scope.sources.size()).allMatch(this::joinsWithoutRetractions)) {
            return TableChanges.OTHER;
        }
        return aggregates ? TableChanges.TOTALS : TableChanges.UPSERTS;
    }

    private boolean isPlainAndTimed() {
        return keepsTime()
                && select.DISTINCT() == null
                && !Trees.contains(select, QueryContext.class)
                && !Trees.contains(select, OverContext.class)
                && !isLimited();
    }

    private boolean isLimited() {
        return select.getParent().getParent() instanceof QueryContext query
                && (query.limit() != null || query.offset() != null);
    }

    /** A stream's join with a table is a lookup, if it has a condition and is not refused. */
    private boolean joinsWithoutRetractions(int source) {
        JoinContext join = select.join(source - 1);
        return join.expression() != null
                && (join.within() != null || scope.sources.get(source).isTable());
    }

    /** The first table's key identifies a row, provided that each join adds at most one row. */
    private List<String> primaryKey() {
        if (scope.sources.isEmpty() || !scope.sources.stream().allMatch(Source::isTable)) {
            throw new SqlError(
                    select,
                    "this query has no key: it neither aggregates nor reads only tables; use CREATE STREAM, or add GROUP BY");
        }
        if (!scope.exploded.isEmpty()) {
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
        if (dialect.requiresKeyInSelectList() && select.join().isEmpty()) {
            ownKeys(first).forEach(this::requireOnce);
        }
        return scope.joinKey == null
                ? withBounds(ownKeys(first).stream().map(this::keyColumn).toList())
                : keyOf(scope.joinKey);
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
        return new SqlError(select, "the result's key is missing from the select list; add " + expression);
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
