package io.lograft.broker.request;

/** How a front end slows down a caller that is over its quota. */
public interface Throttler {
    Throttler NONE = delayMs -> {};

    /** No pause is longer, so that a lifted quota takes effect. A caller may still be over its quota after such a pause. */
    long DELAY_MAX_MS = 30_000;

    /** Holds the caller's next requests back for this long. Called on the loop of its connection. */
    void pause(long delayMs);
}
