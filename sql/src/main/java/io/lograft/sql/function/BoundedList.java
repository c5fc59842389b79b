package io.lograft.sql.function;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.catalog.DataTypeFactory;
import org.apache.flink.table.functions.AggregateFunction;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.inference.CallContext;
import org.apache.flink.table.types.inference.TypeInference;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.types.Row;
import org.jspecify.annotations.Nullable;

/** TOPK and TOPKDISTINCT, and the COLLECT_LIST and COLLECT_SET of plans that 0.2.0 stored. TOPK orders structs by their first field. The accumulator is (limit, values). */
public sealed class BoundedList extends AggregateFunction<List<Object>, Row> {
    /** As in ksqlDB, further values are left out. */
    public static final int LENGTH_MAX = 1_000;

    private static final long serialVersionUID = 1L;
    private static final int LIMIT = 0;
    private static final int VALUES = 1;

    private final boolean largestFirst;
    private final boolean distinct;
    private final boolean keepsNull;

    /** COLLECT_LIST, which can also follow a table's updates. */
    public static final class Retracting extends BoundedList {
        private static final long serialVersionUID = 1L;

        public Retracting(boolean keepsNull) {
            super(false, false, keepsNull);
        }

        public void retract(Row accumulator, @Nullable Object value, Integer limit) {
            List<Object> values = accumulator.getFieldAs(VALUES);
            int index = indexOf(values, value);
            if (index >= 0) {
                values.remove(index);
            }
        }
    }

    public BoundedList(boolean largestFirst, boolean distinct, boolean keepsNull) {
        this.keepsNull = keepsNull;
        this.largestFirst = largestFirst;
        this.distinct = distinct;
    }

    @Override
    public Row createAccumulator() {
        return Row.of(0, new ArrayList<>());
    }

    public void accumulate(Row accumulator, @Nullable Object value, Integer limit) {
        List<Object> values = accumulator.getFieldAs(VALUES);
        accumulator.setField(LIMIT, limit);
        if (((largestFirst ? sortKey(value) : value) == null && !keepsNull)
                || (distinct && indexOf(values, value) >= 0)) {
            return;
        }
        int position = values.size();
        while (largestFirst && position > 0 && compare(sortKey(values.get(position - 1)), sortKey(value)) < 0) {
            position--;
        }
        values.add(position, value);
        if (values.size() > limit) {
            values.remove(values.size() - 1);
        }
    }

    /** A row compares its fields by content, also arrays and bytes. */
    private static int indexOf(List<Object> values, @Nullable Object value) {
        Row wanted = Row.of(value);
        return IntStream.range(0, values.size())
                .filter(i -> wanted.equals(Row.of(values.get(i))))
                .findFirst()
                .orElse(-1);
    }

    private static @Nullable Object sortKey(@Nullable Object value) {
        return value instanceof Row row ? row.getField(0) : value;
    }

    @SuppressWarnings("unchecked") // Both are of the argument's type, which list() has checked.
    private static int compare(@Nullable Object one, @Nullable Object other) {
        return one instanceof byte[] bytes
                ? Arrays.compare(bytes, (byte[]) other)
                : ((Comparable<Object>) Objects.requireNonNull(one)).compareTo(other);
    }

    public void merge(Row accumulator, Iterable<Row> others) {
        for (Row other : others) {
            getValue(other).forEach(value -> accumulate(accumulator, value, other.getFieldAs(LIMIT)));
        }
    }

    @Override
    public List<Object> getValue(Row accumulator) {
        return new ArrayList<>(accumulator.<List<Object>>getFieldAs(VALUES));
    }

    @Override
    public TypeInference getTypeInference(DataTypeFactory types) {
        return TypeInference.newBuilder()
                .accumulatorTypeStrategy(call -> Optional.of(DataTypes.ROW(DataTypes.INT(), list(call))))
                .outputTypeStrategy(call -> Optional.of(list(call)))
                .build();
    }

    private DataType list(CallContext call) {
        DataType element = call.getArgumentDataTypes().get(0).nullable();
        Class<?> key = (element.getLogicalType() instanceof RowType
                        ? element.getChildren().get(0).nullable()
                        : element)
                .getConversionClass();
        if (largestFirst && key != byte[].class && !Comparable.class.isAssignableFrom(key)) {
            throw new ValidationException("TOPK cannot order values of type " + element);
        }
        return DataTypes.ARRAY(element).bridgedTo(List.class);
    }
}
