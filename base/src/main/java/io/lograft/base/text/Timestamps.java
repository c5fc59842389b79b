package io.lograft.base.text;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses points in time. Dates begin with the year, since other orders are ambiguous, and are UTC by default. Pure. */
public final class Timestamps {
    private static final Pattern DATE_TIME = Pattern.compile(
            "(\\d{4})[-/.](\\d\\d?)[-/.](\\d\\d?)(?:(?:T|\\h+)(\\d\\d?):(\\d\\d)(?::(\\d\\d)(?:[.,](\\d{1,9}))?)?)?"
                    + "\\h*(Z|UTC|GMT|(?<=:.{2,20})[+-][\\d:]+)?");
    private static final Pattern COMPACT = Pattern.compile(
            "((?:19|20)\\d\\d)(\\d\\d)(\\d\\d)(?:T?(\\d\\d)(\\d\\d)(?:(\\d\\d)(?:\\.(\\d{1,9}))?)?)?(Z)?");

    private Timestamps() {}

    /**
     * Milliseconds since 1970 UTC. A number of 9 or 10 digits is in seconds, as {@code date +%s} prints it.
     *
     * @param nowMs the reference for relative times such as {@code -15m}
     * @throws IllegalArgumentException if the text is not understood, or is before 1970
     */
    public static long parse(String text, long nowMs) {
        String value = Values.strip(text);
        try {
            long ms = value.matches("-\\d.*\\D")
                    ? nowMs - Quantity.MILLIS.parse(value.substring(1))
                    : absolute(value.toUpperCase(Locale.ROOT));
            if (ms < 0) {
                throw new DateTimeException("before 1970");
            }
            return ms;
        } catch (DateTimeException | IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    Values.shown(text)
                            + " is not a valid time; give 2026-11-22, '2026-11-22 18:30' (UTC), 2026-11-22T18:30:00+01:00,"
                            + " seconds or milliseconds since 1970, or -15m",
                    malformed);
        }
    }

    private static long absolute(String value) {
        for (Pattern form : List.of(DATE_TIME, COMPACT)) {
            Matcher date = form.matcher(value);
            if (date.matches()) {
                return millis(date);
            }
        }
        // Eight digits are a date in another order, and 16 or 19 are microseconds or nanoseconds.
        if (!value.matches("\\d{1,7}|\\d{9,15}")) {
            throw new DateTimeException(value);
        }
        return Long.parseLong(value) * (value.matches("\\d{9,10}") ? 1_000 : 1);
    }

    private static long millis(Matcher date) {
        ZoneId zone = date.group(8) == null ? ZoneOffset.UTC : ZoneId.of(date.group(8));
        int fractionMs = date.group(7) == null ? 0 : Integer.parseInt((date.group(7) + "00").substring(0, 3));
        LocalDateTime local = LocalDateTime.of(
                field(date, 1), field(date, 2), field(date, 3), field(date, 4), field(date, 5), field(date, 6));
        return local.atZone(zone).toInstant().toEpochMilli() + fractionMs;
    }

    private static int field(Matcher date, int group) {
        return date.group(group) == null ? 0 : Integer.parseInt(date.group(group));
    }
}
