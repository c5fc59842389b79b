package io.lograft.server.store;

import io.lograft.base.Clock;
import io.lograft.base.Disk;
import io.lograft.base.FatalHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Rng;
import io.lograft.base.real.LoopThread;
import io.lograft.base.real.ThreadWorkerPool;
import io.lograft.dataplane.log.BootId;
import io.lograft.dataplane.log.CleanerOptions;
import io.lograft.dataplane.log.DiskThreads;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.UpkeepFigures;
import io.lograft.dataplane.log.producer.ProducerBudget;
import io.lograft.dataplane.log.read.TailCache;
import io.lograft.dataplane.log.segment.DirectWrites;
import io.lograft.dataplane.log.store.DiskLogs;
import io.lograft.dataplane.log.store.DiskLogsOptions;
import io.lograft.server.dir.DataDirectories;
import io.lograft.server.dir.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** All disks of a node, recovered, and their threads. Opened and closed by one thread. */
public final class NodeStore {
    private static final int FLUSHERS = 8;

    private static final long CLOSE_MS = 2_000;

    /** Enough for the checkpoint of some thousand partitions; the store makes it larger where that is. */
    private static final long RESERVE_FILE_BYTES = 1 << 20;

    private final FatalHandler fatal;
    private final Clock clock;
    private final ThreadWorkerPool readers;
    private final ThreadWorkerPool repairer;
    private final LoopThread background;
    private final TailCache tailCache;
    private final ProducerBudget producers;
    private final DataDirectories directories;
    private final AtomicInteger working;
    private final List<DiskLogs> disks = new ArrayList<>();
    private final List<LoopThread> loops = new ArrayList<>();
    private final Map<DiskLogs, LoopThread> ioLoops = new HashMap<>();
    private final List<ThreadWorkerPool> flushers = new ArrayList<>();

    private NodeStore(DataDirectories directories, StoreOptions options, Clock clock, FatalHandler fatal) {
        this.directories = directories;
        this.working = new AtomicInteger(directories.all().size());
        this.clock = clock;
        this.fatal = fatal;
        this.readers = new ThreadWorkerPool("cold-read", options.coldReaders(), Thread.MIN_PRIORITY, fatal);
        this.repairer = new ThreadWorkerPool("repair", 1, fatal);
        this.background = new LoopThread("background", clock, fatal);
        loops.add(background);
        this.tailCache = new TailCache(options.tailCacheBytes());
        this.producers = new ProducerBudget(options.producerStateBytesMax(), options.producerIdExpirationMs());
    }

    /**
     * Recovers all directories that can be used, and gives those up whose logs cannot be opened; blocks until that is done.
     *
     * @throws IOException as does {@link LograftException}: the last one cannot be used
     */
    public static NodeStore open(
            DataDirectories directories, StoreOptions options, Disk disk, Clock clock, Rng rng, FatalHandler fatal)
            throws IOException {
        NodeStore store = new NodeStore(directories, options, clock, fatal);
        String bootId = BootId.read(disk);
        // Queued batches are also the newest ones of the tail cache, so they rarely take memory of their own.
        DirectWrites directWrites = options.directWrites()
                ? new DirectWrites(DirectWrites.DEFAULT_APPEND_BYTES_MIN, options.tailCacheBytes())
                : DirectWrites.off();
        for (DataDirectory directory : directories.all()) {
            DiskLogsOptions ofDisk = new DiskLogsOptions(
                    directory.path(),
                    directory.id(),
                    bootId,
                    options.diskReserveBytes(),
                    RESERVE_FILE_BYTES,
                    options.cleaner(),
                    store.producers,
                    DiskLogsOptions.DEFAULT_UPKEEP_INTERVAL_MS,
                    directWrites);
            try {
                store.add(ofDisk, disk, rng);
            } catch (IOException | LograftException refused) {
                directories.giveUp(
                        directory, "the logs in " + directory.path() + " cannot be opened (" + refused + ")");
                if (store.working.decrementAndGet() == 0) {
                    store.stopThreads();
                    throw refused;
                }
            }
        }
        FileHandles.report(
                store.disks.stream().mapToLong(logs -> logs.found().size()).sum());
        if (options.diskStallTimeoutMs() > 0) {
            store.watchForStalls(options.diskStallTimeoutMs());
        }
        return store;
    }

    private void watchForStalls(long timeoutMs) {
        LoopThread loop = new LoopThread("disk-watchdog", clock, fatal);
        loops.add(loop);
        disks.forEach(new DiskWatchdog(loop, timeoutMs, fatal)::watch);
    }

    private void add(DiskLogsOptions options, Disk disk, Rng rng) throws IOException {
        int number = disks.size();
        LoopThread io = new LoopThread("disk-" + number, clock, fatal);
        loops.add(io);
        LoopThread journal = new LoopThread("journal-" + number, clock, fatal);
        loops.add(journal);
        ThreadWorkerPool flusher = new ThreadWorkerPool("flush-" + number, FLUSHERS, fatal);
        flushers.add(flusher);
        disks.add(DiskLogs.open(
                options,
                disk,
                new DiskThreads(io, flusher, readers, repairer, background, journal),
                tailCache,
                rng,
                this::onDiskFailed));
        ioLoops.put(disks.get(number), io);
    }

    /** Records the broker's incarnation on every disk; blocks until that is durable. A disk that refuses fails, unless it is the last. */
    public void begin(byte[] incarnation) throws IOException {
        for (DiskLogs logs : disks) {
            CompletableFuture<IOException> failure = new CompletableFuture<>();
            ioLoops.get(logs).execute(() -> {
                try {
                    logs.begin(incarnation, disks.size());
                    failure.complete(null);
                } catch (IOException failed) {
                    failure.complete(failed);
                }
            });
            if (failure.join() != null && working.get() == 1) {
                throw failure.join();
            } else if (failure.join() != null) {
                logs.fail("recording the start", failure.join());
            }
        }
    }

    private void onDiskFailed(Path directory, String reason) {
        if (working.decrementAndGet() == 0) {
            fatal.fatal(
                    "the last working data directory, " + directory + ", failed: " + reason
                            + "; replace the disk and restart; the node then replicates its partitions"
                            + " from other nodes",
                    null);
        }
    }

    /** The logs of all disks. */
    public LogStore logs() {
        return disks.size() == 1 ? disks.get(0) : new DiskSet(disks);
    }

    /** Each disk whose logs could be opened. */
    public List<DiskLogs> disks() {
        return List.copyOf(disks);
    }

    /** Bytes that the tail cache holds. */
    public long tailCacheBytes() {
        return tailCache.usedBytes();
    }

    /** Bytes that the state of idempotent producers takes. */
    public long producerStateBytes() {
        return producers.usedBytes();
    }

    /** Batches of new producers that had to wait for an eviction, since the start. */
    public long producerRefusals() {
        return producers.refusals();
    }

    /** Producer entries evicted to stay within the bound, since the start. */
    public long producerEvictions() {
        return producers.evictions();
    }

    /** Data directories that were given up, at start or later. */
    public long failedDisks() {
        return directories.unusable().size() + disks.size() - working.get();
    }

    /** Data directories that take no records for want of space. */
    public long fullDisks() {
        return disks.stream().filter(DiskLogs::isFull).count();
    }

    /** From now on looking after old segments may take this. */
    public void adjust(CleanerOptions cleaner) {
        disks.forEach(logs -> logs.adjust(cleaner));
    }

    /** What looking after old segments has done on all disks. */
    public UpkeepFigures upkeep() {
        return disks.stream().map(DiskLogs::upkeep).reduce(new UpkeepFigures(0, 0, 0), UpkeepFigures::plus);
    }

    /** Marks the stop as clean where all logs are closed, and ends the threads; waits for that, but not for ever. */
    public void close() {
        disks.forEach(NodeStore::awaitLogsClosed);
        CountDownLatch left = new CountDownLatch(disks.size());
        disks.forEach(logs -> logs.close(left::countDown));
        try {
            // Syncing the segments of thousands of partitions takes long. Waits as long as that goes on.
            long syncs;
            do {
                syncs = syncs();
            } while (!left.await(CLOSE_MS, TimeUnit.MILLISECONDS) && syncs() > syncs);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        stopThreads();
    }

    private long syncs() {
        return disks.stream()
                .flatMapToLong(disk -> Arrays.stream(disk.syncs().counts()))
                .sum();
    }

    /** Closing thousands of logs takes long. Waits as long as their number keeps falling. */
    private static void awaitLogsClosed(DiskLogs disk) {
        int before = Integer.MAX_VALUE;
        for (int open = disk.openLogs(); open > 0 && open < before; open = disk.openLogs()) {
            before = open;
            disk.allLogsClosed()
                    .completeOnTimeout(null, CLOSE_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    private void stopThreads() {
        flushers.forEach(pool -> pool.closeWithin(CLOSE_MS));
        readers.closeWithin(CLOSE_MS);
        repairer.closeWithin(CLOSE_MS);
        loops.forEach(loop -> loop.closeWithin(CLOSE_MS));
    }
}
