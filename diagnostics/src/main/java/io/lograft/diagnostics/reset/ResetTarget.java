package io.lograft.diagnostics.reset;

/**
 * Where a reset puts a group in each partition.
 *
 * @param number the offset, the time in ms since 1970 UTC, or the shift; otherwise 0
 */
public record ResetTarget(Kind kind, long number) {
    public static final ResetTarget EARLIEST = new ResetTarget(Kind.EARLIEST, 0);
    public static final ResetTarget LATEST = new ResetTarget(Kind.LATEST, 0);

    enum Kind {
        EARLIEST,
        LATEST,
        OFFSET,
        TIME,
        SHIFT
    }

    public static ResetTarget offset(long offset) {
        return new ResetTarget(Kind.OFFSET, offset);
    }

    /** The first record at or after this time, or the end of the log if there is none. */
    public static ResetTarget time(long timestampMs) {
        return new ResetTarget(Kind.TIME, timestampMs);
    }

    /** Forward from the committed offset, or back if negative. Every partition must have one. */
    public static ResetTarget shift(long offsets) {
        return new ResetTarget(Kind.SHIFT, offsets);
    }
}
