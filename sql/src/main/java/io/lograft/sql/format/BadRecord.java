package io.lograft.sql.format;

/** Bytes that cannot be parsed, or do not fit their columns. */
public final class BadRecord extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public BadRecord(String message) {
        super(message, null, false, false);
    }
}
