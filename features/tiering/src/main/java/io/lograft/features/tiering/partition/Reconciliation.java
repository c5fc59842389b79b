package io.lograft.features.tiering.partition;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicPartition;
import io.lograft.dataplane.api.Mirroring;
import io.lograft.dataplane.api.PartitionState;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.EvictedPrefix;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.TieredLog;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import io.lograft.proto.tier.v1.SpanningTransaction;
import io.lograft.proto.v1.ActiveProducer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Precedes a leadership that may lack committed records, after an unclean election or a restore. If the log is not a continuation of the manifest, it
 * starts over at the manifest's end, or is loaded from the backup of a compacted log. Owned by the partition's loop.
 */
final class Reconciliation {
    private static final long POLL_MS = 5;

    /** For each request of a load, which otherwise starts over. */
    private static final int ATTEMPTS = 5;

    /** The replica, which changes no role between the first two calls. */
    record Owner(Runnable onCutBegins, Runnable onCutDone, Consumer<Manifest> onLoaded, Runnable onDone) {}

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
        CompletableFuture<Void> attempt = LoopFutures.pause(loop, 0)
                .thenCompose(nothing -> objects.manifest())
                .thenCompose(found -> objects.claim(found, leaderEpoch()))
                .thenCompose(this::adopt);
        LoopFutures.finish(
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
                                                0,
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
        long start = Math.min(
                manifest.getEndOffset(), Math.max(manifest.getStartOffset(), lossy ? 0 : log.logStartOffset()));
        if (Manifests.isPrefixOf(manifest, log)) {
            if (!backup && manifest.getExtentsCount() > 0 && log.localLogStartOffset() <= manifest.getEndOffset()) {
                tiered.lowerStartOffset(start);
            }
            return endTransactions(manifest);
        }
        return backup
                ? load(claimed, start)
                : reset(manifest.getEndOffset(), start).thenCompose(nothing -> endTransactions(manifest));
    }

    /** Replaces the markers that were lost with the log's end. A cluster link needs them, and a mirror gets them from its source. */
    private CompletableFuture<Void> endTransactions(Manifest manifest) {
        List<SpanningTransaction> unended = manifest.getTransactionsList().stream()
                .filter(transaction -> lacksMarker(transaction, manifest.getEndOffset()))
                .toList();
        if (unended.isEmpty() || state.mirroring().mode() == Mirroring.Mode.MIRRORED) {
            return LoopFutures.done();
        }
        List<ByteBuffer> markers = new ArrayList<>();
        for (SpanningTransaction transaction : unended) {
            ByteBuffer marker = TransactionMarker.of(
                    transaction.getProducerId(),
                    (short) transaction.getProducerEpoch(),
                    !transaction.getAborted(),
                    TransactionMarker.NO_NUMBER,
                    loop.clock().wallMs());
            RecordBatch.of(marker).stamp(log.endOffset() + markers.size(), leaderEpoch());
            markers.add(marker);
        }
        ByteBuffer all = ByteBuffer.allocate(
                markers.stream().mapToInt(ByteBuffer::remaining).sum());
        markers.forEach(all::put);
        return await(() -> {
                    log.prepare();
                    return log.isWritableInReserve();
                })
                .thenCompose(nothing -> append(all.flip()));
    }

    private boolean lacksMarker(SpanningTransaction transaction, long manifestEnd) {
        ActiveProducer producer = log.producers().stateOf(transaction.getProducerId());
        long openSince = producer == null ? -1 : producer.getTransactionStartOffset();
        return log.endOffset() == manifestEnd || (openSince >= 0 && openSince < manifestEnd);
    }

    /** The batches get this leader's epoch. They lack their transactions, so no follower may take its own for the same. */
    private CompletableFuture<Void> load(Bucket.Stored<Manifest> claimed, long startOffset) {
        Manifest manifest = claimed.value();
        AtomicLong next = new AtomicLong(manifest.getStartOffset());
        return LoopFutures.repeat(
                        loop,
                        () -> retrying(ATTEMPTS, () -> objects.blockAt(manifest, next.get()))
                                .thenCompose(found -> {
                                    Extent extent = found.orElseThrow(
                                            () -> StoreFailures.notReady("its manifest lacks offset " + next));
                                    return retrying(ATTEMPTS, () -> objects.fetch(extent))
                                            .thenCompose(content -> {
                                                objects.bucket().uncache(objects.key(extent.getObject()), extent);
                                                ByteBuffer batches = Block.copyOf(Block.of(extent, content)
                                                        .batches());
                                                Block.split(List.of(batches))
                                                        .forEach(batch ->
                                                                batch.stamp(batch.baseOffset(), leaderEpoch()));
                                                long base =
                                                        RecordBatch.of(batches).baseOffset();
                                                boolean first = next.getAndSet(extent.getEndOffset())
                                                        == manifest.getStartOffset();
                                                return (first ? reset(base, base) : LoopFutures.done())
                                                        .thenCompose(nothing -> append(batches));
                                            })
                                            .thenApply(nothing -> next.get() < manifest.getEndOffset());
                                }))
                .thenCompose(nothing -> {
                    requireOpen();
                    log.noteHighWatermark(log.endOffset());
                    log.advanceStartOffset(startOffset);
                    Manifest.Builder loaded = manifest.toBuilder().setLastEpoch(leaderEpoch());
                    Manifests.noteEpoch(loaded, leaderEpoch(), manifest.getEndOffset());
                    return objects.replace(loaded, claimed.version());
                })
                .thenAccept(stored -> {
                    requireOpen();
                    owner.onLoaded().accept(stored.value());
                });
    }

    private <T> CompletableFuture<T> retrying(int attempts, Supplier<CompletableFuture<T>> request) {
        return request.get()
                .exceptionallyCompose(failure -> attempts == 1
                                || closed
                                || UnusableObject.caused(LoopFutures.expected(failure))
                        ? CompletableFuture.failedFuture(failure)
                        : LoopFutures.pause(
                                        loop,
                                        objects.bucket().storage().settings().tickMs())
                                .thenCompose(nothing -> retrying(attempts - 1, request)));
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
        return await(() -> log.positionOffset() >= log.endOffset());
    }

    private CompletableFuture<Void> await(BooleanSupplier condition) {
        return LoopFutures.repeat(loop, () -> {
            requireOpen();
            return condition.getAsBoolean()
                    ? CompletableFuture.completedFuture(false)
                    : LoopFutures.pause(loop, POLL_MS).thenApply(nothing -> true);
        });
    }

    private void requireOpen() {
        if (closed) {
            throw StoreFailures.notReady("the leadership has ended");
        }
    }
}
