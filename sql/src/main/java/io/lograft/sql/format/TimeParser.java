package io.lograft.sql.format;

import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.Objects;

/** Parses times with the patterns of {@link DateTimeFormatter}. Parts that a pattern lacks are those of 1970-01-01T00:00. */
public final class TimeParser {
    /** The end of the year 9999. A larger number is probably in microseconds. */
    static final long MILLIS_MAX = 253_402_300_799_999L;

    private static final DateTimeFormatter ISO = new DateTimeFormatterBuilder()
            .appendPattern("uuuu[-MM[-dd]][['T'][' ']HH[:mm[:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendPattern("]][XXX][XX]]")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private TimeParser() {}

    /** Throws {@code IllegalArgumentException} if the pattern is malformed. */
    public static DateTimeFormatter formatter(String pattern) {
        String letters = pattern.replaceAll("'[^']*'", "");
        if (letters.contains("Y") && !letters.contains("w")) {
            throw new IllegalArgumentException("Y is the year of a calendar week; use y");
        }
        return new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern(pattern)
                .toFormatter(Locale.ENGLISH);
    }

    /** Epoch milliseconds of an ISO 8601 time, which may be truncated. UTC unless it has an offset. */
    public static long iso(String text) {
        return parse(ISO, text, ZoneOffset.UTC);
    }

    /** Epoch milliseconds; the zone applies unless the text has one. */
    public static long parse(DateTimeFormatter formatter, String text, ZoneId zone) {
        TemporalAccessor parsed = formatter.parse(text);
        LocalDate date = parsed.query(TemporalQueries.localDate());
        if (date == null) {
            date = LocalDate.of(
                    field(parsed, ChronoField.YEAR, LocalDate.EPOCH.getYear()),
                    field(parsed, ChronoField.MONTH_OF_YEAR, 1),
                    field(parsed, ChronoField.DAY_OF_MONTH, 1));
        }
        // The formatter would take February 30 as the month's last day.
        if (date.getDayOfMonth() == date.lengthOfMonth()
                && date.getDayOfMonth()
                        < field(formatter.parseUnresolved(text, new ParsePosition(0)), ChronoField.DAY_OF_MONTH, 1)) {
            throw new DateTimeException("the month has no such day");
        }
        LocalTime time = parsed.query(TemporalQueries.localTime());
        if (time == null) {
            // A 12-hour clock without AM or PM.
            time = LocalTime.of(
                    field(parsed, ChronoField.HOUR_OF_AMPM, 0),
                    field(parsed, ChronoField.MINUTE_OF_HOUR, 0),
                    field(parsed, ChronoField.SECOND_OF_MINUTE, 0),
                    field(parsed, ChronoField.NANO_OF_SECOND, 0));
        }
        return date.atTime(time)
                .atZone(Objects.requireNonNullElse(parsed.query(TemporalQueries.zone()), zone))
                .toInstant()
                .toEpochMilli();
    }

    private static int field(TemporalAccessor parsed, ChronoField field, int absent) {
        return parsed.isSupported(field) ? parsed.get(field) : absent;
    }
}
