package io.lograft.sql.function;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.catalog.DataTypeFactory;
import org.apache.flink.table.functions.AggregateFunction;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.inference.CallContext;
import org.apache.flink.table.types.inference.TypeInference;
import org.apache.flink.types.Row;
import org.jspecify.annotations.Nullable;

/**
 * LATEST_BY_OFFSET and EARLIEST_BY_OFFSET of several values, oldest first. Offsets decide within a partition, and ROWTIME between
 * partitions. The accumulator maps each partition to its best (offset, time, limit, value), in the order of their offsets.
 */
public final class ByOffsetList extends AggregateFunction<List<@Nullable Object>, Map<Integer, List<Row>>> {
    private static final long serialVersionUID = 1L;
    private static final int OFFSET = 0;
    private static final int TIME = 1;
    private static final int LIMIT = 2;
    private static final int VALUE = 3;

    private final boolean latest;

    public ByOffsetList(boolean latest) {
        this.latest = latest;
    }

    @Override
    public Map<Integer, List<Row>> createAccumulator() {
        return new HashMap<>();
    }

    public void accumulate(
            Map<Integer, List<Row>> best,
            @Nullable Object value,
            Boolean ignoreNulls,
            @Nullable Integer partition,
            @Nullable Long offset,
            @Nullable Long timeMs,
            Integer limit) {
        if (partition != null && (value != null || !ignoreNulls)) {
            add(best, partition, Row.of(offset, timeMs, limit, value));
        }
    }

    public void merge(Map<Integer, List<Row>> best, Iterable<Map<Integer, List<Row>>> others) {
        others.forEach(other -> other.forEach((partition, rows) -> rows.forEach(row -> add(best, partition, row))));
    }

    private void add(Map<Integer, List<Row>> best, int partition, Row row) {
        List<Row> rows = best.computeIfAbsent(partition, unused -> new ArrayList<>());
        rows.add(row);
        rows.sort(Comparator.comparingLong(entry -> entry.<Long>getFieldAs(OFFSET)));
        if (rows.size() > row.<Integer>getFieldAs(LIMIT)) {
            rows.remove(latest ? 0 : rows.size() - 1);
        }
    }

    @Override
    public List<@Nullable Object> getValue(Map<Integer, List<Row>> best) {
        List<Deque<Row>> partitions = new TreeMap<>(best)
                .values().stream().<Deque<Row>>map(ArrayDeque::new).collect(Collectors.toCollection(ArrayList::new));
        List<@Nullable Object> values = new ArrayList<>();
        int limit = 0;
        while (!partitions.isEmpty()) {
            Row next = Collections.min(
                            partitions,
                            Comparator.comparingLong(rows -> rows.getFirst().<Long>getFieldAs(TIME)))
                    .removeFirst();
            partitions.removeIf(Deque::isEmpty);
            values.add(next.getField(VALUE));
            limit = Math.min(values.size(), next.<Integer>getFieldAs(LIMIT));
        }
        return latest ? values.subList(values.size() - limit, values.size()) : values.subList(0, limit);
    }

    @Override
    public TypeInference getTypeInference(DataTypeFactory types) {
        return TypeInference.newBuilder()
                .accumulatorTypeStrategy(call -> Optional.of(DataTypes.MAP(
                        DataTypes.INT(),
                        DataTypes.ARRAY(DataTypes.ROW(
                                        DataTypes.BIGINT(), DataTypes.BIGINT(), DataTypes.INT(), value(call)))
                                .bridgedTo(List.class))))
                .outputTypeStrategy(
                        call -> Optional.of(DataTypes.ARRAY(value(call)).bridgedTo(List.class)))
                .build();
    }

    private static DataType value(CallContext call) {
        return call.getArgumentDataTypes().get(0).nullable();
    }
}
