package io.lograft.features.tiering.partition;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Counts a node's requests to object stores, and logs their failures at most once a minute. Thread-safe. */
public final class RemoteRequests {
    private static final Logger LOG = LogManager.getLogger(RemoteRequests.class);
    private static final long QUIET_MS = 60_000;

    /** As stores bill them. */
    public enum Kind {
        GET,
        PUT,
        LIST,
        DELETE
    }

    private final Map<Kind, Long> counts = new ConcurrentHashMap<>();
    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong quietUntilMs = new AtomicLong(Long.MIN_VALUE);

    public long count(Kind kind) {
        return counts.getOrDefault(kind, 0L);
    }

    public long failures() {
        return failures.get();
    }

    void onRequest(Kind kind) {
        counts.merge(kind, 1L, Long::sum);
    }

    void onFailure(String message, long nowMs) {
        failures.incrementAndGet();
        if (quietUntilMs.getAndUpdate(until -> nowMs >= until ? nowMs + QUIET_MS : until) <= nowMs) {
            LOG.warn("{}. Uploads and reads of evicted records are retried.", message);
        }
    }
}
