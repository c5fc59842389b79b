package io.lograft.schema.model;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import org.jspecify.annotations.Nullable;

/** The bounds on schemas and records, which clients control. */
public final class Limits {
    public static final int SCHEMA_BYTES_MAX = 1 << 20;

    /** Of a schema's text and of a record. */
    public static final int NESTING_MAX = 100;

    private static final int DETAIL_CHARS_MAX = 400;

    private Limits() {}

    public static LograftException invalid(String problem) {
        return new LograftException(ErrorCode.INVALID_SCHEMA, problem);
    }

    /** A library's message as one short line. It may quote the input. */
    public static String detail(@Nullable String message) {
        String line = String.valueOf(message).strip().replaceAll("[\\s\\p{Cntrl}]+", " ");
        return line.length() > DETAIL_CHARS_MAX ? line.substring(0, DETAIL_CHARS_MAX) + "..." : line;
    }
}
