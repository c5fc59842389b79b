package io.lograft.sql.function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.flink.api.common.functions.util.ListCollector;
import org.apache.flink.types.Row;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls the functions by the names that plans store. */
final class ScalarFunctionsTest {
    private static <T> T function(Class<T> type, String name, boolean exact) {
        return type.cast(new KsqlModule(exact).getFunctionDefinition(name).orElseThrow());
    }

    /** The function's first overload. */
    private static Object call(String name, Object... arguments) {
        return function(LibraryFunction.class, KsqlModule.INTERNAL + name, true).eval(arguments);
    }

    @Test
    void aFunctionGivesNullOutsideItsDomain() {
        assertNull(call("URL_EXTRACT_PORT", "not a URL"));
        assertNull(call("FROM_DAYS", Long.MAX_VALUE));
        assertNull(call("PARSE_TIME", "25:00", "HH:mm"));
        assertNull(call("SLICE", List.of(1), 1L, 2L));
    }

    @Test
    void onlyAFunctionThatTakesNullIsCalledWithIt() {
        assertNull(call("JSON_KEYS", (Object) null));
        assertEquals(false, call("IS_JSON_STRING", (Object) null));
        assertEquals(2, call("FIELD", "b", null, "b"));
    }

    @Test
    void anOverflowFailsTheQueryInsteadOfGivingNull() {
        assertThrows(SqlError.class, () -> call("EXACTLY", Types.parse("INT"), "+", Integer.MAX_VALUE, 1));
    }

    /** A quarter of the equator, on a sphere with a radius of 6,371 km or 3,959 miles. */
    @ParameterizedTest
    @CsvSource({"km, 10007.5", "MILES, 6218.8"})
    void aDistanceIsAlongAGreatCircle(String unit, double distance) {
        assertEquals(distance, function(GeoDistance.class, "GEO_DISTANCE", true).eval(0.0, 0.0, 0.0, 90.0, unit), 0.1);
    }

    @Test
    void aDistanceIsNullForAnUnknownUnitOrALatitudeBeyondAPole() {
        GeoDistance distance = function(GeoDistance.class, "GEO_DISTANCE", true);
        assertEquals(20_015.1, distance.eval(90.0, 0.0, -90.0, 0.0), 0.1);
        assertNull(distance.eval(0.0, 0.0, 0.0, 1.0, "feet"));
        assertNull(distance.eval(-122.4, 37.8, 0.0, 0.0));
        assertNull(distance.eval(0.0, 0.0, 90.1, 0.0));
    }

    /** A retraction must give what the running query has accumulated. */
    @Test
    void thePlansOfEarlierReleasesKeepTheirResults() {
        assertEquals(0.0, function(GeoDistance.class, "GEO_DISTANCE", false).eval(100.0, 0.0, 100.0, 0.0));
        assertEquals(3, function(LibraryFunction.class, "LOGRAFT_INSTR", false).eval("😀a", "a"));
        assertEquals(-1, function(LibraryFunction.class, "LOGRAFT_CAST", false).eval(Types.parse("INT"), 0xFFFF_FFFFL));
    }

    @Test
    void aTimeThatCannotBeConvertedIsNull() {
        TimeFunctions.Parse parse = new TimeFunctions.Parse();
        assertEquals(-3_600_000, parse.eval("1970-01-01 00:00", "yyyy-MM-dd HH:mm", "+01:00"));
        assertEquals(86_400_000, parse.eval("02.01.1970", "dd.MM.yyyy", "UTC"));
        assertNull(parse.eval("30.02.1970", "dd.MM.yyyy", "UTC"));
        assertEquals("09", new TimeFunctions.Format().eval(0L, "HH", "Asia/Tokyo"));
        assertNull(new TimeFunctions.Format().eval(0L, "HH", "Nowhere"));
        assertEquals(1_500, new TimeFunctions.Millis().eval("1970-01-01T00:00:01.5"));
        assertNull(new TimeFunctions.Millis().eval("yesterday"));
    }

    @Test
    void severalExplodesAdvanceTogetherToTheLongestArraysEnd() {
        List<Row> rows = new ArrayList<>();
        Zip zip = new Zip();
        zip.setCollector(new ListCollector<>(rows));
        zip.eval(new String[] {"a"}, new Integer[] {1, 2}, null);
        assertEquals(List.of(Row.of("a", 1, null), Row.of(null, 2, null)), rows);
    }

    @Test
    void aLambdaThatBuildsMoreThanFourMillionCharactersGivesNull() {
        String half = "x".repeat(1_999_000);
        assertEquals("fits", LambdaBudget.within(budget -> {
            budget.charge(half, budget.charge(half, 0));
            return "fits";
        }));
        assertNull(LambdaBudget.within(budget -> budget.charge(half, budget.charge(List.of(half, half), 0))));
    }

    @Test
    void nestedLambdasShareTenMillionStepsPerRow() {
        Function<LambdaBudget, Object> sixMillionSteps = budget -> {
            IntStream.range(0, 6_000_000).forEach(step -> budget.charge(step, 0));
            return "done";
        };
        assertNull(LambdaBudget.within(
                outer -> List.of(LambdaBudget.within(sixMillionSteps), LambdaBudget.within(sixMillionSteps))));
        assertEquals("done", LambdaBudget.within(sixMillionSteps));
    }
}
