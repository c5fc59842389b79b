package io.lograft.dataplane.log.producer;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Collects the last batches of one evicted producer. They may be in several records, because a follower starts a new entry when an evicted
 * producer writes again. For one thread at a time.
 */
@NullMarked
public final class EvictedLookup {
    private final ProducerTable table;
    private final long producerId;
    private final @Nullable EvictedScan scan;
    private final long expiredBeforeMs;
    private @Nullable ProducerEntry found;

    /** Starts from a copy of what the table has, which may be evicted meanwhile. */
    EvictedLookup(
            ProducerTable table,
            long producerId,
            @Nullable ProducerEntry known,
            @Nullable EvictedScan scan,
            long expiredBeforeMs) {
        this.table = table;
        this.producerId = producerId;
        this.found = known;
        this.scan = scan;
        this.expiredBeforeMs = expiredBeforeMs;
    }

    /** Reads a bounded part of the files, and returns whether another step is needed. Blocks. */
    public boolean step() throws IOException {
        return scan != null && scan.step(this::take);
    }

    private boolean take(ProducerEntry older) {
        if (older.lastSeenMs < expiredBeforeMs || (found != null && found.epoch != older.epoch)) {
            return false;
        }
        if (found == null) {
            found = older;
        } else {
            found.addEarlier(older);
        }
        return found.mayLackEarlier();
    }

    /** Puts what was found into the table. On the log's loop, which must not have appended for this producer since the start. */
    public void restore(long nowMs) {
        table.restore(producerId, found, nowMs);
    }
}
