package io.lograft.sql.schema;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;

/** Where the numbers of a type can overflow in Flink. */
public final class NumberTypes {
    private NumberTypes() {}

    /** Whether a computed value can be too large for this type. Flink gives a decimal result enough digits, up to its limit. */
    public static boolean mayOverflow(LogicalType type) {
        return type.is(LogicalTypeFamily.INTEGER_NUMERIC)
                || (type instanceof DecimalType decimal && decimal.getPrecision() == DecimalType.MAX_PRECISION);
    }

    /** Whether a cast, at any depth, makes an integer of a number that may be too large for it. */
    public static boolean narrows(LogicalType from, LogicalType to) {
        if (from.is(LogicalTypeFamily.NUMERIC) && to.is(LogicalTypeFamily.INTEGER_NUMERIC)) {
            return !from.is(LogicalTypeFamily.INTEGER_NUMERIC) || bits(from) > bits(to);
        }
        List<LogicalType> parts = to.getChildren();
        return from.getChildren().size() == parts.size()
                && IntStream.range(0, parts.size())
                        .anyMatch(i -> narrows(from.getChildren().get(i), parts.get(i)));
    }

    /** Of an integer type. */
    public static int bits(LogicalType type) {
        return switch (type.getTypeRoot()) {
            case TINYINT -> Byte.SIZE;
            case SMALLINT -> Short.SIZE;
            case INTEGER -> Integer.SIZE;
            default -> Long.SIZE;
        };
    }
}
