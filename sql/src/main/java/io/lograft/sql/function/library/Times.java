package io.lograft.sql.function.library;

import io.lograft.sql.format.TimeParser;
import java.text.ParsePosition;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/** Functions of dates and times of day. */
public final class Times {
    private static final Compiled<DateTimeFormatter> PATTERNS = new Compiled<>(TimeParser::formatter);

    private Times() {}

    /** Text after the date, such as a time of day, is ignored. */
    public static @Nullable LocalDate parseDate(String text, String pattern) {
        DateTimeFormatter formatter = PATTERNS.of(pattern);
        ParsePosition end = new ParsePosition(0);
        if (formatter.parseUnresolved(text, end) == null
                || (end.getIndex() < text.length() && Character.isDigit(text.charAt(end.getIndex())))) {
            return null;
        }
        return utc(TimeParser.parse(formatter, text.substring(0, end.getIndex()), ZoneOffset.UTC))
                .toLocalDate();
    }

    public static LocalTime parseTime(String text, String pattern) {
        return utc(TimeParser.parse(PATTERNS.of(pattern), text, ZoneOffset.UTC)).toLocalTime();
    }

    static LocalDateTime utc(long millis) {
        return LocalDateTime.ofInstant(Instant.ofEpochMilli(millis), ZoneOffset.UTC);
    }

    public static String formatTime(LocalTime time, String pattern) {
        return PATTERNS.of(pattern).format(time);
    }

    public static LocalDate fromDays(long days) {
        if (days != (int) days) {
            throw new ArithmeticException("Flink stores a date as an INT");
        }
        return LocalDate.ofEpochDay(days);
    }

    public static int unixDate(LocalDate date) {
        return Math.toIntExact(date.toEpochDay());
    }

    public static String datetostring(long days, String pattern) {
        return PATTERNS.of(pattern).format(fromDays(days));
    }

    public static @Nullable Integer stringtodate(String text, String pattern) {
        LocalDate date = parseDate(text, pattern);
        return date == null ? null : unixDate(date);
    }

    public static LocalDateTime convertTz(LocalDateTime time, String from, String to) {
        return time.atZone(ZoneId.of(from)).withZoneSameInstant(ZoneId.of(to)).toLocalDateTime();
    }

    /** Wraps around midnight. */
    public static LocalTime plusMillis(LocalTime time, long millis) {
        return time.plus(Duration.ofMillis(millis));
    }
}
