package io.lograft.sql.statement;

import io.lograft.base.text.Values;
import io.lograft.sql.grammar.DialectParser.ColumnListContext;
import io.lograft.sql.grammar.DialectParser.IdentifierContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.schema.Trailing;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.api.Expressions;
import org.apache.flink.table.api.Table;
import org.apache.flink.table.expressions.Expression;
import org.jspecify.annotations.Nullable;

/**
 * The columns of a stream or table that a query fills.
 *
 * @param listed empty if the statement has no column list
 */
record InsertColumns(Relation sink, List<Column> listed) {
    /** Throws {@code SqlError} unless the list names distinct columns, including a table's primary key. */
    static InsertColumns of(Relation sink, @Nullable ColumnListContext list) {
        if (list == null) {
            return new InsertColumns(sink, List.of());
        }
        List<Column> listed = new ArrayList<>();
        for (IdentifierContext node : list.identifier()) {
            String name = Words.text(node);
            Column column = sink.column(name)
                    .orElseThrow(() -> new SqlError(
                            node, "Column " + Values.shown(name) + " not found in " + sink.name() + "; see DESCRIBE"));
            if (listed.contains(column)) {
                throw new SqlError(node, Values.shown(name) + " is listed twice; remove one");
            }
            listed.add(column);
        }
        for (Column key : sink.keys()) {
            if (sink.table() && !listed.contains(key)) {
                throw new SqlError(list, "a table's PRIMARY KEY cannot be NULL; add " + key.name() + " to the list");
            }
        }
        return new InsertColumns(sink, List.copyOf(listed));
    }

    /** In the order of the query's columns. */
    List<Column> filled() {
        return listed.isEmpty() ? sink.columns() : listed;
    }

    /** Whether the key columns among the query's are those that fill the sink's key. */
    boolean keepsKey(List<Column> selected) {
        List<Column> filled = filled();
        return selected.size() == filled.size()
                && filled.containsAll(sink.keys())
                && IntStream.range(0, filled.size())
                        .allMatch(i -> selected.get(i).role() == filled.get(i).role());
    }

    /**
     * The query's rows with the sink's columns, followed by the trailing ones. A column that is not filled is NULL.
     *
     * @param selected the query's columns, in the order of {@link #filled}
     */
    Table arrange(Table query, List<Column> selected, List<Trailing> trailing) {
        List<String> names = new ArrayList<>(selected.stream().map(Column::name).toList());
        trailing.forEach(kind -> names.add(kind.column));
        Table rows = query;
        if (!filled().equals(sink.columns())
                || !names.equals(query.getResolvedSchema().getColumnNames())) {
            List<Expression> values = new ArrayList<>();
            for (Column column : sink.columns()) {
                int position = filled().indexOf(column);
                values.add(
                        position < 0
                                ? Expressions.nullOf(DataTypes.of(column.logicalType()))
                                        .as("LOGRAFT_UNLISTED_" + values.size())
                                : Expressions.$(names.get(position)));
            }
            trailing.forEach(kind -> values.add(Expressions.$(kind.column)));
            rows = query.select(values.toArray(Expression[]::new));
        }
        // Under another key, a tombstone would delete something else.
        return keepsKey(selected) || !trailing.contains(Trailing.TOMBSTONE)
                ? rows
                : rows.filter(Expressions.$(Trailing.TOMBSTONE.column).isFalse());
    }
}
