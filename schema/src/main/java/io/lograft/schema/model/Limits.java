package io.lograft.schema.model;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import org.jspecify.annotations.Nullable;

/** The bounds on schemas and records, which clients control. */
public final class Limits {
    public static final int SCHEMA_BYTES_MAX = 1 << 20;

    /** Of a schema's text and of a record. */
    public static final int NESTING_MAX = 100;

    /** Of a new schema with its references, once it is parsed. */
    public static final long HEAP_BYTES_MAX = 64 << 20;

    private static final long NAME_CHARS_MAX = 32 << 20;
    private static final int DETAIL_CHARS_MAX = 400;

    private Limits() {}

    public static LograftException invalid(String problem) {
        return new LograftException(ErrorCode.INVALID_SCHEMA, problem);
    }

    /** Parsers repeat a namespace in the full name of each of its members, so a short text could fill the heap. */
    public static void checkNames(long chars) {
        if (chars > NAME_CHARS_MAX) {
            throw invalid("the schema's full names have " + chars + " characters in all, and at most " + NAME_CHARS_MAX
                    + " are allowed; shorten its namespaces");
        }
    }

    /** A library's message as one short line. It may quote the input. */
    public static String detail(@Nullable String message) {
        String line = String.valueOf(message).strip().replaceAll("[\\s\\p{Cntrl}]+", " ");
        return line.length() > DETAIL_CHARS_MAX ? line.substring(0, DETAIL_CHARS_MAX) + "..." : line;
    }
}
