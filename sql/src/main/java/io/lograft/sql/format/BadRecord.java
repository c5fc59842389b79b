package io.lograft.sql.format;

/** Bytes that cannot be parsed, or do not fit their columns. */
public sealed class BadRecord extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The row of a CSV file that names its columns. It is left out without a warning. */
    static final class Header extends BadRecord {
        private static final long serialVersionUID = 1L;

        Header() {
            super("it is a header row");
        }
    }

    /** A value that a column could hold, had its type not been inferred from other records. The record is valid, so it is not skipped. */
    static final class Unsampled extends BadRecord {
        private static final long serialVersionUID = 1L;

        Unsampled(String message) {
            super(message);
        }
    }

    public BadRecord(String message) {
        super(message, null, false, false);
    }
}
