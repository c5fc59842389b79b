package io.lograft.sql.function;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.catalog.DataTypeFactory;
import org.apache.flink.table.functions.AggregateFunction;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.inference.CallContext;
import org.apache.flink.table.types.inference.TypeInference;
import org.apache.flink.types.Row;
import org.jspecify.annotations.Nullable;

/** COLLECT_LIST, COLLECT_SET, TOPK and TOPKDISTINCT. NULL is ignored. The accumulator is (limit, values). */
public sealed class BoundedList extends AggregateFunction<List<Object>, Row> {
    /** As in ksqlDB, further values are left out. */
    public static final int LENGTH_MAX = 1_000;

    private static final long serialVersionUID = 1L;
    private static final int LIMIT = 0;
    private static final int VALUES = 1;

    private final boolean largestFirst;
    private final boolean distinct;

    /** COLLECT_LIST, which can also follow a table's updates. */
    public static final class Retracting extends BoundedList {
        private static final long serialVersionUID = 1L;

        public Retracting() {
            super(false, false);
        }

        public void retract(Row accumulator, @Nullable Object value, Integer limit) {
            accumulator.<List<Object>>getFieldAs(VALUES).remove(value);
        }
    }

    public BoundedList(boolean largestFirst, boolean distinct) {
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
        if (value == null || (distinct && values.contains(value))) {
            return;
        }
        int found = largestFirst ? Collections.binarySearch(values, value, Collections.reverseOrder()) : values.size();
        values.add(found < 0 ? -found - 1 : found, value);
        if (values.size() > limit) {
            values.remove(values.size() - 1);
        }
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
        if (largestFirst && !Comparable.class.isAssignableFrom(element.getConversionClass())) {
            throw new ValidationException("TOPK cannot order values of type " + element);
        }
        return DataTypes.ARRAY(element).bridgedTo(List.class);
    }
}
