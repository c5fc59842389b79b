package io.lograft.schema.avro;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.OptionalLong;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Avro's dates and times as ISO 8601 text. */
final class AvroTimes {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private AvroTimes() {}

    /** Null if the type is no date or time, or the number is out of its range. */
    static @Nullable String format(Schema schema, long value) {
        String name = logicalName(schema);
        long perSecond = unitsPerSecond(name);
        try {
            if (name.equals("date")) {
                return LocalDate.ofEpochDay(value).toString();
            }
            Instant instant = Instant.ofEpochSecond(
                    Math.floorDiv(value, perSecond), Math.floorMod(value, perSecond) * (NANOS_PER_SECOND / perSecond));
            if (name.startsWith("time-")) {
                return LocalTime.ofSecondOfDay(instant.getEpochSecond())
                        .withNano(instant.getNano())
                        .format(DateTimeFormatter.ISO_LOCAL_TIME);
            }
            if (name.startsWith("local-timestamp-")) {
                return LocalDateTime.ofInstant(instant, ZoneOffset.UTC).format(DateTimeFormatter.ISO_LOCAL_DATE_TIME);
            }
            return name.startsWith("timestamp-") ? instant.toString() : null;
        } catch (DateTimeException outOfRange) {
            return null;
        }
    }

    /** Empty if the type is no date or time, or cannot hold the text exactly. */
    static OptionalLong parse(Schema schema, String text) {
        String name = logicalName(schema);
        try {
            if (name.equals("date")) {
                return OptionalLong.of(LocalDate.parse(text).toEpochDay());
            }
            Instant instant;
            if (name.startsWith("time-")) {
                instant = Instant.EPOCH.plusNanos(LocalTime.parse(text).toNanoOfDay());
            } else if (name.startsWith("local-timestamp-")) {
                instant = LocalDateTime.parse(text).toInstant(ZoneOffset.UTC);
            } else if (name.startsWith("timestamp-")) {
                instant = OffsetDateTime.parse(text).toInstant();
            } else {
                return OptionalLong.empty();
            }
            return OptionalLong.of(BigDecimal.valueOf(instant.getEpochSecond())
                    .add(BigDecimal.valueOf(instant.getNano(), 9))
                    .multiply(BigDecimal.valueOf(unitsPerSecond(name)))
                    .longValueExact());
        } catch (DateTimeException | ArithmeticException unfit) {
            return OptionalLong.empty();
        }
    }

    private static String logicalName(Schema schema) {
        return schema.getLogicalType() == null ? "" : schema.getLogicalType().getName();
    }

    private static long unitsPerSecond(String name) {
        if (name.endsWith("-nanos")) {
            return NANOS_PER_SECOND;
        }
        return name.endsWith("-micros") ? 1_000_000 : 1_000;
    }
}
