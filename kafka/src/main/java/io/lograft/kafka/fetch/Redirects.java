package io.lograft.kafka.fetch;

import io.lograft.base.TopicIdPartition;
import io.lograft.broker.memory.InFlightBudget;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides when a leader sends one connection's consumer to the follower in its rack (KIP-392). A consumer that comes straight back could not
 * read there, and would go back and forth for ever; the leader serves it for a while, twice as long each time. Owned by the connection's loop.
 */
final class Redirects {
    /** Above the clients' default timeouts for a connection and a request, and below the time for which they stay at a follower. */
    private static final long RETURN_MS_MAX = 120_000;

    private static final long STAY_MS_MIN = 1_000;
    private static final long STAY_MS_MAX = 300_000;
    private static final int ENTRY_BYTES = 128;

    private static final class Entry {
        /** Where the consumer was when it was sent away; -1 once it is back. */
        long offset = -1;

        long sinceMs;
        long stayMs;
    }

    private final InFlightBudget memory;
    private final Map<TopicIdPartition, Entry> entries = new HashMap<>();
    private long sweptMs;

    Redirects(InFlightBudget memory) {
        this.memory = memory;
    }

    /** Whether a consumer that asks the leader for this offset may be sent away. */
    boolean allows(TopicIdPartition id, long offset, long nowMs) {
        Entry entry = entries.get(id);
        if (entry == null) {
            forgetOld(nowMs);
            return memory.tryTake(ENTRY_BYTES) && entries.put(id, new Entry()) == null;
        }
        if (entry.offset >= 0) {
            boolean failed = offset == entry.offset && nowMs - entry.sinceMs < RETURN_MS_MAX;
            entry.stayMs = failed ? Math.min(STAY_MS_MAX, Math.max(STAY_MS_MIN, 2 * entry.stayMs)) : 0;
            entry.sinceMs = nowMs;
            entry.offset = -1;
        }
        return entry.stayMs == 0 || nowMs - entry.sinceMs >= entry.stayMs;
    }

    /** A consumer of topics that come and go would accumulate entries. */
    private void forgetOld(long nowMs) {
        if (nowMs - sweptMs > STAY_MS_MAX) {
            sweptMs = nowMs;
            int before = entries.size();
            entries.values().removeIf(entry -> nowMs - entry.sinceMs > STAY_MS_MAX);
            memory.release((long) ENTRY_BYTES * (before - entries.size()));
        }
    }

    /** Only after {@link #allows}. */
    void onRedirected(TopicIdPartition id, long offset, long nowMs) {
        Entry entry = entries.get(id);
        if (entry != null) {
            entry.offset = offset;
            entry.sinceMs = nowMs;
        }
    }

    void close() {
        memory.release((long) ENTRY_BYTES * entries.size());
        entries.clear();
    }
}
