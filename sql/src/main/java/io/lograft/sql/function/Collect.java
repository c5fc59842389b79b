package io.lograft.sql.function;

import io.lograft.sql.syntax.SqlError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.catalog.DataTypeFactory;
import org.apache.flink.table.functions.AggregateFunction;
import org.apache.flink.table.runtime.typeutils.ExternalSerializer;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.inference.CallContext;
import org.apache.flink.table.types.inference.InputTypeStrategies;
import org.apache.flink.table.types.inference.TypeInference;
import org.apache.flink.types.Row;
import org.jspecify.annotations.Nullable;

/**
 * COLLECT_LIST, COLLECT_SET and HISTOGRAM, which keep every value or fail. The accumulator is a row of the values' size, a list and
 * the counts by value. Its type is opaque to Flink, which would otherwise convert all of it for each row of a bounded query.
 */
public sealed class Collect extends AggregateFunction<Object, Row> {
    private static final long serialVersionUID = 1L;
    private static final int COUNT_MAX = 100_000;
    /** In characters, bytes and elements. */
    private static final long SIZE_MAX = 16_000_000;

    private static final int SIZE = 0;
    private static final int VALUES = 1;
    private static final int COUNTS = 2;

    enum Kind {
        COLLECT_LIST,
        COLLECT_SET,
        HISTOGRAM
    }

    private final Kind kind;

    /** COLLECT_LIST and HISTOGRAM, which can also follow a table's updates. */
    public static final class Retracting extends Collect {
        private static final long serialVersionUID = 1L;

        Retracting(Kind kind) {
            super(kind);
        }

        public void retract(Row accumulator, @Nullable Object value, Integer unused) {
            if (values(accumulator).remove(Row.of(value))) {
                grow(accumulator, -LambdaBudget.size(value));
            }
        }

        public void retract(Row accumulator, @Nullable Object value) {
            Row key = Row.of(value);
            Long count = counts(accumulator).remove(key);
            if (count != null && count > 1) {
                counts(accumulator).put(key, count - 1);
            } else if (count != null) {
                grow(accumulator, -LambdaBudget.size(value));
            }
        }
    }

    Collect(Kind kind) {
        this.kind = kind;
    }

    @Override
    public Row createAccumulator() {
        return Row.of(0L, new ArrayList<>(), new HashMap<>());
    }

    /** The translation also passes the length that {@link BoundedList} takes. */
    public void accumulate(Row accumulator, @Nullable Object value, Integer unused) {
        add(accumulator, Row.of(value), 1);
    }

    public void accumulate(Row accumulator, @Nullable Object value) {
        if (value != null) {
            add(accumulator, Row.of(value), 1);
        }
    }

    /** Each value is in a row, which may hold NULL, and compares arrays and bytes by content. */
    private void add(Row accumulator, Row value, long count) {
        if (kind != Kind.COLLECT_LIST && counts(accumulator).merge(value, count, Long::sum) > count) {
            return;
        }
        if (kind != Kind.HISTOGRAM) {
            values(accumulator).add(value);
        }
        long size = grow(accumulator, LambdaBudget.size(value));
        int length = Math.max(values(accumulator).size(), counts(accumulator).size());
        if (length > COUNT_MAX || size > SIZE_MAX) {
            throw new SqlError(
                    kind + " has " + length + " values of " + size + " characters in one group, and its limits are "
                            + COUNT_MAX + " and " + SIZE_MAX + "; use smaller groups, COUNT_DISTINCT or TOPK");
        }
    }

    public void merge(Row accumulator, Iterable<Row> others) {
        for (Row other : others) {
            if (kind == Kind.HISTOGRAM) {
                counts(other).forEach((value, count) -> add(accumulator, value, count));
            } else {
                values(other).forEach(value -> add(accumulator, value, 1));
            }
        }
    }

    @Override
    public Object getValue(Row accumulator) {
        if (kind != Kind.HISTOGRAM) {
            return values(accumulator).stream()
                    .<@Nullable Object>map(value -> value.getField(0))
                    .toList();
        }
        Map<@Nullable Object, Long> histogram = new LinkedHashMap<>();
        counts(accumulator).forEach((value, count) -> histogram.put(value.getField(0), count));
        return histogram;
    }

    private static List<Row> values(Row accumulator) {
        return accumulator.getFieldAs(VALUES);
    }

    private static Map<Row, Long> counts(Row accumulator) {
        return accumulator.getFieldAs(COUNTS);
    }

    /** Returns the new size. */
    private static long grow(Row accumulator, long by) {
        long size = accumulator.<Long>getFieldAs(SIZE) + by;
        accumulator.setField(SIZE, size);
        return size;
    }

    @Override
    public TypeInference getTypeInference(DataTypeFactory types) {
        TypeInference.Builder inference = TypeInference.newBuilder()
                .accumulatorTypeStrategy(call -> Optional.of(accumulator(DataTypes.ROW(element(call)))))
                .outputTypeStrategy(call -> Optional.of(
                        kind == Kind.HISTOGRAM
                                ? DataTypes.MAP(DataTypes.STRING(), DataTypes.BIGINT())
                                : DataTypes.ARRAY(element(call)).bridgedTo(List.class)));
        return (kind == Kind.HISTOGRAM
                        ? inference.inputTypeStrategy(InputTypeStrategies.explicitSequence(DataTypes.STRING()))
                        : inference)
                .build();
    }

    private static DataType element(CallContext call) {
        return call.getArgumentDataTypes().get(0).nullable();
    }

    private static DataType accumulator(DataType value) {
        return DataTypes.RAW(
                Row.class,
                ExternalSerializer.of(DataTypes.ROW(
                        DataTypes.BIGINT(),
                        DataTypes.ARRAY(value).bridgedTo(List.class),
                        DataTypes.MAP(value, DataTypes.BIGINT()))));
    }
}
