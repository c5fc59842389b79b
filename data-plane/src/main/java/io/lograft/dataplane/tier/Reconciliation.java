package io.lograft.dataplane.tier;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.EvictedPrefix;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.TieredLog;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Precedes a leadership that may lack committed records, after an unclean election or a restore. If the log is not a continuation of the manifest, it
 * starts over at the manifest's end, or is loaded from the backup of a compacted log. Owned by the partition's loop.
 */
final class Reconciliation {
    private static final long POLL_MS = 5;

    /** The replica, which changes no role between the first two calls. */
    record Owner(Runnable onCutBegins, Runnable onCutDone, Runnable onDone) {}

    private final PartitionObjects objects;
    private final ReplicaLog log;
    private final TieredLog tiered;
    private final PartitionState state;
    private final Owner owner;
    private final EventLoop loop;
    private final long beganMs;
    private volatile boolean closed;
    private boolean done;

    Reconciliation(PartitionObjects objects, ReplicaLog log, PartitionState state, Owner owner) {
        this.objects = new PartitionObjects(objects.bucket().until(() -> closed), objects.id());
        this.log = log;
        this.tiered = log.tiered().orElseThrow();
        this.state = state;
        this.owner = owner;
        this.loop = objects.bucket().loop();
        this.beganMs = loop.clock().wallMs();
    }

    int leaderEpoch() {
        return state.leaderEpoch();
    }

    boolean isDone() {
        return done;
    }

    void close() {
        closed = true;
        objects.bucket().storage().statuses().remove(log.id());
    }

    void start() {
        CompletableFuture<Void> attempt = Async.pause(loop, 0)
                .thenCompose(nothing -> objects.manifest())
                .thenCompose(found -> objects.claim(found, leaderEpoch()))
                .thenCompose(this::adopt);
        Async.finish(
                loop,
                attempt,
                nothing -> {
                    if (!closed) {
                        close();
                        done = true;
                        owner.onDone().run();
                    }
                },
                why -> {
                    if (!closed) {
                        RemoteStorage storage = objects.bucket().storage();
                        storage.statuses()
                                .put(
                                        log.id(),
                                        new PartitionStatus(
                                                log.id().topicId(),
                                                new TopicPartition(
                                                        state.topic(), log.id().partition()),
                                                0,
                                                0,
                                                0,
                                                beganMs,
                                                "it is offline until its leader, which may lack records, has read the store: "
                                                        + why.getMessage()));
                        loop.schedule(storage.settings().tickMs(), this::start);
                    }
                });
    }

    private CompletableFuture<Void> adopt(Bucket.Stored<Manifest> claimed) {
        requireOpen();
        Manifest manifest = claimed.value();
        boolean backup = manifest.getCompacted() && manifest.getExtentsCount() > 0;
        // Records that were deleted stay so, unless the replica may have lost its own log start offset.
        boolean lossy = log.health().state() == LogStore.Health.LOSSY;
        long start =
                Math.min(manifest.getEndOffset(), Math.max(manifest.getStartOffset(), lossy ? 0 : log.startOffset()));
        if (Manifests.isPrefixOf(manifest, log)) {
            if (!backup && manifest.getExtentsCount() > 0 && log.localStartOffset() <= manifest.getEndOffset()) {
                tiered.lowerStartOffset(start);
            }
            return Async.done();
        }
        return backup ? load(claimed, start) : reset(manifest.getEndOffset(), start);
    }

    /** The batches get this leader's epoch. They lack their transactions, so no follower may take its own for the same. */
    private CompletableFuture<Void> load(Bucket.Stored<Manifest> claimed, long startOffset) {
        Manifest manifest = claimed.value();
        AtomicLong next = new AtomicLong(manifest.getStartOffset());
        return Async.repeat(
                        loop,
                        () -> objects.blockAt(manifest, next.get()).thenCompose(found -> {
                            Extent extent =
                                    found.orElseThrow(() -> Async.notReady("its manifest lacks offset " + next));
                            return objects.fetch(extent)
                                    .thenCompose(content -> {
                                        objects.bucket().uncache(objects.key(extent.getObject()), extent);
                                        ByteBuffer batches = Block.copyOf(
                                                Block.of(extent, content).batches());
                                        Block.split(List.of(batches))
                                                .forEach(batch -> batch.stamp(batch.baseOffset(), leaderEpoch()));
                                        long base = RecordBatch.of(batches).baseOffset();
                                        boolean first =
                                                next.getAndSet(extent.getEndOffset()) == manifest.getStartOffset();
                                        return (first ? reset(base, base) : Async.done())
                                                .thenCompose(nothing -> append(batches));
                                    })
                                    .thenApply(nothing -> next.get() < manifest.getEndOffset());
                        }))
                .thenCompose(nothing -> {
                    requireOpen();
                    log.noteHighWatermark(log.endOffset());
                    log.advanceStartOffset(startOffset);
                    return objects.replace(manifest.toBuilder().setLastEpoch(leaderEpoch()), claimed.version());
                })
                .thenRun(() -> {});
    }

    private CompletableFuture<Void> reset(long offset, long startOffset) {
        requireOpen();
        CompletableFuture<Void> cut = new CompletableFuture<>();
        owner.onCutBegins().run();
        tiered.resetTo(offset, new EvictedPrefix(startOffset), () -> {
            owner.onCutDone().run();
            cut.complete(null);
        });
        return cut;
    }

    private CompletableFuture<Void> append(ByteBuffer batches) {
        requireOpen();
        AppendResult result = log.appendAsFollower(batches);
        if (result.error() != ErrorCode.NONE) {
            throw new LograftException(result.error(), result.message());
        }
        return Async.repeat(loop, () -> {
            requireOpen();
            return log.positionOffset() >= log.endOffset()
                    ? CompletableFuture.completedFuture(false)
                    : Async.pause(loop, POLL_MS).thenApply(nothing -> true);
        });
    }

    private void requireOpen() {
        if (closed) {
            throw Async.notReady("the leadership has ended");
        }
    }
}
