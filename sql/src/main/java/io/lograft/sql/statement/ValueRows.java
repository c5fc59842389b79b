package io.lograft.sql.statement;

import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.base.text.Values;
import io.lograft.serde.SchemaRegistry;
import io.lograft.sql.format.BadRecord;
import io.lograft.sql.format.JsonReader;
import io.lograft.sql.format.RecordEncoder;
import io.lograft.sql.grammar.DialectParser.ColumnListContext;
import io.lograft.sql.grammar.DialectParser.ExpressionContext;
import io.lograft.sql.grammar.DialectParser.IdentifierContext;
import io.lograft.sql.grammar.DialectParser.ValueRowContext;
import io.lograft.sql.schema.Column;
import io.lograft.sql.schema.Column.Role;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.syntax.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.flink.table.data.GenericRowData;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Turns the rows of INSERT INTO ... VALUES into records, or throws {@code SqlError}. It sends none. Not thread-safe. */
final class ValueRows {
    private final Relation relation;
    private final List<Column> fields;
    private final List<Integer> targets;
    private final RecordEncoder encoder;

    /** @param columns null if the statement lists none */
    ValueRows(Relation relation, @Nullable ColumnListContext columns, SchemaRegistry registry) {
        this.relation = relation;
        fields = fields(relation);
        targets = targets(columns);
        encoder = new RecordEncoder(relation, registry);
    }

    /** The relation's columns, ROWTIME and ROWKEY. */
    private static List<Column> fields(Relation relation) {
        List<Column> fields = new ArrayList<>(relation.columns());
        for (Pseudocolumn column : List.of(Pseudocolumn.ROWTIME, Pseudocolumn.ROWKEY)) {
            fields.add(Column.of(column.name(), column.dataType().getLogicalType(), Role.VALUE));
        }
        return fields;
    }

    private List<Integer> targets(@Nullable ColumnListContext columns) {
        if (columns == null) {
            return IntStream.range(0, relation.columns().size()).boxed().toList();
        }
        List<Integer> targets = new ArrayList<>();
        for (IdentifierContext column : columns.identifier()) {
            String name = Words.text(column);
            int index = IntStream.range(0, fields.size() - (relation.keys().isEmpty() ? 0 : 1))
                    .filter(i -> fields.get(i).name().equalsIgnoreCase(name))
                    .findFirst()
                    .orElseThrow(() -> new SqlError(column, "Column " + Values.shown(name) + " not found"));
            if (targets.contains(index)) {
                throw new SqlError(column, Values.shown(name) + " is listed twice; remove one");
            }
            targets.add(index);
        }
        return targets;
    }

    private GenericRowData row(ValueRowContext node, Map<ExpressionContext, JsonNode> values) {
        if (node.expression().size() != targets.size()) {
            throw new SqlError(
                    node,
                    "expected " + targets.size() + " values, got "
                            + node.expression().size());
        }
        GenericRowData row = new GenericRowData(fields.size());
        for (int i = 0; i < targets.size(); i++) {
            Column field = fields.get(targets.get(i));
            try {
                JsonNode value = Objects.requireNonNull(values.get(node.expression(i)));
                row.setField(targets.get(i), new JsonReader(field.name(), field.logicalType()).read(value));
            } catch (BadRecord mismatch) {
                throw new SqlError(node.expression(i), String.valueOf(mismatch.getMessage()));
            }
        }
        return row;
    }

    /** {@code values} has the value of each of the row's expressions. */
    ProducerRecord<byte[], byte[]> record(ValueRowContext node, Map<ExpressionContext, JsonNode> values) {
        GenericRowData row = row(node, values);
        if (relation.table() && IntStream.of(relation.indexes(Role.KEY)).anyMatch(row::isNullAt)) {
            throw new SqlError(node, "a table's PRIMARY KEY cannot be NULL; give it a value");
        }
        int time = relation.columns().size();
        if (!row.isNullAt(time) && row.getLong(time) < 0) {
            throw new SqlError(node, "ROWTIME cannot be negative, got " + row.getLong(time));
        }
        return encoder.encode(
                row,
                (Long) row.getField(time),
                row.isNullAt(time + 1) ? null : row.getString(time + 1).toBytes());
    }
}
