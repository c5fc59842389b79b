package io.lograft.dataplane.log.producer;

import io.lograft.base.TopicIdPartition;
import io.lograft.base.WorkerPool;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * Bounds the memory for idempotent producer state across all logs of a node, open or not. Near the bound it evicts the
 * quarter of all entries with the lowest {@link ProducerEntry#rank}. Thread-safe; locks are taken in the order eviction, budget, table.
 */
@NullMarked
public final class ProducerBudget {
    public static final long DEFAULT_BYTES_MAX = 32 << 20;

    /** Kafka's default for {@code producer.id.expiration.ms}. */
    public static final long DEFAULT_EXPIRATION_MS = 86_400_000;

    /** What one producer costs in one partition: its entry, its hash slots, and its part of a snapshot being written. */
    public static final int ENTRY_BYTES = 320;

    private final long entriesMax;
    private final long expirationMs;
    private final AtomicLong entries = new AtomicLong();
    private final AtomicLong evictions = new AtomicLong();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Map<Replica, ProducerTable> tables = new LinkedHashMap<>();

    private final Object evictionLock = new Object();

    private record Replica(Path dataDirectory, TopicIdPartition id) {}

    /** A budget of {@code bytesMax}, in which the state of a producer expires {@code expirationMs} after its last write. */
    public ProducerBudget(long bytesMax, long expirationMs) {
        this.entriesMax = Math.max(1, bytesMax / ENTRY_BYTES);
        this.expirationMs = expirationMs;
    }

    public long usedBytes() {
        return entries.get() * ENTRY_BYTES;
    }

    /** Entries evicted since the start. Expired entries do not count. */
    public long evictions() {
        return evictions.get();
    }

    public long expirationMs() {
        return expirationMs;
    }

    /** Charges a replica's table in place of its previous one. */
    public void track(Path dataDirectory, TopicIdPartition id, ProducerTable table) {
        synchronized (this) {
            release(dataDirectory, id);
            tables.put(new Replica(dataDirectory, id), table);
            table.countIn(entries);
        }
        if (entries.get() > entriesMax) {
            evictAbove(entriesMax);
        }
    }

    public synchronized void release(Path dataDirectory, TopicIdPartition id) {
        ProducerTable table = tables.remove(new Replica(dataDirectory, id));
        if (table != null) {
            table.countIn(new AtomicLong());
        }
    }

    /** Called after appends. Evicts on a worker ahead of the bound, and on the calling thread if the worker is too slow. */
    public void enforce(WorkerPool workers) {
        long used = entries.get();
        long threshold = entriesMax - entriesMax / 8;
        if (used > entriesMax) {
            evictAbove(entriesMax);
        } else if (used > threshold && scheduled.compareAndSet(false, true)) {
            workers.execute(() -> {
                evictAbove(threshold);
                scheduled.set(false);
            });
        }
    }

    private synchronized List<ProducerTable> tables() {
        return List.copyOf(tables.values());
    }

    private void evictAbove(long limit) {
        synchronized (evictionLock) {
            while (entries.get() > limit) {
                long[] ranks = tables().stream()
                        .map(ProducerTable::ranks)
                        .flatMapToLong(Arrays::stream)
                        .sorted()
                        .toArray();
                if (ranks.length > 0) {
                    evictLowestQuarter(ranks);
                }
            }
        }
    }

    /** Recovery gives many entries the same rank. Every table loses the same share of those. */
    private void evictLowestQuarter(long[] ranks) {
        long cutoff = ranks[ranks.length / 4];
        long below = Arrays.stream(ranks).filter(rank -> rank < cutoff).count();
        long ties = Arrays.stream(ranks).filter(rank -> rank == cutoff).count();
        long tiesToEvict = ranks.length / 4 + 1 - below;
        long remainder = 0;
        for (ProducerTable table : tables()) {
            int count = 0;
            for (long rank : table.ranks()) {
                if (rank < cutoff) {
                    count++;
                } else if (rank == cutoff) {
                    remainder += tiesToEvict;
                }
            }
            evictions.addAndGet(table.evict(count + (int) (remainder / ties)));
            remainder %= ties;
        }
    }
}
