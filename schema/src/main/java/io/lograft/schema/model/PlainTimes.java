package io.lograft.schema.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;

/** Dates and times in plain JSON. Methods throw {@code DateTimeException} or {@code ArithmeticException}. */
public final class PlainTimes {
    private PlainTimes() {}

    /** ISO 8601; UTC unless it has an offset. */
    public static Instant instant(String text) {
        TemporalAccessor parsed = DateTimeFormatter.ISO_DATE_TIME.parse(text);
        return parsed.isSupported(ChronoField.INSTANT_SECONDS)
                ? Instant.from(parsed)
                : LocalDateTime.from(parsed).toInstant(ZoneOffset.UTC);
    }

    /** The days of a date, or the units of the type's precision since midnight or the epoch. Finer digits are cut off. */
    public static long number(DataType type, JsonNode value) {
        if (value.isNumber()) {
            return value.longValue();
        }
        if (type.kind() == DataType.Kind.DATE) {
            return LocalDate.parse(value.asText()).toEpochDay();
        }
        Instant time = type.kind() == DataType.Kind.TIME
                ? Instant.EPOCH.plusNanos(LocalTime.parse(value.asText()).toNanoOfDay())
                : instant(value.asText());
        return BigDecimal.valueOf(time.getEpochSecond())
                .add(BigDecimal.valueOf(time.getNano(), 9))
                .movePointRight(type.precision())
                .setScale(0, RoundingMode.FLOOR)
                .longValueExact();
    }

    /** From days for a date, and otherwise from milliseconds. */
    public static String text(DataType.Kind kind, long number) {
        return switch (kind) {
            case DATE -> LocalDate.ofEpochDay(number).toString();
            case TIME ->
                LocalTime.ofNanoOfDay(Math.multiplyExact(number, 1_000_000)).format(DateTimeFormatter.ISO_LOCAL_TIME);
            default -> Instant.ofEpochMilli(number).toString();
        };
    }
}
