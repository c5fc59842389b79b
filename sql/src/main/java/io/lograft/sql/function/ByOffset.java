package io.lograft.sql.function;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.catalog.DataTypeFactory;
import org.apache.flink.table.functions.AggregateFunction;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.inference.CallContext;
import org.apache.flink.table.types.inference.TypeInference;
import org.apache.flink.types.Row;
import org.jspecify.annotations.Nullable;

/**
 * LATEST_BY_OFFSET and EARLIEST_BY_OFFSET. Offsets decide within a partition, and ROWTIME between partitions, so the result does not
 * depend on the order of arrival. The accumulator maps each partition to its best (offset, time, value).
 */
public final class ByOffset extends AggregateFunction<Object, Map<Integer, Row>> {
    private static final long serialVersionUID = 1L;
    private static final int OFFSET = 0;
    private static final int TIME = 1;
    private static final int VALUE = 2;

    private final int direction;

    public ByOffset(boolean latest) {
        direction = latest ? 1 : -1;
    }

    @Override
    public Map<Integer, Row> createAccumulator() {
        return new HashMap<>();
    }

    public void accumulate(
            Map<Integer, Row> best,
            @Nullable Object value,
            Boolean ignoreNulls,
            @Nullable Integer partition,
            @Nullable Long offset,
            @Nullable Long timeMs) {
        if (partition != null && (value != null || !ignoreNulls)) {
            best.merge(partition, Row.of(offset, timeMs, value), this::better);
        }
    }

    public void merge(Map<Integer, Row> best, Iterable<Map<Integer, Row>> others) {
        others.forEach(other -> other.forEach((partition, row) -> best.merge(partition, row, this::better)));
    }

    private Row better(Row one, Row other) {
        return Long.compare(other.<Long>getFieldAs(OFFSET), one.<Long>getFieldAs(OFFSET)) * direction > 0 ? other : one;
    }

    @Override
    public @Nullable Object getValue(Map<Integer, Row> best) {
        Comparator<Map.Entry<Integer, Row>> order = Comparator.<Map.Entry<Integer, Row>>comparingLong(
                        entry -> entry.getValue().<Long>getFieldAs(TIME))
                .thenComparing(Map.Entry.comparingByKey());
        return best.entrySet().stream()
                .max(direction > 0 ? order : order.reversed())
                .map(entry -> entry.getValue().getField(VALUE))
                .orElse(null);
    }

    @Override
    public TypeInference getTypeInference(DataTypeFactory types) {
        return TypeInference.newBuilder()
                .accumulatorTypeStrategy(call -> Optional.of(DataTypes.MAP(
                        DataTypes.INT(), DataTypes.ROW(DataTypes.BIGINT(), DataTypes.BIGINT(), value(call)))))
                .outputTypeStrategy(call -> Optional.of(value(call)))
                .build();
    }

    private static DataType value(CallContext call) {
        return call.getArgumentDataTypes().get(0).nullable();
    }
}
