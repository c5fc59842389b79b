package io.lograft.sql.function;

import io.lograft.sql.format.TimeParser;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.apache.flink.table.functions.ScalarFunction;
import org.jspecify.annotations.Nullable;

/** Conversions from and to epoch milliseconds. Input that cannot be converted gives NULL. */
public final class TimeFunctions {
    private TimeFunctions() {}

    public static final class Millis extends ScalarFunction {
        private static final long serialVersionUID = 1L;

        public @Nullable Long eval(@Nullable LocalDateTime time) {
            return time == null ? null : time.toInstant(ZoneOffset.UTC).toEpochMilli();
        }

        public @Nullable Long eval(@Nullable Instant time) {
            return time == null ? null : time.toEpochMilli();
        }

        public @Nullable Long eval(@Nullable LocalDate date) {
            return date == null ? null : eval(date.atStartOfDay());
        }

        /** Flink's own cast does not accept the T of ISO 8601. */
        public @Nullable Long eval(@Nullable String text) {
            try {
                return text == null ? null : TimeParser.iso(text.strip());
            } catch (DateTimeException | ArithmeticException malformed) {
                return null;
            }
        }
    }

    /** Keeps the formatter of the last pattern. */
    public abstract static class Patterned extends ScalarFunction {
        private static final long serialVersionUID = 1L;

        private transient @Nullable String pattern;
        private transient @Nullable DateTimeFormatter formatter;

        DateTimeFormatter formatter(String wanted) {
            if (formatter == null || !wanted.equals(pattern)) {
                formatter = TimeParser.formatter(wanted);
                pattern = wanted;
            }
            return formatter;
        }
    }

    public static final class Format extends Patterned {
        private static final long serialVersionUID = 1L;

        public @Nullable String eval(@Nullable Long timeMs, @Nullable String pattern, @Nullable String zone) {
            if (timeMs == null || pattern == null || zone == null) {
                return null;
            }
            try {
                return formatter(pattern).format(Instant.ofEpochMilli(timeMs).atZone(ZoneId.of(zone)));
            } catch (DateTimeException | IllegalArgumentException malformed) {
                return null;
            }
        }
    }

    public static final class Parse extends Patterned {
        private static final long serialVersionUID = 1L;

        public @Nullable Long eval(@Nullable String text, @Nullable String pattern, @Nullable String zone) {
            if (text == null || pattern == null || zone == null) {
                return null;
            }
            try {
                return TimeParser.parse(formatter(pattern), text, ZoneId.of(zone));
            } catch (DateTimeException | IllegalArgumentException | ArithmeticException malformed) {
                return null;
            }
        }
    }
}
