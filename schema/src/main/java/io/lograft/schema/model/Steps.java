package io.lograft.schema.model;

/** Bounds the work on one record. A small schema and a small record can otherwise take exponential time. */
public final class Steps {
    private static final int FREE = 2_000;
    private static final int PER_BYTE = 64;

    private long left;

    public Steps(int recordBytes) {
        left = FREE + (long) PER_BYTE * recordBytes;
    }

    public void take() {
        if (--left < 0) {
            throw new RecordMismatch("checking the record takes too many steps for its size; simplify the schema");
        }
    }

    /** The depth of a child. */
    public static int deeper(int depth) {
        if (depth >= Limits.NESTING_MAX) {
            throw new RecordMismatch("it is nested more than " + Limits.NESTING_MAX + " levels deep");
        }
        return depth + 1;
    }
}
