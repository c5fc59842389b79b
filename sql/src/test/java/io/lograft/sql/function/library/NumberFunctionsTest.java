package io.lograft.sql.function.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.types.Row;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Arithmetic, rounding, casts and times. A function that throws {@code ArithmeticException} gives NULL, and a {@link SqlError} fails the query. */
final class NumberFunctionsTest {
    private static final LogicalType INT = Types.parse("INT");
    private static final LogicalType BIGINT = Types.parse("BIGINT");

    @ParameterizedTest
    @CsvSource({
        "2147483646, +, 1, 2147483647",
        "-2147483647, -, 1, -2147483648",
        "-7, /, 2, -3",
        "-5, ABS, 0, 5",
        "15, ROUND, -1, 20"
    })
    void arithmeticReachesTheLimitsOfItsType(int left, String operator, int right, int result) {
        assertEquals(result, Exact.exactly(INT, operator, left, right));
    }

    @ParameterizedTest
    @CsvSource({
        "2147483647, +, 1",
        "-2147483648, -, 1",
        "65536, *, 32768",
        "-2147483648, /, -1",
        "-2147483648, ABS, 0",
        "2147483647, ROUND, -1"
    })
    void anOverflowFailsAndNamesAWiderType(int left, String operator, int right) {
        assertFails("to BIGINT", () -> Exact.exactly(INT, operator, left, right));
    }

    @Test
    void aDecimalOverflowsAtItsPrecision() {
        LogicalType type = Types.parse("DECIMAL(3, 1)");
        assertEquals(new BigDecimal("99.9"), Exact.exactly(type, "+", new BigDecimal("98.9"), 1));
        assertFails("does not fit into DECIMAL(3, 1)", () -> Exact.exactly(type, "+", new BigDecimal("99.0"), 1));
    }

    @Test
    void aSumThatHasWrappedAroundFails() {
        assertEquals(Long.MAX_VALUE, Exact.checkedSum(BIGINT, Long.MAX_VALUE, 0x1p63));
        assertNull(Exact.checkedSum(BIGINT, null, null));
        assertFails("to DECIMAL(38, 0)", () -> Exact.checkedSum(BIGINT, Long.MIN_VALUE, 0x1p63));
        assertFails("within AVG", () -> Exact.checkedAverage(BIGINT, 0L, 0x1p64));
        assertFails("within a variance", () -> Exact.checkedVariance(INT, 0, 65_536.0));
    }

    @Test
    void aNumberFitsIfItsWholePartDoes() {
        assertEquals(127.9, Exact.fitting("TINYINT", 127.9));
        assertNull(Exact.fitting("TINYINT", 128));
        assertNull(Exact.fitting("INT", Double.NaN));
        assertNull(Exact.fitting("MAP<STRING, ARRAY<TINYINT>>", Map.of("a", List.of(1, 128))));
        assertFails("TRY_CAST", () -> Exact.requireFitting("TINYINT", -129));
    }

    @ParameterizedTest
    @CsvSource({
        "2.5, 0, 3.0, 2.0",
        "-2.5, 0, -2.0, -2.0",
        "-2.6, 0, -3.0, -2.0",
        "1.005, 2, 1.01, 1.0",
        "155, -1, 160, 150",
        "NaN, 0, NaN, NaN"
    })
    void aHalfIsRoundedUpAndTruncationGoesTowardsZero(double value, long scale, double rounded, double truncated) {
        assertEquals(rounded, Numbers.round(value, scale));
        assertEquals(truncated, Numbers.trunc(value, scale));
    }

    @Test
    void aSeriesIncludesItsEndsAndHasUpTo100000Values() {
        assertEquals(List.of(3, 2, 1), Numbers.generateSeries(3, 1));
        assertEquals(List.of(1L, 4L), Numbers.generateSeries(1L, 6L, 3));
        assertEquals(List.of(5), Numbers.generateSeries(5, 5));
        assertEquals(100_000, Numbers.generateSeries(1, 100_000).size());
    }

    @ParameterizedTest
    @CsvSource({"1, 100001, 1", "1, 5, -1", "5, 1, 1", "0, -9223372036854775808, -1"})
    void aSeriesThatDoesNotEndWithinItsLimitIsUndefined(long first, long last, long step) {
        assertThrows(IllegalArgumentException.class, () -> Numbers.generateSeries(first, last, step));
    }

    @Test
    void aCastDropsTheFractionOfANumberButNeverWrapsAround() {
        assertEquals(-1, Casts.cast(INT, -1.9));
        assertEquals(12, Casts.cast(INT, " 12 "));
        assertEquals(new BigDecimal("1.3"), Casts.cast(Types.parse("DECIMAL(2, 1)"), "1.25"));
        assertThrows(ArithmeticException.class, () -> Casts.cast(INT, "1.5"));
        assertThrows(ArithmeticException.class, () -> Casts.cast(INT, 1L << 31));
        assertThrows(ArithmeticException.class, () -> Casts.cast(INT, "1E999999999"));
        assertEquals(Integer.MIN_VALUE, Casts.wrappingCast(INT, 1L << 31));
    }

    @Test
    void aCastOfAStructMatchesFieldsByName() {
        assertEquals(
                Row.of(2L, null, "1"),
                Casts.cast(Types.parse("ROW<B BIGINT, c INT, a STRING>"), Map.of("a", 1, "b", 2)));
    }

    @Test
    void textIsABooleanOnlyIfItSaysWhich() {
        LogicalType type = Types.parse("BOOLEAN");
        assertEquals(true, Casts.cast(type, "Yes"));
        assertEquals(false, Casts.cast(type, "F"));
        assertThrows(IllegalArgumentException.class, () -> Casts.cast(type, ""));
        assertThrows(IllegalArgumentException.class, () -> Casts.cast(type, "maybe"));
    }

    @Test
    void aDateMustExistAndMayBeFollowedByATime() {
        assertEquals(LocalDate.of(2024, 2, 29), Times.parseDate("2024-02-29 10:00", "yyyy-MM-dd"));
        assertEquals(-1, Times.stringtodate("1969-12-31", "yyyy-MM-dd"));
        assertNull(Times.parseDate("2024-02-291", "yyyy-MM-dd"));
        assertThrows(DateTimeException.class, () -> Times.parseDate("2023-02-29", "yyyy-MM-dd"));
        assertThrows(ArithmeticException.class, () -> Times.fromDays(1L << 31));
    }

    @Test
    void timesFollowDaylightSavingAndWrapAroundMidnight() {
        assertEquals(
                LocalDateTime.of(2024, 7, 1, 14, 0),
                Times.convertTz(LocalDateTime.of(2024, 7, 1, 12, 0), "UTC", "Europe/Berlin"));
        assertEquals(LocalTime.of(23, 59, 59), Times.plusMillis(LocalTime.MIDNIGHT, -1_000));
    }

    private static void assertFails(String reason, Executable call) {
        String message = assertThrows(SqlError.class, call).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
