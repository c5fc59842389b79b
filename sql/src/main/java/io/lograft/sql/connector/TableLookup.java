package io.lograft.sql.connector;

import io.lograft.sql.format.JsonWriter;
import io.lograft.sql.operator.Internals;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.flink.api.common.functions.RuntimeContext;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.functions.FunctionContext;
import org.apache.flink.table.functions.LookupFunction;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.RowType;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/**
 * The table's side of a stream-table join. Flink's temporal join would hold each record until the table's watermark has passed it,
 * and a table that rarely changes has none.
 */
public final class TableLookup extends LookupFunction {
    private static final long serialVersionUID = 1L;
    private static final Duration STALENESS_MAX = Duration.ofMillis(100);

    private final Projection projection;
    private final Clients clients;
    private final RowData.FieldGetter[] fields;
    private final LogicalType[] types;
    private final int[] lookupFields;
    private final RowData.FieldGetter[] lookupValues;
    private final int[] keyFields;
    private final int timeField;
    /** See {@link RelationFactory#EXACT}. */
    private final boolean exact;

    private Progress progress = new Progress();
    private transient @Nullable TableCopy copy;
    private transient @Nullable Admin admin;
    private transient long caughtUpNs;

    /** @param lookupFields the fields for which the join gives a value, which must include the primary key */
    TableLookup(Projection projection, Clients clients, int[] lookupFields, boolean exact) {
        this.exact = exact;
        this.projection = projection;
        this.clients = clients;
        this.lookupFields = lookupFields;
        Relation relation = projection.relation();
        RowType type = TableCopy.rowType(relation, projection.pseudocolumns());
        int[] stored = projection.fields();
        types = IntStream.of(stored).mapToObj(type::getTypeAt).toArray(LogicalType[]::new);
        fields = IntStream.of(stored)
                .mapToObj(i -> RowData.createFieldGetter(type.getTypeAt(i), i))
                .toArray(RowData.FieldGetter[]::new);
        lookupValues = IntStream.range(0, lookupFields.length)
                .mapToObj(i -> RowData.createFieldGetter(type.getTypeAt(stored[lookupFields[i]]), i))
                .toArray(RowData.FieldGetter[]::new);
        keyFields = IntStream.of(relation.lookupOrder())
                .map(projection.columns()::indexOf)
                .toArray();
        timeField = projection.indexOf(Pseudocolumn.LOGRAFT_AS_OF);
        if (!IntStream.of(keyFields).allMatch(key -> IntStream.of(lookupFields).anyMatch(field -> field == key))) {
            throw new SqlError(
                    "a join with the table " + relation.name() + " must compare each column of its primary key with =;"
                            + " if the same value is also compared with another of its columns, such as ROWKEY, compare that column with the key instead");
        }
    }

    @Override
    public void open(FunctionContext context) throws IOException {
        progress = Progress.of((RuntimeContext) Internals.get(context, "context"));
        admin = clients.admin();
        copy = new TableCopy(
                projection.relation(),
                projection.columns()::contains,
                projection.pseudocolumns(),
                true,
                clients,
                admin);
        catchUp();
    }

    /** The copy's thread alone could fall behind the stream, during a bulk load of the table for example. */
    private void catchUp() throws IOException {
        if (!Objects.requireNonNull(copy).awaitCurrent(Objects.requireNonNull(admin))) {
            throw new IOException(
                    "the topic " + projection.relation().topic() + " was recreated or has new partitions");
        }
        caughtUpNs = System.nanoTime();
    }

    @Override
    public Collection<RowData> lookup(RowData values) throws IOException {
        if (System.nanoTime() - caughtUpNs > STALENESS_MAX.toNanos()) {
            catchUp();
        }
        GenericRowData wanted = new GenericRowData(fields.length);
        for (int i = 0; i < lookupFields.length; i++) {
            if (values.isNullAt(i)) {
                return List.of();
            }
            wanted.setField(lookupFields[i], lookupValues[i].getFieldOrNull(values));
        }
        List<Object> key = new ArrayList<>();
        IntStream.of(keyFields).forEach(field -> key.add(wanted.getField(field)));
        long timeMs = timeField < 0 || wanted.isNullAt(timeField) ? Long.MAX_VALUE : wanted.getLong(timeField);
        RowData found = find(Objects.requireNonNull(copy), key, timeMs);
        if (found == null) {
            return List.of();
        }
        for (int i = 0; i < fields.length; i++) {
            Object value = fields[i].getFieldOrNull(found);
            if (wanted.isNullAt(i)) {
                wanted.setField(i, value);
            } else if (i != timeField && !isSame(i, value, wanted.getField(i))) {
                return List.of();
            }
        }
        return List.of(wanted);
    }

    private @Nullable RowData find(TableCopy table, List<Object> key, long timeMs) throws IOException {
        RowData found = table.version(key, timeMs);
        if (found != null || (exact && progress.note() != null) || !table.startsAfter(key, timeMs)) {
            return found;
        }
        if (!exact) {
            return table.version(key, Long.MAX_VALUE);
        }
        progress.report(
                Progress.NOTE + "a record of " + Instant.ofEpochMilli(timeMs) + " has no match in "
                        + projection.relation().name()
                        + ", whose rows for its key are all later; to join the current rows, first SET 'sql.join.rows' = 'current'");
        return null;
    }

    /** A struct or an array has several internal forms, which are not equal to each other. */
    private boolean isSame(int field, @Nullable Object stored, Object wanted) {
        if (stored == null || !types[field].is(LogicalTypeFamily.CONSTRUCTED)) {
            return Objects.deepEquals(stored, wanted);
        }
        JsonWriter writer = new JsonWriter(types[field]);
        return Arrays.equals(writer.write(stored), writer.write(wanted));
    }

    @Override
    public void close() throws IOException {
        if (copy != null) {
            copy.close();
        }
        if (admin != null) {
            admin.close(Duration.ofSeconds(5));
        }
    }
}
