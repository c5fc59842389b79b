package io.lograft.schema.model;

import java.util.function.BooleanSupplier;

/**
 * Bounds the work on one record, or on one comparison. A small schema and a small record can otherwise take exponential time.
 * Used by one thread.
 */
public final class Steps {
    /** The checkpoint of work that nothing stops. */
    public static final Runnable UNINTERRUPTED = () -> {};

    private static final int FREE = 2_000;
    private static final int PER_BYTE = 64;
    private static final int COMPARISON = 5_000_000;

    /** A step, such as a keyword, takes as long as this many small ones, such as a character. */
    private static final int SMALL_PER_STEP = 16;

    private static final int SMALL_PER_CHECKPOINT = 64 * SMALL_PER_STEP;

    /** The small steps that all allowances of one record may add. */
    private static final long ALLOWANCES = 200_000_000;

    private final String tooMany;
    private final Runnable checkpoint;
    private long left;
    private long allowances;
    private long nextCheckpoint;

    private Steps(long steps, long allowances, String tooMany, Runnable checkpoint) {
        this.allowances = allowances;
        this.tooMany = tooMany;
        this.checkpoint = checkpoint;
        this.left = steps * SMALL_PER_STEP;
        this.nextCheckpoint = left - SMALL_PER_CHECKPOINT;
    }

    /** The checkpoint runs every 64 steps, and may throw to stop the work. */
    public static Steps forRecord(int recordBytes, Runnable checkpoint) {
        return new Steps(
                FREE + (long) PER_BYTE * recordBytes,
                ALLOWANCES,
                "checking the record takes too many steps for its size; simplify the schema",
                checkpoint);
    }

    public static Steps forComparison(Runnable checkpoint) {
        return new Steps(
                COMPARISON,
                0,
                "the schemas have too many combinations to compare; simplify them, or use the level NONE",
                checkpoint);
    }

    public void take() {
        takeSmall(SMALL_PER_STEP);
    }

    public void take(int count) {
        takeSmall((long) count * SMALL_PER_STEP);
    }

    public void takeSmall(long count) {
        left -= count;
        if (left < 0) {
            throw exhausted();
        }
        if (left < nextCheckpoint) {
            nextCheckpoint = left - SMALL_PER_CHECKPOINT;
            checkpoint.run();
        }
    }

    /** Runs work that first takes from an allowance of small steps, which no other work can use. */
    public boolean withAllowance(long small, BooleanSupplier work) {
        long before = left;
        grant(Math.min(small, allowances));
        boolean result = work.getAsBoolean();
        grant(Math.min(0, before - left));
        return result;
    }

    private void grant(long small) {
        allowances -= small;
        left += small;
        nextCheckpoint += small;
    }

    public RecordMismatch exhausted() {
        return new RecordMismatch(tooMany);
    }

    /** The depth of a child. */
    public static int deeper(int depth) {
        if (depth >= Limits.NESTING_MAX) {
            throw new RecordMismatch("it is nested more than " + Limits.NESTING_MAX + " levels deep");
        }
        return depth + 1;
    }
}
