package io.lograft.broker.request;

/** How a front end slows down a caller that is over its quota. */
public interface Pacer {
    Pacer NONE = delayMs -> {};

    /** Holds the caller's next requests back for this long. Called on the loop of its connection. */
    void pause(long delayMs);
}
