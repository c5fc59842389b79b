package io.lograft.dataplane.log.producer;

import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.Lock;
import org.apache.logging.log4j.Logger;
import org.apache.logging.log4j.LogManager;
import java.io.IOException;
import java.util.Set;
import java.util.HashSet;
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

    private static final Logger LOG = LogManager.getLogger(ProducerBudget.class);
    private static final long RETRY_MS = 1_000;

    private final long entriesMax;
    private final long expirationMs;
    private final AtomicLong entries = new AtomicLong();
    private final AtomicLong evictions = new AtomicLong();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Map<Replica, ProducerTable> tables = new LinkedHashMap<>();

    private final Lock evictionLock = new ReentrantLock();

    /** When an eviction last failed to write. */
    private volatile long failedMs = Long.MIN_VALUE / 2;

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
    public synchronized void track(Path dataDirectory, TopicIdPartition id, ProducerTable table) {
        release(dataDirectory, id);
        tables.put(new Replica(dataDirectory, id), table);
        table.countIn(entries);
    }

    /** No eviction of the replica's table begins after this. See {@link #awaitEviction}. */
    public synchronized void release(Path dataDirectory, TopicIdPartition id) {
        ProducerTable table = tables.remove(new Replica(dataDirectory, id));
        if (table != null) {
            table.retire();
        }
    }

    /** Blocks until no table that has been released writes to its files any more. */
    public void awaitEviction() {
        evictionLock.lock();
        evictionLock.unlock();
    }

    /** False while a new producer must wait for an eviction. */
    public boolean hasRoom() {
        return entries.get() < entriesMax;
    }

    /** Called when this table may have grown. Evicts on a worker, ahead of the bound. */
    public void enforce(ProducerTable grown, WorkerPool workers, long nowMs) {
        if ((entries.get() > threshold() || grown.isFull())
                && Math.abs(nowMs - failedMs) >= RETRY_MS
                && scheduled.compareAndSet(false, true)) {
            workers.execute(() -> {
                if (!evict()) {
                    failedMs = nowMs;
                }
                scheduled.set(false);
            });
        }
    }

    /** For recovery. Blocks. */
    public void enforceNow() {
        if (entries.get() > entriesMax) {
            evict();
        }
    }

    private long threshold() {
        return entriesMax - Math.max(1, entriesMax / 8);
    }

    private synchronized List<ProducerTable> tables() {
        return List.copyOf(tables.values());
    }

    /** Returns false if a table could not write its entries. It keeps them, and the others evict more. */
    private boolean evict() {
        evictionLock.lock();
        try {
            Set<ProducerTable> failed = new HashSet<>();
            tables().forEach(table -> evictFrom(table, table::evictIfFull, failed));
            while (entries.get() > threshold()) {
                List<ProducerTable> usable =
                        tables().stream().filter(table -> !failed.contains(table)).toList();
                long[] ranks = usable.stream()
                        .map(ProducerTable::ranks)
                        .flatMapToLong(Arrays::stream)
                        .sorted()
                        .toArray();
                if (ranks.length == 0) {
                    break;
                }
                evictLowestQuarter(usable, ranks, failed);
            }
            return failed.isEmpty();
        } finally {
            evictionLock.unlock();
        }
    }

    private interface Eviction {
        int run() throws IOException;
    }

    private void evictFrom(ProducerTable table, Eviction eviction, Set<ProducerTable> failed) {
        try {
            evictions.addAndGet(eviction.run());
        } catch (IOException why) {
            if (failed.isEmpty()) {
                LOG.warn("Evicted producer state could not be written, and stays in memory: {}", why.toString());
            }
            failed.add(table);
        }
    }

    /** Recovery gives many entries the same rank. Every table loses the same share of those. */
    private void evictLowestQuarter(List<ProducerTable> usable, long[] ranks, Set<ProducerTable> failed) {
        long cutoff = ranks[ranks.length / 4];
        long below = Arrays.stream(ranks).filter(rank -> rank < cutoff).count();
        long ties = Arrays.stream(ranks).filter(rank -> rank == cutoff).count();
        long tiesToEvict = ranks.length / 4 + 1 - below;
        long remainder = 0;
        for (ProducerTable table : usable) {
            int count = 0;
            for (long rank : table.ranks()) {
                if (rank < cutoff) {
                    count++;
                } else if (rank == cutoff) {
                    remainder += tiesToEvict;
                }
            }
            int countMax = count + (int) (remainder / ties);
            evictFrom(table, () -> table.evict(countMax), failed);
            remainder %= ties;
        }
    }
}
