package io.lograft.sql.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Optional;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.DoubleType;
import org.apache.flink.table.types.logical.LogicalType;

/** Infers the type that holds each of some numbers without changing one. */
public final class SampledNumbers {
    /** What a program prints for a double has at most this many digits. */
    private static final int DOUBLE_DIGITS = 17;

    private static final int DOUBLE_WHOLE_BITS = 53;

    private boolean longs = true;
    private boolean doubles = true;
    private long wholeDigits;
    private int scale;

    void add(JsonNode number) {
        BigDecimal value = number.decimalValue();
        longs &= number.isIntegralNumber() && number.canConvertToLong();
        doubles &= fitsDouble(value, number.isIntegralNumber());
        wholeDigits = Math.max(wholeDigits, (long) value.precision() - value.scale());
        scale = Math.max(scale, value.scale());
    }

    /** A whole number, written without a fraction or an exponent as an identifier is, must fit exactly. */
    public static boolean fitsDouble(BigDecimal value, boolean whole) {
        if (whole) {
            return value.unscaledValue().abs().bitLength() <= DOUBLE_WHOLE_BITS;
        }
        double real = value.doubleValue();
        return Double.isFinite(real)
                && (real != 0 || value.signum() == 0)
                && value.stripTrailingZeros().precision() <= DOUBLE_DIGITS;
    }

    /** Empty if only text holds them all. */
    Optional<LogicalType> type() {
        if (longs || doubles) {
            return Optional.of(longs ? new BigIntType() : new DoubleType());
        }
        return wholeDigits + scale > DecimalType.MAX_PRECISION
                ? Optional.empty()
                : Optional.of(new DecimalType(DecimalType.MAX_PRECISION, scale));
    }
}
