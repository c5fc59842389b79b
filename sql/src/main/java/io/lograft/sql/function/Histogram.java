package io.lograft.sql.function;

import java.util.HashMap;
import java.util.Map;
import org.apache.flink.table.functions.AggregateFunction;
import org.jspecify.annotations.Nullable;

/** Counts each string, for the first {@link BoundedList#LENGTH_MAX} distinct ones. Only for plans that 0.2.0 stored. */
public final class Histogram extends AggregateFunction<Map<String, Long>, Map<String, Long>> {
    private static final long serialVersionUID = 1L;

    @Override
    public Map<String, Long> createAccumulator() {
        return new HashMap<>();
    }

    public void accumulate(Map<String, Long> counts, @Nullable String value) {
        add(counts, value, 1);
    }

    public void retract(Map<String, Long> counts, @Nullable String value) {
        counts.computeIfPresent(value, (unused, count) -> count == 1 ? null : count - 1);
    }

    public void merge(Map<String, Long> counts, Iterable<Map<String, Long>> others) {
        others.forEach(other -> other.forEach((value, count) -> add(counts, value, count)));
    }

    private static void add(Map<String, Long> counts, @Nullable String value, long count) {
        if (value != null && (counts.size() < BoundedList.LENGTH_MAX || counts.containsKey(value))) {
            counts.merge(value, count, Long::sum);
        }
    }

    @Override
    public Map<String, Long> getValue(Map<String, Long> counts) {
        return new HashMap<>(counts);
    }
}
