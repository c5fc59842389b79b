package io.lograft.dataplane.log.store;

import io.lograft.base.Clock;
import io.lograft.base.Disk;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Latencies;
import io.lograft.base.LograftException;
import io.lograft.base.Rng;
import io.lograft.base.SteadyClock;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.log.CleanerOptions;
import io.lograft.dataplane.log.DiskFailureHandler;
import io.lograft.dataplane.log.DiskSpace;
import io.lograft.dataplane.log.DiskThreads;
import io.lograft.dataplane.log.EpochEnd;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.LogHealth;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.UpkeepFigures;
import io.lograft.dataplane.log.checkpoint.CheckpointLog;
import io.lograft.dataplane.log.checkpoint.Incarnations;
import io.lograft.dataplane.log.checkpoint.StoreState;
import io.lograft.dataplane.log.compaction.DiskCleaner;
import io.lograft.dataplane.log.disk.CorruptFileException;
import io.lograft.dataplane.log.disk.DiskJobs;
import io.lograft.dataplane.log.disk.PartitionDirectory;
import io.lograft.dataplane.log.disk.SpaceGuard;
import io.lograft.dataplane.log.disk.SpaceReserve;
import io.lograft.dataplane.log.producer.EvictedFiles;
import io.lograft.dataplane.log.read.ReadThrottle;
import io.lograft.dataplane.log.read.Tail;
import io.lograft.dataplane.log.read.TailCache;
import io.lograft.dataplane.log.recovery.RecoveredLog;
import io.lograft.dataplane.log.scrub.DiskScrubber;
import io.lograft.dataplane.log.segment.DirectWrites;
import io.lograft.dataplane.log.segment.LogFiles;
import io.lograft.proto.internal.v1.DirectoryHistory;
import io.lograft.proto.metadata.v1.LossCause;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The partition logs of one disk: one data directory, one I/O loop, one set of flushers. A node with several disks has
 * several of these. Thread-safe; each log belongs to the loop that it was opened on.
 */
public final class DiskLogs implements LogStore {
    private static final Logger LOG = LogManager.getLogger(DiskLogs.class);

    private final DiskLogsOptions options;
    private final Path directory;
    private final Disk disk;
    private final DiskThreads threads;
    private final TailCache tailCache;
    private final DiskFailureHandler failures;
    private final AutoCloseable lock;
    private final SpaceReserve reserve;
    private final DiskContext context;
    private final PartitionDisposal disposal;
    private final PartitionRepair repair;
    private final FirstSegments firstSegments;
    private final List<TopicIdPartition> found;

    private final ConcurrentMap<TopicIdPartition, RecoveredLog> idle;
    private final ConcurrentMap<TopicIdPartition, PartitionLog> open = new ConcurrentHashMap<>();
    private final ConcurrentMap<TopicIdPartition, LogHealth> unusable = new ConcurrentHashMap<>();
    private final ConcurrentMap<EventLoop, LoopLogs> loops = new ConcurrentHashMap<>();
    private final AtomicReference<String> failed = new AtomicReference<>();
    private final Latencies syncs = new Latencies();
    private volatile long recoveryMs;
    private volatile Incarnations incarnations = Incarnations.NONE;

    /** The metadata version that earlier incarnations had reached. */
    private volatile long earlierMark;

    /** The checkpoint is closed. Jobs of logs that are still open are dropped, as after a kill. */
    private volatile boolean closed;

    private volatile Runnable onAllLogsClosed = () -> {};

    /**
     * Takes the data directory and recovers what is in it; blocks until that is done. Nothing may run on the I/O loop
     * before.
     *
     * @throws LograftException if the directory is in use, was written by another version, or lacks its checkpoint
     * @throws IOException if the disk cannot be read or written
     */
    public static DiskLogs open(
            DiskLogsOptions options,
            Disk disk,
            DiskThreads threads,
            TailCache tailCache,
            Rng rng,
            DiskFailureHandler failures)
            throws IOException {
        AutoCloseable lock = disk.tryLock(options.directory().resolve("store.lock"));
        if (lock == null) {
            throw new LograftException(
                    ErrorCode.STORAGE_ERROR,
                    "data directory " + options.directory()
                            + " is in use by another process; stop it, or give each node its own data.dir");
        }
        Clock clock = threads.io().clock();
        SpaceReserve reserve = new SpaceReserve(disk, options.directory(), options.reserveFileBytes());
        CheckpointLog checkpoints = new CheckpointLog(disk, options.directory(), options.directoryId(), reserve);
        DiskRecovery recovery = new DiskRecovery(disk, options, clock, rng, checkpoints, reserve, tailCache);
        long beginMs = clock.monotonicMs();
        try {
            Map<TopicIdPartition, RecoveredLog> recovered = recovery.run();
            reserve.fill(checkpoints.bytes());
            DiskLogs logs = new DiskLogs(
                    options, disk, threads, tailCache, rng, failures, lock, reserve, checkpoints, recovered);
            logs.recoveryMs = clock.monotonicMs() - beginMs;
            threads.io().execute(logs.context.space()::check);
            logs.disposal.takeLeftovers(recovery.leftovers());
            return logs;
        } catch (IOException | RuntimeException e) {
            checkpoints.close();
            release(lock);
            throw e;
        }
    }

    private DiskLogs(
            DiskLogsOptions options,
            Disk disk,
            DiskThreads threads,
            TailCache tailCache,
            Rng rng,
            DiskFailureHandler failures,
            AutoCloseable lock,
            SpaceReserve reserve,
            CheckpointLog checkpoints,
            Map<TopicIdPartition, RecoveredLog> recovered) {
        this.options = options;
        this.directory = options.directory();
        this.disk = disk;
        this.threads = threads;
        this.tailCache = tailCache;
        this.failures = failures;
        this.lock = lock;
        this.reserve = reserve;
        this.found = List.copyOf(recovered.keySet());
        this.idle = new ConcurrentHashMap<>(recovered);
        DiskEvents events = new DiskEvents();
        SpaceGuard space = new SpaceGuard(
                disk,
                directory,
                threads.io(),
                options.reserveBytes(),
                new SpaceGuard.OwnFiles(reserve, checkpoints::bytes),
                events);
        DiskJobs jobs = new DiskJobs(threads.io(), events);
        StallDetector stalls = new StallDetector();
        ReadThrottle throttle = new ReadThrottle(threads.readers(), threads.io().clock());
        LongConsumer synced = tookNs -> {
            syncs.add(tookNs);
            throttle.onSynced(tookNs);
        };
        this.context = new DiskContext(
                disk,
                new SteadyClock(threads.io().clock()),
                rng,
                directory,
                jobs,
                new GentleDeletion(disk, directory, jobs, threads.io()),
                checkpoints,
                space,
                threads.flushers(),
                synced,
                threads.readers(),
                throttle,
                threads.repairer(),
                events,
                new DiskCleaner(threads.background(), options.cleaner(), events, space),
                new DiskScrubber(threads.background(), options.cleaner().scrubBytesPerSecond()),
                options.producers(),
                options.upkeepIntervalMs(),
                stalls,
                new DiskJournal(options, disk, threads, jobs, events, reserve, synced, stalls),
                directWrites(options, disk));
        this.disposal = new PartitionDisposal(context, threads.io());
        this.repair = new PartitionRepair(context);
        this.firstSegments = new FirstSegments(context, threads.io());
    }

    private static DirectWrites directWrites(DiskLogsOptions options, Disk disk) {
        try {
            return disk.supportsDirect(options.directory()) ? options.directWrites() : DirectWrites.off();
        } catch (IOException unknown) {
            LOG.info("Not using direct writes in {}: {}", options.directory(), unknown.getMessage());
            return DirectWrites.off();
        }
    }

    @Override
    public Collection<TopicIdPartition> found() {
        return found;
    }

    @Override
    public Health health(TopicIdPartition id) {
        if (failed.get() != null) {
            return Health.OFFLINE;
        }
        PartitionLog log = open.get(id);
        if (log != null) {
            return log.health().state();
        }
        RecoveredLog recovered = idle.get(id);
        LogHealth health = recovered == null ? unusable.get(id) : recovered.health();
        return health == null ? Health.GOOD : health.state();
    }

    @Override
    public EpochEnd recoveredEnd(TopicIdPartition id) {
        RecoveredLog log = idle.get(id);
        return log == null
                ? new EpochEnd(-1, 0)
                : new EpochEnd(log.epochs().epochBefore(log.endOffset()), log.endOffset());
    }

    @Override
    public void withhold(TopicIdPartition id) {
        if (!idle.containsKey(id) && !open.containsKey(id)) {
            unusable.put(
                    id,
                    new LogHealth(
                            Health.OFFLINE,
                            "its data directory cannot be used; repair the disk and start the node again"));
        }
    }

    @Override
    public UUID directoryId(TopicIdPartition id) {
        return options.directoryId();
    }

    @Override
    public ReplicaLog open(
            TopicIdPartition id, String topic, LogConfig config, EventLoop loop, ReplicaLog.Listener listener) {
        LoopLogs shared = loops.computeIfAbsent(loop, owner -> new LoopLogs(owner, context, tailCache.shard(owner)));
        RecoveredLog recovered = idle.remove(id);
        String name = recovered == null ? PartitionDirectory.name(topic, id) : recovered.directory();
        LogFiles files = context.files(name, id);
        LogState state = new LogState(id, files, new Tail(shared.tailShard()));
        LogJobs jobs = new LogJobs(files, name, context, firstSegments, loop);
        PartitionLog log = new PartitionLog(state, config, shared, jobs, listener, this::onClosed);
        if (open.putIfAbsent(id, log) != null) {
            throw new IllegalStateException("the log of partition " + id + " is open already");
        }
        if (recovered != null) {
            log.load(recovered);
        }
        context.trackProducers(id, state.producers);
        LogHealth broken = unusable.get(id);
        if (failed.get() != null) {
            loop.execute(() -> log.fail(failed.get()));
        } else if (broken != null) {
            loop.execute(() -> log.fail(broken.detail()));
        } else if (context.space().isFull()) {
            loop.execute(log::onSpace);
        }
        return log;
    }

    /** On the log's loop. */
    private void onClosed(TopicIdPartition id, RecoveredLog left) {
        PartitionLog log = open.remove(id);
        if (left != null) {
            idle.put(id, left);
        } else if (log != null && log.health().state() != Health.GOOD) {
            unusable.put(id, log.health());
        }
        if (open.isEmpty()) {
            onAllLogsClosed.run();
        }
    }

    @Override
    public void delete(TopicIdPartition id, Runnable done) {
        refuseIfOpen(id);
        disposal.delete(id, done);
    }

    @Override
    public void repair(TopicIdPartition id, Runnable done) {
        if (open.containsKey(id)) {
            throw new IllegalStateException("the log of partition " + id + " is open; close it first");
        }
        repair.run(id, recovered -> {
            context.trackProducers(id, recovered.producers());
            idle.put(id, recovered);
            unusable.remove(id);
            done.run();
        });
    }

    @Override
    public void enableJournalCopy() {
        context.journal().enableCopy();
    }

    @Override
    public void enableEvictedFiles() {
        context.jobs()
                .submit(
                        "creating " + directory.resolve(EvictedFiles.ENABLED_FILE),
                        () -> reserve.using(() -> EvictedFiles.enable(disk, directory)));
    }

    @Override
    public void enableJournal(int fileBytes) {
        context.journal().enable(context.rng().nextLong(), fileBytes);
    }

    @Override
    public void setAside(TopicIdPartition id, long removedAt) {
        refuseIfOpen(id);
        if (removedAt < earlierMark) {
            disposal.keepUnknown(id);
        } else {
            disposal.setAside(id);
        }
    }

    /** Renames a second copy of a replica that is not open. It may have records that no other has, so it is never deleted. */
    public void supersede(TopicIdPartition id) {
        refuseIfOpen(id);
        disposal.supersede(id);
    }

    /**
     * Records the broker's incarnation, which must not register before. Blocks; on the I/O loop.
     *
     * @param directories how many data directories are online
     */
    public void begin(byte[] incarnation, int directories) throws IOException {
        Incarnations earlier = Incarnations.NONE;
        try {
            earlier = Incarnations.read(disk, directory);
        } catch (CorruptFileException damaged) {
            LOG.warn("The replicas in {} count as an older copy: {}", directory, damaged.getMessage());
        }
        earlierMark = earlier.highestMark();
        record(earlier.with(incarnation, directories));
    }

    /** Takes the directory out of service, as after a failed write. */
    public void fail(String what, IOException why) {
        new DiskEvents().onDiskFailed(what, why);
    }

    /** Records a mark for the incarnation that has begun; {@code done} on the I/O loop, and never if the disk fails. */
    public void mark(long mark, Runnable done) {
        context.jobs().submit("writing " + directory.resolve(Incarnations.FILE), () -> {
            record(incarnations.marked(mark));
            done.run();
        });
    }

    private void record(Incarnations next) throws IOException {
        reserve.using(() -> next.write(disk, directory));
        incarnations = next;
    }

    /** The incarnations that used the directory; none before {@link #begin}. */
    public DirectoryHistory history() {
        return incarnations.history();
    }

    /** Why recovery found a replica lossy. Before it is opened only. */
    public LossCause lossCause(TopicIdPartition id) {
        RecoveredLog log = idle.get(id);
        return (log == null ? LogHealth.GOOD : log.health()).cause();
    }

    private void refuseIfOpen(TopicIdPartition id) {
        if (open.containsKey(id)) {
            throw new IllegalStateException("the log of partition " + id + " is open; close it first");
        }
        idle.remove(id);
        unusable.remove(id);
        options.producers().release(directory, id);
    }

    /** The data directory. */
    public Path directory() {
        return directory;
    }

    /** Identity of the data directory. */
    public UUID directoryId() {
        return options.directoryId();
    }

    /** Why the disk was given up; null while it works. */
    public String failure() {
        return failed.get();
    }

    /** Whether the disk takes no appends for want of space. */
    public boolean isFull() {
        return context.space().isFull();
    }

    /** From now on looking after old segments may take this. From any thread. */
    public void adjust(CleanerOptions cleaner) {
        context.cleaner().adjust(cleaner);
        context.scrubber().adjust(cleaner.scrubBytesPerSecond());
    }

    /** What looking after old segments has done since the start. */
    public UpkeepFigures upkeep() {
        DiskCleaner cleaner = context.cleaner();
        return new UpkeepFigures(context.scrubber().bytes(), cleaner.bytes(), cleaner.removedRecords());
    }

    /** How long each sync of a partition's file took. */
    public Latencies syncs() {
        return syncs;
    }

    /** How long it took to open the logs at the start. */
    public long recoveryMs() {
        return recoveryMs;
    }

    /** Looks how much room the disk has; answers on the I/O loop, which a broken disk may hold up. From any thread. */
    public void lookAtSpace(Consumer<DiskSpace> reply) {
        threads.io().execute(() -> reply.accept(context.space().now()));
    }

    /** Returns for how many calls of this method the oldest running append or sync has lasted. From one thread. */
    public long checkForStall() {
        return context.stalls().check();
    }

    /** Completes when no log is open. For the one thread that stops the node. */
    public CompletableFuture<Void> allLogsClosed() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        onAllLogsClosed = () -> done.complete(null);
        if (open.isEmpty()) {
            done.complete(null);
        }
        return done;
    }

    /** Logs that are open. */
    public int openLogs() {
        return open.size();
    }

    /**
     * Ends the store, once every log is closed; {@code done} runs on the I/O loop. If all went well the next start needs
     * no recovery. From any thread.
     */
    public void close(Runnable done) {
        threads.background().execute(() -> context.scrubber().stop());
        context.cleaner()
                .stop(() -> threads.io()
                        .execute(() -> context.journal()
                                .close(open.isEmpty() && failed.get() == null, drained -> closeFiles(drained, done))));
    }

    private void closeFiles(boolean journalDrained, Runnable done) {
        context.space().stop();
        closed = true;
        try {
            finish(journalDrained);
        } catch (IOException e) {
            LOG.warn(
                    "The logs in {} were not closed cleanly, the next start will check them: {}",
                    directory,
                    e.getMessage());
        }
        release(lock);
        done.run();
    }

    private void finish(boolean journalDrained) throws IOException {
        if (failed.get() != null) {
            context.checkpoints().close();
            return;
        }
        context.checkpoints().write();
        context.checkpoints().close();
        if (!open.isEmpty()) {
            LOG.warn(
                    "{} logs in {} are still open at shutdown; the next start will check them.",
                    open.size(),
                    directory);
            return;
        }
        if (!journalDrained) {
            throw new IOException("not every segment with entries in the journal could be synced");
        }
        long sequence = context.checkpoints().sequence();
        StoreState clean = new StoreState(StoreState.Phase.CLEAN, options.bootId(), sequence, "");
        reserve.using(() -> clean.write(disk, directory));
    }

    private static void release(AutoCloseable lock) {
        try {
            lock.close();
        } catch (Exception e) {
            LOG.warn("Releasing a directory's lock failed: {}", e.getMessage());
        }
    }

    /** What the disk's parts have to tell. */
    private final class DiskEvents implements DiskJobs.Outcome, SpaceGuard.Listener {
        @Override
        public void onNoSpace(String detail) {
            context.space().onNoSpace(detail);
        }

        @Override
        public void onDiskFailed(String what, Throwable why) {
            String reason = what + " failed: " + why.getMessage();
            if (!failed.compareAndSet(null, reason)) {
                return;
            }
            LOG.error("Data directory {} failed: {}. Its replicas are offline.", directory, reason, why);
            threads.io().execute(() -> noteFailure(reason));
            open.values().forEach(log -> log.loops().loop().execute(() -> log.fail(reason)));
            failures.onDiskFailed(directory, reason);
        }

        /** The disk may well refuse this too; then the running-marker alone tells the next start to look closely. */
        private void noteFailure(String reason) {
            try {
                new StoreState(
                                StoreState.Phase.FAILED,
                                options.bootId(),
                                0,
                                reason,
                                context.journal().start())
                        .write(disk, directory);
            } catch (IOException e) {
                LOG.warn("The failure of {} could not be recorded in that directory: {}", directory, e.getMessage());
            }
        }

        @Override
        public boolean isFailed() {
            return closed || failed.get() != null;
        }

        @Override
        public void onSpace(boolean full, String detail) {
            if (full) {
                LOG.warn(
                        "{} refused for lack of space: {}.",
                        context.space().isExhausted() ? "All writes are" : "Producers are",
                        detail);
            } else {
                LOG.info("The disk of {} has free space again; appends resume.", directory);
            }
            open.values().forEach(log -> log.loops().loop().execute(log::onSpace));
        }

        @Override
        public void onReserveFailed(IOException why) {
            onDiskFailed("filling the reserve of " + directory, why);
        }
    }
}
