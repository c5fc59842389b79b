package io.lograft.sql.function;

import io.lograft.sql.format.RecordTime;
import org.apache.flink.table.functions.AggregateFunction;
import org.jspecify.annotations.Nullable;

/** The greatest time that a group has ever had, except those far in the future. Unlike MAX, it does not go back when a row leaves, and needs no list of all times. */
public final class Newest extends AggregateFunction<Long, long[]> {
    private static final long serialVersionUID = 1L;

    @Override
    public long[] createAccumulator() {
        return new long[] {Long.MIN_VALUE};
    }

    public void accumulate(long[] newest, @Nullable Long timeMs) {
        if (timeMs != null && !RecordTime.isFarAhead(timeMs, System.currentTimeMillis())) {
            newest[0] = Math.max(newest[0], timeMs);
        }
    }

    public void retract(long[] newest, @Nullable Long timeMs) {}

    public void merge(long[] newest, Iterable<long[]> others) {
        others.forEach(other -> accumulate(newest, other[0]));
    }

    @Override
    public Long getValue(long[] newest) {
        return newest[0];
    }
}
