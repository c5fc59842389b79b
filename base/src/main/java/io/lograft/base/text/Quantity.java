package io.lograft.base.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses whole numbers, sizes and durations. A number without a unit is in the unit of the constant. */
public enum Quantity {
    /** No units. */
    COUNT(""),
    /** kB, MB, GB and TB are powers of 1000. KiB to TiB, and K to T as in JVM options, are powers of 1024. */
    BYTES(", or a size such as 64MiB or 50MB"),
    /** Units ms, s, m, h and d, also spelled out or combined as in {@code 1h30m}; or ISO 8601. */
    MILLIS(", or a duration such as 500ms, 30s, 15m, 12h or 7d"),
    /** The units of {@link #MILLIS}. */
    SECONDS(", or a duration such as 30s, 15m or 12h");

    private static final int LENGTH_MAX = 64;
    private static final Pattern WHOLE = Pattern.compile("[+-]?\\d+(_\\d+)*");

    /** Does not match 1.500, where the point may separate thousands. */
    private static final Pattern TERM =
            Pattern.compile("\\G(?![1-9]\\d{0,2}\\.\\d{3}\\D)(\\d+(?:\\.\\d+)?)\\h*([A-Za-z/]+)\\h*");

    private static final Pattern SIZE_UNIT = Pattern.compile("(?:b|bytes?|([kmgt])(|i|ib|b))(?:/s)?");

    private final String examples;

    Quantity(String examples) {
        this.examples = examples;
    }

    /** Examples of the units, to append to a message; empty for {@link #COUNT}. */
    public String examples() {
        return examples;
    }

    /** What a numeric setting measures. By Kafka's convention its name says so. */
    public static Quantity ofSetting(String name) {
        if (name.endsWith(".ms")) {
            return MILLIS;
        }
        if (name.endsWith(".seconds")) {
            return SECONDS;
        }
        return name.matches(".*\\.(bytes.*|size|memory|throttled\\.rate)") ? BYTES : COUNT;
    }

    /**
     * The exact value; nothing is rounded.
     *
     * @throws IllegalArgumentException with a message that continues "the value ..."
     */
    public long parse(String text) {
        return tryParse(text)
                .orElseThrow(() -> new IllegalArgumentException("is not a whole number in range" + examples));
    }

    /** As {@link #parse}; empty if the text is not understood. */
    public OptionalLong tryParse(String text) {
        String value = Values.strip(text);
        if (value.isEmpty() || value.length() > LENGTH_MAX) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(
                    WHOLE.matcher(value).matches()
                            ? Long.parseLong(value.replace("_", ""))
                            : withUnits(value)
                                    .movePointLeft(this == SECONDS ? 3 : 0)
                                    .longValueExact());
        } catch (NumberFormatException | ArithmeticException | DateTimeParseException malformed) {
            return OptionalLong.empty();
        }
    }

    private BigDecimal withUnits(String value) {
        if (this == COUNT) {
            throw new NumberFormatException(value);
        }
        if (this != BYTES && Character.toUpperCase(value.charAt(0)) == 'P') {
            return BigDecimal.valueOf(Duration.parse(value).toMillis());
        }
        BigDecimal sum = BigDecimal.ZERO;
        Matcher term = TERM.matcher(value);
        while (term.find()) {
            BigDecimal unit = this == BYTES ? bytesOf(term.group(2)) : BigDecimal.valueOf(millisOf(term.group(2)));
            sum = sum.add(new BigDecimal(term.group(1)).multiply(unit));
            if (term.end() == value.length()) {
                return sum;
            }
        }
        throw new NumberFormatException(value);
    }

    private static BigDecimal bytesOf(String unit) {
        Matcher size = SIZE_UNIT.matcher(Values.keyword(unit));
        if (!size.matches()) {
            throw new NumberFormatException(unit);
        }
        return size.group(1) == null
                ? BigDecimal.ONE
                : BigDecimal.valueOf(size.group(2).equals("b") ? 1_000 : 1_024).pow("kmgt".indexOf(size.group(1)) + 1);
    }

    private static long millisOf(String unit) {
        // A capital M may mean months. Read as minutes, a retention of 6M would delete data.
        return switch (unit.equals("M") ? unit : Values.keyword(unit)) {
            case "ms", "millis", "millisecond", "milliseconds" -> 1;
            case "s", "sec", "secs", "second", "seconds" -> 1_000;
            case "m", "min", "mins", "minute", "minutes" -> 60_000;
            case "h", "hr", "hrs", "hour", "hours" -> 3_600_000;
            case "d", "day", "days" -> 86_400_000;
            default -> throw new NumberFormatException(unit);
        };
    }
}
