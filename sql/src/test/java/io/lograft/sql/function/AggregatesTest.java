package io.lograft.sql.function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.sql.syntax.SqlError;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.flink.types.Row;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls the aggregate functions as Flink does, also to merge sessions and to retract a table's rows. */
final class AggregatesTest {
    @ParameterizedTest
    @CsvSource({"true, last by offset", "false, other partition"})
    void offsetsDecideWithinAPartitionAndTimesBetweenPartitions(boolean latest, String value) {
        ByOffset function = new ByOffset(latest);
        Map<Integer, Row> state = function.createAccumulator();
        function.accumulate(state, "last by offset", true, 0, 2L, 200L);
        function.accumulate(state, "last by time", true, 0, 1L, 300L);
        Map<Integer, Row> other = function.createAccumulator();
        function.accumulate(other, "other partition", true, 1, 9L, 100L);
        function.merge(state, List.of(other));
        assertEquals(value, function.getValue(state));
    }

    @ParameterizedTest
    @CsvSource({"true, a", "false,"})
    void theLatestValueIsNullOnlyIfNullsCount(boolean ignoreNulls, String value) {
        ByOffset function = new ByOffset(true);
        Map<Integer, Row> state = function.createAccumulator();
        function.accumulate(state, "a", ignoreNulls, 0, 0L, 0L);
        function.accumulate(state, null, ignoreNulls, 0, 1L, 0L);
        assertEquals(value, function.getValue(state));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"true | [4, 5]", "false | [0, 1]"})
    void severalValuesByOffsetAreOldestFirst(boolean latest, String values) {
        ByOffsetList function = new ByOffsetList(latest);
        Map<Integer, List<Row>> state = function.createAccumulator();
        for (long i : List.of(5L, 0L, 3L, 1L, 4L, 2L)) {
            function.accumulate(state, i, true, (int) i % 2, i, i, 2);
        }
        assertEquals(values, function.getValue(state).toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"false | [9, 9, 5]", "true | [9, 5, 2]"})
    void topKHasTheLargestValuesWithoutNull(boolean distinct, String values) {
        BoundedList function = new BoundedList(true, distinct, false);
        Row state = function.createAccumulator();
        Stream.of(1, 9, null, 2, 9, 5).forEach(value -> function.accumulate(state, value, 3));
        assertEquals(values, function.getValue(state).toString());
    }

    @Test
    void aRetractionRemovesOneOccurrence() {
        Collect.Retracting list = new Collect.Retracting(Collect.Kind.COLLECT_LIST);
        Row values = list.createAccumulator();
        Stream.of("a", null, "a").forEach(value -> list.accumulate(values, value, 0));
        list.retract(values, "a", 0);
        assertEquals(Arrays.asList(null, "a"), list.getValue(values));

        Collect.Retracting histogram = new Collect.Retracting(Collect.Kind.HISTOGRAM);
        Row counts = histogram.createAccumulator();
        Stream.of("a", "b", null, "a").forEach(value -> histogram.accumulate(counts, value));
        Stream.of("a", "b").forEach(value -> histogram.retract(counts, value));
        assertEquals(Map.of("a", 1L), histogram.getValue(counts));
    }

    @Test
    void aSetKeeps100000ValuesAndFailsAtTheNext() {
        Collect set = new Collect(Collect.Kind.COLLECT_SET);
        Row state = set.createAccumulator();
        IntStream.range(0, 200_000).forEach(i -> set.accumulate(state, i / 2, 0));
        assertEquals(100_000, ((List<?>) set.getValue(state)).size());
        String message =
                assertThrows(SqlError.class, () -> set.accumulate(state, -1, 0)).getMessage();
        assertTrue(message.startsWith("COLLECT_SET has 100001 values"), message);
    }

    @Test
    void onlyTheValuesThatRemainCountTowardsTheSizeLimit() {
        Collect.Retracting list = new Collect.Retracting(Collect.Kind.COLLECT_LIST);
        Row state = list.createAccumulator();
        String large = "x".repeat(9_000_000);
        list.accumulate(state, large, 0);
        list.retract(state, large, 0);
        list.accumulate(state, large, 0);
        assertThrows(SqlError.class, () -> list.accumulate(state, large, 0));
    }

    /** The points (1, 1), (2, 3) and (3, 2) have the coefficient 1/2. */
    @Test
    void aCorrelationSurvivesLargeValuesMergesAndRetractions() {
        Correlation function = new Correlation();
        double[] state = function.createAccumulator();
        double[] other = function.createAccumulator();
        function.accumulate(state, 1e9 + 1, 1.0);
        assertEquals(Double.NaN, function.getValue(state));
        function.accumulate(state, null, 7.0);
        function.accumulate(other, 1e9 + 2, 3.0);
        function.accumulate(other, 1e9 + 3, 2.0);
        function.merge(state, List.of(other));
        assertEquals(0.5, function.getValue(state), 1e-6);
        function.retract(state, 1e9 + 1, 1.0);
        assertEquals(-1, function.getValue(state), 1e-6);
    }

    @Test
    void aRowsTimeNeverGoesBackAndIgnoresTheFarFuture() {
        Newest function = new Newest();
        long[] state = function.createAccumulator();
        Stream.of(2_000L, 1_000L, null, Long.MAX_VALUE / 2).forEach(timeMs -> function.accumulate(state, timeMs));
        function.retract(state, 2_000L);
        assertEquals(2_000, function.getValue(state));
    }
}
