package io.lograft.sql.translate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.lograft.sql.format.BadRecord;
import io.lograft.sql.format.JsonReader;
import io.lograft.sql.format.TimeParser;
import io.lograft.sql.grammar.DialectParser.AllColumnsContext;
import io.lograft.sql.grammar.DialectParser.AndContext;
import io.lograft.sql.grammar.DialectParser.ComparisonContext;
import io.lograft.sql.grammar.DialectParser.InContext;
import io.lograft.sql.grammar.DialectParser.ItemContext;
import io.lograft.sql.grammar.DialectParser.NamedTableContext;
import io.lograft.sql.grammar.DialectParser.OneColumnContext;
import io.lograft.sql.grammar.DialectParser.QueryContext;
import io.lograft.sql.grammar.DialectParser.SelectContext;
import io.lograft.sql.grammar.DialectParser.TopQueryContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.Words;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.antlr.v4.runtime.tree.ParseTree;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.RowType;

/**
 * A pull query that needs no job: columns of one table, its key compared with literals, and optionally a range of windows. Any other
 * SELECT runs as a job, with the same meaning.
 *
 * @param keys values in the table's lookup order, without the window's bounds
 */
public record KeyLookup(
        Relation table,
        List<Integer> columns,
        RowType type,
        List<List<Object>> keys,
        Predicate<RowData> filter,
        long limit) {
    private static final int KEYS_MAX = 10_000;
    private static final Map<String, IntPredicate> COMPARISONS = Map.of(
            "=", order -> order == 0,
            "<", order -> order < 0,
            "<=", order -> order <= 0,
            ">", order -> order > 0,
            ">=", order -> order >= 0);

    public static Optional<KeyLookup> of(TopQueryContext top, Function<String, Optional<Relation>> declared) {
        QueryContext query = top.query();
        SelectContext select = query.term(0).select();
        if (top.emit != null
                || query.getChildCount() != (query.limit() == null ? 1 : 2)
                || select == null
                || select.where == null
                || select.source() == null
                // SELECT, the items and their commas, FROM, the source, WHERE and the condition.
                || select.getChildCount() != 2 * select.item().size() + 4
                || select.source().columnList() != null
                || !(select.source().table() instanceof NamedTableContext named)
                || named.getChildCount() != 1) {
            return Optional.empty();
        }
        long limit = query.limit() == null
                ? Long.MAX_VALUE
                : Words.count(query.limit().NUMBER().getSymbol());
        String alias = Words.text(
                select.source().getChildCount() == 1
                        ? named.objectName()
                        : select.source().getChild(select.source().getChildCount() - 1));
        return declared.apply(Words.text(named.objectName()))
                .filter(Relation::table)
                .flatMap(table -> new Matcher(
                                table, new Scope(List.of(new Scope.Source(select.source(), alias, table))))
                        .match(select, limit));
    }

    /** Each method returns whether the node has the required form. */
    private static final class Matcher {
        private final Relation table;
        private final Scope scope;
        private final List<Integer> columns = new ArrayList<>();
        private final List<String> names = new ArrayList<>();
        private final Map<Integer, List<Object>> values = new HashMap<>();
        private Predicate<RowData> filter = row -> true;

        Matcher(Relation table, Scope scope) {
            this.table = table;
            this.scope = scope;
        }

        Optional<KeyLookup> match(SelectContext select, long limit) {
            if (!select.item().stream().allMatch(this::item)
                    || names.stream().distinct().count() < names.size()
                    || !condition(select.where)) {
                return Optional.empty();
            }
            List<List<Object>> keys = List.of(List.of());
            for (int key : IntStream.of(table.lookupOrder())
                    .filter(i -> !isWindowBound(i))
                    .toArray()) {
                List<Object> alternatives = values.get(key);
                if (alternatives == null || (long) alternatives.size() * keys.size() > KEYS_MAX) {
                    return Optional.empty();
                }
                keys = keys.stream()
                        .flatMap(prefix -> alternatives.stream()
                                .map(value -> Stream.concat(prefix.stream(), Stream.of(value))
                                        .toList()))
                        .toList();
            }
            RowType type = RowType.of(
                    columns.stream()
                            .map(i -> table.columns().get(i).logicalType())
                            .toArray(LogicalType[]::new),
                    names.toArray(String[]::new));
            return Optional.of(new KeyLookup(table, columns, type, keys, filter, limit));
        }

        private boolean item(ItemContext item) {
            if (item instanceof AllColumnsContext star && star.identifier() == null) {
                IntStream.range(0, table.columns().size()).forEach(columns::add);
                table.columns().forEach(column -> names.add(column.name()));
                return true;
            }
            if (!(item instanceof OneColumnContext column) || index(column.expression()) < 0) {
                return false;
            }
            columns.add(index(column.expression()));
            names.add(SelectList.alias(column)
                    .orElse(scope.resolve(column.expression()).orElseThrow().name()));
            return true;
        }

        private boolean condition(ParseTree condition) {
            ParseTree node = Scope.unwrap(condition);
            if (node instanceof AndContext and) {
                return condition(and.expression(0)) && condition(and.expression(1));
            }
            if (node instanceof InContext in) {
                return in.NOT() == null && in.query() == null && key(index(in.value()), in.expression());
            }
            if (!(node instanceof ComparisonContext comparison)) {
                return false;
            }
            int side = index(comparison.value(0)) < 0 ? 1 : 0;
            int column = index(comparison.value(side));
            String operator = comparison.operator.getText();
            return (column >= 0 && isWindowBound(column))
                    ? bound(column, operator, side == 0 ? 1 : -1, comparison.value(1 - side))
                    : operator.equals("=") && key(column, List.of(comparison.value(1 - side)));
        }

        private boolean key(int index, List<? extends ParseTree> literals) {
            if (index < 0 || table.columns().get(index).role() != Column.Role.KEY || isWindowBound(index)) {
                return false;
            }
            LogicalType type = table.columns().get(index).logicalType();
            boolean text = type.is(LogicalTypeRoot.VARCHAR);
            // Other types have equal values with different bytes.
            if (!text && !type.isAnyOf(LogicalTypeRoot.INTEGER, LogicalTypeRoot.BIGINT)) {
                return false;
            }
            List<Object> parsed = new ArrayList<>();
            for (ParseTree literal : literals) {
                Optional<Object> value = Literals.json(literal)
                        .filter(json -> text ? json.isTextual() : json.isNumber())
                        .flatMap(json -> read(type, json));
                if (value.isEmpty()) {
                    return false;
                }
                parsed.add(value.get());
            }
            return values.put(index, parsed.stream().distinct().toList()) == null;
        }

        private static Optional<Object> read(LogicalType type, JsonNode json) {
            try {
                return Optional.ofNullable(new JsonReader("", type).read(json));
            } catch (BadRecord mismatch) {
                return Optional.empty();
            }
        }

        private boolean bound(int index, String operator, int direction, ParseTree literal) {
            IntPredicate accepts = COMPARISONS.get(operator);
            JsonNode json = Literals.json(literal).orElse(NullNode.getInstance());
            if (accepts == null || !(json.isTextual() || json.asText().matches("[0-9]{1,18}"))) {
                return false;
            }
            try {
                long timeMs = json.isTextual() ? TimeParser.iso(json.asText()) : json.asLong();
                filter = filter.and(row -> accepts.test(direction * Long.compare(row.getLong(index), timeMs)));
                return true;
            } catch (DateTimeException malformed) {
                return false;
            }
        }

        private boolean isWindowBound(int index) {
            Column column = table.columns().get(index);
            return column.role() == Column.Role.KEY
                    && column.logicalType().is(LogicalTypeRoot.BIGINT)
                    && Relation.isWindowBound(column.name());
        }

        private int index(ParseTree reference) {
            return scope.resolve(reference)
                    .map(field -> table.indexOf(field.name()))
                    .orElse(-1);
        }
    }
}
