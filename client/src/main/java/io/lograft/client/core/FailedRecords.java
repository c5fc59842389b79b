package io.lograft.client.core;

import io.lograft.base.LograftException;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Counts a producer's failed records, so that an application that ignores their results still learns of them. Thread-safe. */
@NullMarked
public final class FailedRecords {
    private static final Logger LOG = LogManager.getLogger(FailedRecords.class);

    private long count;
    private @Nullable LograftException first;

    public synchronized void add(int records, LograftException why) {
        count += records;
        first = first == null ? why : first;
    }

    /** Logs the failures since the last report, if there were any. */
    public synchronized void report() {
        if (first != null) {
            LOG.warn(
                    "The producer is closed, and {} of its records were not acknowledged. The first failed with {}: {}",
                    count,
                    first.code(),
                    first.getMessage());
        }
        count = 0;
        first = null;
    }
}
