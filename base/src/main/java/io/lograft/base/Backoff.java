package io.lograft.base;

/** How long to wait before the next attempt: doubling from {@code firstMs} to {@code maxMs}. Pure. */
public record Backoff(long firstMs, long maxMs) {
    private static final int DOUBLINGS_MAX = 31;

    /** The wait after this many failures in a row (1 or more), in ms. */
    public long delayMs(int failures) {
        return Math.min(maxMs, firstMs << Math.min(failures - 1, DOUBLINGS_MAX));
    }

    /** The same, up to a quarter more or less, so that many clients do not retry at the same moment. */
    public long delayMs(int failures, Rng rng) {
        long doubled = delayMs(failures);
        long quarter = doubled / 4;
        return quarter == 0 ? doubled : doubled - quarter + rng.nextInt((int) (2 * quarter) + 1);
    }
}
