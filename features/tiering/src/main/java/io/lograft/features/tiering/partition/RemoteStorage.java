package io.lograft.features.tiering.partition;

import io.lograft.base.EventLoop;
import io.lograft.base.ObjectStore;
import io.lograft.base.Rng;
import io.lograft.base.TopicIdPartition;
import io.lograft.proto.tier.v1.Extent;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** What the partitions of one node share of tiered storage: the store, threads, memory and figures. Thread-safe. */
public final class RemoteStorage {

    /** The threads of a real node for requests that write, and for those that read. */
    public static final int UPLOADERS = 8;

    public static final int READERS = 16;

    private static final int WAITING_READS_MAX = 10_000;

    private final @Nullable ObjectStore store;
    private final RemoteSettings settings;
    private final Executor uploaders;
    private final Executor readers;
    private final Rng rng;
    private final UploadMemory uploadMemory;
    private final ExtentCache blocks;
    private final ExtentCache pages;
    private final RemoteRequests requests = new RemoteRequests();
    private final Semaphore waitingReads = new Semaphore(WAITING_READS_MAX);
    private final Map<TopicIdPartition, PartitionStatus> statuses = new ConcurrentHashMap<>();
    private final AtomicLong scrubTurnMs = new AtomicLong(Long.MIN_VALUE);
    private final LongAdder repairs = new LongAdder();
    private volatile String blocker;
    private volatile LeaderEpochs leaderEpochs =
            id -> CompletableFuture.failedFuture(StoreFailures.notReady("the node is starting"));

    /** Asks the controller for a partition's present leader epoch, which is -1 if it is deleted. Called on any thread. */
    public interface LeaderEpochs {
        CompletableFuture<Integer> current(TopicIdPartition id);
    }

    /** The store is not used until {@link #setBlocker} says that it is the cluster's. */
    public RemoteStorage(
            @Nullable ObjectStore store, RemoteSettings settings, Executor uploaders, Executor readers, Rng rng) {
        this.store = store;
        this.settings = settings;
        this.uploaders = uploaders;
        this.readers = readers;
        this.rng = rng;
        this.uploadMemory = new UploadMemory(settings.memoryBytes() / 2);
        this.blocks = new ExtentCache(settings.memoryBytes() / 16 * 7);
        this.pages = new ExtentCache(settings.memoryBytes() / 16);
        this.blocker = store == null
                ? "this broker has no remote.storage.url; set it as on the other brokers, and restart"
                : "this broker has not checked its remote.storage.url yet";
    }

    /** The cluster's store, for use on this loop. */
    public Bucket bucket(EventLoop loop) {
        return new Bucket(this, store, loop, this::blocker);
    }

    /** This node's store, also while it is not known to be the cluster's. */
    public Bucket uncheckedBucket(EventLoop loop) {
        return new Bucket(this, store, loop, () -> store == null ? blocker : "");
    }

    /** Another store, with this node's threads and memory. */
    public Bucket bucket(ObjectStore other, EventLoop loop) {
        return new Bucket(this, other, loop, () -> "");
    }

    public boolean isConfigured() {
        return store != null;
    }

    /** Why the store cannot be used; empty if it can. */
    public String blocker() {
        return blocker;
    }

    public void setBlocker(String reason) {
        blocker = reason;
    }

    public void setLeaderEpochs(LeaderEpochs source) {
        leaderEpochs = source;
    }

    LeaderEpochs leaderEpochs() {
        return leaderEpochs;
    }

    public RemoteSettings settings() {
        return settings;
    }

    public RemoteRequests requests() {
        return requests;
    }

    public long usedBytes() {
        return uploadMemory.usedBytes() + blocks.usedBytes() + pages.usedBytes();
    }

    /** Of the tiered partitions that this node leads. */
    public List<PartitionStatus> partitions() {
        return List.copyOf(statuses.values());
    }

    public long random() {
        return rng.nextLong();
    }

    Map<TopicIdPartition, PartitionStatus> statuses() {
        return statuses;
    }

    /** How many lost objects this node has uploaded again. */
    public long repairedObjects() {
        return repairs.sum();
    }

    void onRepaired() {
        repairs.increment();
    }

    /** Reserves a monotonic time for one step of a scrub. */
    long nextScrubTurn(long nowMs) {
        return scrubTurnMs.updateAndGet(last -> Math.max(nowMs, last + settings.tickMs()));
    }

    Executor uploaders() {
        return uploaders;
    }

    Executor readers() {
        return readers;
    }

    UploadMemory uploadMemory() {
        return uploadMemory;
    }

    /** Blocks must not displace the pages that lead to them. */
    ExtentCache cacheOf(Extent extent) {
        return extent.getLevel() == 0 ? blocks : pages;
    }

    Semaphore waitingReads() {
        return waitingReads;
    }
}
