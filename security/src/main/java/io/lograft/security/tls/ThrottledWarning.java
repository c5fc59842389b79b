package io.lograft.security.tls;

import io.lograft.base.Clock;
import org.apache.logging.log4j.Logger;

/** A warning that strangers can cause. Logged at most once in ten seconds, and otherwise at debug level. Thread-safe. */
public final class ThrottledWarning {
    private static final long INTERVAL_MS = 10_000;

    private final Logger log;
    private final Clock clock;
    private volatile long nextMs = Long.MIN_VALUE;

    public ThrottledWarning(Logger log, Clock clock) {
        this.log = log;
        this.clock = clock;
    }

    public void warn(String text) {
        if (clock.monotonicMs() >= nextMs) {
            nextMs = clock.monotonicMs() + INTERVAL_MS;
            log.warn("{}.", text);
        } else {
            log.debug("{}.", text);
        }
    }
}
