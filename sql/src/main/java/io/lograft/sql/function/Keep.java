package io.lograft.sql.function;

import org.apache.flink.table.functions.AggregateFunction;
import org.jspecify.annotations.Nullable;

/** Always true. Its only effect is that Flink passes the argument to the aggregation's operator. */
public final class Keep extends AggregateFunction<Boolean, Boolean> {
    private static final long serialVersionUID = 1L;

    @Override
    public Boolean createAccumulator() {
        return true;
    }

    public void accumulate(Boolean accumulator, @Nullable Long value) {}

    public void merge(Boolean accumulator, Iterable<Boolean> others) {}

    @Override
    public Boolean getValue(Boolean accumulator) {
        return accumulator;
    }
}
