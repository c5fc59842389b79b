package io.lograft.sql.function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lograft.sql.syntax.SqlError;
import java.util.Map;
import org.apache.flink.types.Row;
import org.junit.jupiter.api.Test;

/** A collection has all its values, or its query fails. */
final class CollectionsTest {
    private final BoundedList set = new BoundedList(false, true, true);

    @Test
    void aSetKeepsEveryValueUpToItsLimitAndThenFails() {
        Row group = set.createAccumulator();
        Row other = set.createAccumulator();
        for (int value = 0; value < Collected.COUNT_MAX; value++) {
            set.accumulate(group, value, BoundedList.LENGTH_MAX);
            set.accumulate(group, value / 2, BoundedList.LENGTH_MAX);
        }
        set.accumulate(other, 0, BoundedList.LENGTH_MAX);

        assertEquals(1, set.getValue(other).size());
        assertEquals(Collected.COUNT_MAX, set.getValue(group).size());
        assertThrows(SqlError.class, () -> set.accumulate(group, -1, BoundedList.LENGTH_MAX));
    }

    @Test
    void largeValuesReachTheLimitEarlier() {
        BoundedList list = new BoundedList.Retracting(true);
        Row group = list.createAccumulator();
        String half = "x".repeat((int) Collected.SIZE_MAX / 2);
        list.accumulate(group, half, BoundedList.LENGTH_MAX);
        assertThrows(SqlError.class, () -> list.accumulate(group, half, BoundedList.LENGTH_MAX));
    }

    @Test
    void aHistogramCountsEveryValue() {
        Histogram histogram = new Histogram();
        Map<String, Long> counts = histogram.createAccumulator();
        for (int value = 0; value < 5_000; value++) {
            histogram.accumulate(counts, "v" + value);
        }
        assertEquals(5_000, histogram.getValue(counts).size());
    }
}
