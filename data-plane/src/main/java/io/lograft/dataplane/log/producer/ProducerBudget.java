package io.lograft.dataplane.log.producer;

import io.lograft.base.TopicIdPartition;
import io.lograft.base.WorkerPool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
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
    private final AtomicLong refusals = new AtomicLong();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Map<Replica, Tracked> tables = new LinkedHashMap<>();

    private final Object evictionLock = new Object();

    private volatile boolean failing;
    private volatile long attemptMs;

    /** Returns the number of evicted entries. */
    public interface Eviction {
        int run() throws IOException;
    }

    /** Runs an eviction where a stall of its disk is noticed. */
    public interface Watch {
        int run(Eviction eviction) throws IOException;
    }

    private record Tracked(ProducerTable table, Watch watch) {}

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
    public synchronized void track(Path dataDirectory, TopicIdPartition id, ProducerTable table, Watch watch) {
        release(dataDirectory, id);
        tables.put(new Replica(dataDirectory, id), new Tracked(table, watch));
        table.countIn(entries);
    }

    public synchronized void release(Path dataDirectory, TopicIdPartition id) {
        retire(dataDirectory, id);
        tables.remove(new Replica(dataDirectory, id));
    }

    /** Stops charging the replica's table and evicting from it. See {@link #awaitEviction}. */
    public void retire(Path dataDirectory, TopicIdPartition id) {
        tableOf(dataDirectory, id).ifPresent(ProducerTable::retire);
    }

    /** Blocks until the replica's retired table no longer writes to its files. */
    public void awaitEviction(Path dataDirectory, TopicIdPartition id) {
        tableOf(dataDirectory, id).ifPresent(ProducerTable::awaitEviction);
    }

    private synchronized Optional<ProducerTable> tableOf(Path dataDirectory, TopicIdPartition id) {
        return Optional.ofNullable(tables.get(new Replica(dataDirectory, id))).map(Tracked::table);
    }

    /**
     * False while a producer that is new to this table must wait for an eviction. A follower that waits delays all producers of its
     * partition, so it may exceed the bound by a quarter.
     */
    public boolean hasSpace(ProducerTable table, boolean follower) {
        return entries.get() < bound(follower) && !(failing && table.isOverfull());
    }

    private long bound(boolean follower) {
        return entriesMax + (follower ? entriesMax / 4 : 0);
    }

    public void onRefused() {
        refusals.incrementAndGet();
    }

    /** Batches of new producers that were refused for lack of room, since the start. */
    public long refusals() {
        return refusals.get();
    }

    /** Called when this table may have grown. Evicts on a worker, ahead of the bound. */
    public void enforce(ProducerTable grown, WorkerPool workers, long nowMs) {
        if ((entries.get() > threshold() || grown.isFull())
                && (!failing || Math.abs(nowMs - attemptMs) >= RETRY_MS)
                && scheduled.compareAndSet(false, true)) {
            attemptMs = nowMs;
            workers.execute(() -> {
                evict();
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

    private synchronized List<Tracked> tables() {
        return List.copyOf(tables.values());
    }

    /** A table that cannot write keeps its entries. The others evict more, but below half of the threshold only to make room. */
    private void evict() {
        synchronized (evictionLock) {
            Set<Tracked> failed = new HashSet<>();
            tables().forEach(tracked -> evictFrom(tracked, tracked.table()::evictIfFull, failed));
            while (entries.get() > threshold()) {
                List<Tracked> usable = tables().stream()
                        .filter(tracked -> !failed.contains(tracked))
                        .toList();
                long[] ranks = usable.stream()
                        .flatMapToLong(tracked -> Arrays.stream(tracked.table().ranks()))
                        .sorted()
                        .toArray();
                long used = entries.get();
                long bound = bound(used >= bound(true));
                boolean freesSpace = used >= bound && used - ranks.length < bound;
                if (ranks.length == 0 || (ranks.length <= threshold() / 2 && !freesSpace)) {
                    break;
                }
                evictLowestQuarter(usable, ranks, failed);
            }
            failing = !failed.isEmpty();
        }
    }

    private void evictFrom(Tracked tracked, Eviction eviction, Set<Tracked> failed) {
        try {
            evictions.addAndGet(tracked.watch().run(eviction));
        } catch (IOException why) {
            if (failed.isEmpty()) {
                LOG.warn("Evicted producer state could not be written, and stays in memory: {}", why.toString());
            }
            failed.add(tracked);
        }
    }

    /** Recovery gives many entries the same rank. Every table loses the same share of those. */
    private void evictLowestQuarter(List<Tracked> usable, long[] ranks, Set<Tracked> failed) {
        long cutoff = ranks[ranks.length / 4];
        long below = Arrays.stream(ranks).filter(rank -> rank < cutoff).count();
        long ties = Arrays.stream(ranks).filter(rank -> rank == cutoff).count();
        long tiesToEvict = ranks.length / 4 + 1 - below;
        long remainder = 0;
        for (Tracked tracked : usable) {
            ProducerTable table = tracked.table();
            int count = 0;
            for (long rank : table.ranks()) {
                if (rank < cutoff) {
                    count++;
                } else if (rank == cutoff) {
                    remainder += tiesToEvict;
                }
            }
            int countMax = count + (int) (remainder / ties);
            evictFrom(tracked, () -> table.evict(countMax), failed);
            remainder %= ties;
        }
    }
}
