package io.lograft.sql.function.library;

import io.lograft.sql.format.TimeParser;
import io.lograft.sql.schema.NumberTypes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.types.Row;
import org.jspecify.annotations.Nullable;

/** KSQL's conversions between types. */
public final class Casts {
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS", Locale.ROOT);
    private static final int DIGITS_MAX = 400;

    private Casts() {}

    /** A struct's fields are matched by name. Throws {@code IllegalArgumentException} and others if the value has no equivalent. */
    @TakesNull
    public static @Nullable Object cast(LogicalType type, @Nullable Object value) {
        return convert(type, value, false);
    }

    /** For plans that 0.2.0 stored, whose retractions must match what they have accumulated: an integer that is too large wraps around. */
    @TakesNull
    public static @Nullable Object wrappingCast(LogicalType type, @Nullable Object value) {
        return convert(type, value, true);
    }

    private static @Nullable Object convert(LogicalType type, @Nullable Object value, boolean wraps) {
        if (value == null) {
            return null;
        }
        if (type instanceof ArrayType array && value instanceof List<?> list) {
            return list.stream()
                    .<@Nullable Object>map(element -> convert(array.getElementType(), element, wraps))
                    .toList();
        }
        if (type instanceof MapType map && value instanceof Map<?, ?> entries) {
            Map<@Nullable Object, @Nullable Object> converted = new LinkedHashMap<>();
            entries.forEach((key, entry) ->
                    converted.put(convert(map.getKeyType(), key, wraps), convert(map.getValueType(), entry, wraps)));
            return converted;
        }
        if (type instanceof RowType row) {
            Map<String, @Nullable Object> fields = fields(value);
            return Row.of(row.getFields().stream()
                    .map(field -> convert(field.getType(), fields.get(field.getName()), wraps))
                    .toArray());
        }
        return type.is(LogicalTypeFamily.NUMERIC) ? numeric(type, value, wraps) : other(type, value);
    }

    private static Map<String, @Nullable Object> fields(Object value) {
        Map<String, @Nullable Object> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        if (value instanceof Row row) {
            names(row).forEach(name -> fields.put(name, row.getField(name)));
        } else if (value instanceof Map<?, ?> object) {
            object.forEach((name, field) -> fields.put(text(name), field));
        } else {
            throw new IllegalArgumentException("not a struct");
        }
        return fields;
    }

    private static Number numeric(LogicalType type, Object value, boolean wraps) {
        if (type.is(LogicalTypeFamily.APPROXIMATE_NUMERIC)) {
            double real = value instanceof Number number ? number.doubleValue() : Double.parseDouble(text(value));
            return type.is(LogicalTypeRoot.FLOAT) ? (Number) (float) real : (Number) real;
        }
        String text = text(value).strip();
        BigDecimal exact = new BigDecimal(text.length() > DIGITS_MAX ? "" : text);
        // A large exponent takes minutes to scale.
        if (exact.scale() > DIGITS_MAX || exact.scale() < -DIGITS_MAX) {
            throw new ArithmeticException("out of range");
        }
        if (type instanceof DecimalType decimal) {
            return exact.setScale(decimal.getScale(), RoundingMode.HALF_UP);
        }
        if (wraps && value instanceof Number) {
            int unusedBits = Long.SIZE - NumberTypes.bits(type);
            exact = BigDecimal.valueOf((exact.longValue() << unusedBits) >> unusedBits);
        }
        // A number loses its fraction. Text must fit as it is.
        return number(
                value instanceof Number ? exact.setScale(0, RoundingMode.DOWN) : exact, type.getDefaultConversion());
    }

    /** Throws {@code ArithmeticException} if an integer class cannot hold the value. */
    static Number number(BigDecimal value, Class<?> type) {
        return switch (type.getSimpleName()) {
            case "Byte" -> value.byteValueExact();
            case "Short" -> value.shortValueExact();
            case "Integer" -> value.intValueExact();
            case "Long" -> value.longValueExact();
            case "Float" -> value.floatValue();
            case "Double" -> value.doubleValue();
            default -> value;
        };
    }

    private static Object other(LogicalType type, Object value) {
        if (type.getDefaultConversion().isInstance(value)) {
            return value;
        }
        String text = text(value);
        return switch (type.getTypeRoot()) {
            case CHAR, VARCHAR -> text;
            case BOOLEAN -> bool(text.strip().toLowerCase(Locale.ROOT));
            case DATE -> Times.utc(TimeParser.iso(text.strip())).toLocalDate();
            case TIME_WITHOUT_TIME_ZONE ->
                value instanceof LocalDateTime time ? time.toLocalTime() : LocalTime.parse(text.strip());
            case TIMESTAMP_WITHOUT_TIME_ZONE -> Times.utc(TimeParser.iso(text.strip()));
            default -> throw new IllegalArgumentException("no conversion to " + type);
        };
    }

    private static boolean bool(String word) {
        boolean yes = "true".startsWith(word) || "yes".startsWith(word);
        if (yes == ("false".startsWith(word) || "no".startsWith(word))) {
            throw new IllegalArgumentException("neither true nor false");
        }
        return yes;
    }

    static String text(@Nullable Object value) {
        if (value instanceof Row row) {
            return names(row).stream()
                    .filter(name -> row.getField(name) != null)
                    .map(name -> name + "=" + text(row.getField(name)))
                    .collect(Collectors.joining(",", "Struct{", "}"));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(Casts::text).collect(Collectors.joining(", ", "[", "]"));
        }
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> text(entry.getKey()) + "=" + text(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof byte[] bytes) {
            return Base64.getEncoder().encodeToString(bytes);
        }
        if (value instanceof BigDecimal decimal) {
            return decimal.toPlainString();
        }
        return value instanceof LocalDateTime time ? TIMESTAMP.format(time) : String.valueOf(value);
    }

    /** In the order of the fields. */
    static Set<String> names(Row row) {
        return Objects.requireNonNull(row.getFieldNames(true));
    }
}
