package io.lograft.sql.function.library;

import static io.lograft.sql.schema.NumberTypes.bits;

import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.types.Row;
import org.jspecify.annotations.Nullable;

/** Integers and decimals that fail where Flink's would wrap around or become NULL. */
public final class Exact {
    private static final MathContext QUOTIENT = new MathContext(DecimalType.MAX_PRECISION, RoundingMode.HALF_UP);
    private static final int SCALE_MAX = 400;
    private static final Compiled<LogicalType> TYPES = new Compiled<>(Types::parse);

    private Exact() {}

    /** The operator is one of + - * /, ROUND, or ABS, which ignores the right operand. */
    public static Object exactly(LogicalType type, String operator, Object left, Object right) {
        BigDecimal a = decimal((Number) left);
        BigDecimal b = decimal((Number) right);
        BigDecimal result = switch (operator) {
            case "+" -> a.add(b);
            case "-" -> a.subtract(b);
            case "*" -> a.multiply(b);
            case "/" -> divide(a, b, type);
            case "ABS" -> a.abs();
            default -> a.setScale(Math.max(-SCALE_MAX, Math.min(SCALE_MAX, b.intValue())), RoundingMode.HALF_UP);
        };
        BigDecimal scaled =
                result.setScale(type instanceof DecimalType decimal ? decimal.getScale() : 0, RoundingMode.HALF_UP);
        if (!fits(type, scaled)) {
            String shown = operator.length() == 1 ? left + " " + operator + " " + right : operator + " of " + left;
            throw overflow(shown, type, "an operand");
        }
        return Casts.number(scaled, type.getDefaultConversion());
    }

    private static BigDecimal divide(BigDecimal a, BigDecimal b, LogicalType type) {
        if (b.signum() == 0) {
            throw new SqlError("division of " + a + " by zero; divide by NULLIF(x, 0)");
        }
        return type instanceof DecimalType ? a.divide(b, QUOTIENT) : a.divide(b, 0, RoundingMode.DOWN);
    }

    /** The sum, unless it has overflowed. That changes it by the type's whole range, which an estimate in a wider type reveals. */
    @TakesNull
    public static @Nullable Object checkedSum(LogicalType type, @Nullable Object sum, @Nullable Object estimate) {
        if (estimate instanceof Number about
                && (!(sum instanceof Number exact)
                        || Math.abs(about.doubleValue() - exact.doubleValue()) > limit(type) / 2)) {
            throw overflow("a SUM of about " + estimate, type, "its argument");
        }
        return sum;
    }

    /** The average, unless its sum has overflowed. Flink adds integers as BIGINT, and decimals with the most digits that it has. */
    @TakesNull
    public static @Nullable Object checkedAverage(LogicalType type, @Nullable Object average, @Nullable Object sum) {
        LogicalType sumType = type instanceof DecimalType ? type : new BigIntType();
        if (sum instanceof Number about
                && (average == null
                        || Math.abs(about.doubleValue())
                                >= (type instanceof DecimalType ? limit(type) : limit(sumType) / 2))) {
            throw overflow("the sum of about " + sum + " within AVG", sumType, "its argument");
        }
        return average;
    }

    /** A variance or standard deviation, unless a square within it may have overflowed. */
    @TakesNull
    public static @Nullable Object checkedVariance(
            LogicalType type, @Nullable Object variance, @Nullable Object magnitudes) {
        if (magnitudes instanceof Number about && Math.pow(about.doubleValue(), 2) >= limit(type) / 2) {
            throw new SqlError("the square of " + magnitudes + " within a variance does not fit into "
                    + Types.shown(type) + "; CAST its argument to DOUBLE");
        }
        return variance;
    }

    /** The value, or NULL if a cast to the type would change the whole part of one of its numbers. */
    public static <T> @Nullable T fitting(String type, T value) {
        return holds(TYPES.of(type), value) ? value : null;
    }

    /** As {@link #fitting}, but with an error instead of NULL. */
    public static <T> T requireFitting(String type, T value) {
        if (!holds(TYPES.of(type), value)) {
            throw new SqlError("a value of " + (value instanceof Number ? value : "a collection")
                    + " does not fit into " + Types.shown(TYPES.of(type)) + "; use a wider type, or TRY_CAST");
        }
        return value;
    }

    private static boolean holds(LogicalType type, @Nullable Object value) {
        List<LogicalType> parts = type.getChildren();
        if (value instanceof Number number && type.is(LogicalTypeFamily.INTEGER_NUMERIC)) {
            return Double.isFinite(number.doubleValue())
                    && fits(type, decimal(number).setScale(0, RoundingMode.DOWN));
        }
        if (parts.isEmpty()) {
            return true;
        }
        if (value instanceof Row row) {
            return IntStream.range(0, parts.size()).allMatch(i -> holds(parts.get(i), row.getField(i)));
        }
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .allMatch(entry -> holds(parts.get(0), entry.getKey()) && holds(parts.get(1), entry.getValue()));
        }
        return !(value instanceof List<?> list) || list.stream().allMatch(element -> holds(parts.get(0), element));
    }

    private static BigDecimal decimal(Number number) {
        if (number instanceof BigDecimal decimal) {
            return decimal;
        }
        return number instanceof Double || number instanceof Float
                ? new BigDecimal(number.doubleValue())
                : BigDecimal.valueOf(number.longValue());
    }

    /** The value has the type's scale. */
    private static boolean fits(LogicalType type, BigDecimal value) {
        return type instanceof DecimalType decimal
                ? value.precision() <= decimal.getPrecision()
                : value.unscaledValue().bitLength() < bits(type);
    }

    private static double limit(LogicalType type) {
        return type instanceof DecimalType decimal
                ? Math.pow(10, (double) decimal.getPrecision() - decimal.getScale())
                : Math.pow(2, bits(type));
    }

    private static SqlError overflow(String what, LogicalType type, String part) {
        return new SqlError(what + " does not fit into " + Types.shown(type) + "; CAST " + part + " to "
                + (type instanceof DecimalType ? "DOUBLE" : bits(type) < Long.SIZE ? "BIGINT" : "DECIMAL(38, 0)"));
    }
}
