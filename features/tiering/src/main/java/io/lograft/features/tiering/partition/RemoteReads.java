package io.lograft.features.tiering.partition;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.dataplane.log.RemoteLog;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.TieredLog;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Reads one replica's evicted records, in any role. Owned by the partition's loop. */
final class RemoteReads implements RemoteLog {

    /** Clients retry at once. */
    private static final long FAILURE_DELAY_MS = 500;

    private final PartitionObjects objects;
    private final ReplicaLog log;
    private final EventLoop loop;
    private final RemoteStorage storage;
    private Manifest manifest = Manifest.getDefaultInstance();
    private @Nullable CompletableFuture<Void> loading;

    /** A Kafka fetch that has waited takes no result, but reads again. That read gets the failure. */
    private @Nullable Failure unreported;

    private LongConsumer onFailedRead = offset -> {};

    private record Failure(long offset, String message, long atMs) {}

    RemoteReads(PartitionObjects objects, ReplicaLog log) {
        this.objects = objects;
        this.log = log;
        this.loop = objects.bucket().loop();
        this.storage = objects.bucket().storage();
    }

    /** Replaces the listener, which gets the offset of each read that fails. */
    void onFailedRead(LongConsumer listener) {
        onFailedRead = listener;
    }

    /** Records that a leader has deleted from the store are gone from every replica. */
    void onManifest(Manifest found) {
        if (found.getRevision() > manifest.getRevision()) {
            manifest = found;
        }
        log.advanceStartOffset(Math.min(found.getStartOffset(), log.localLogStartOffset()));
    }

    @Override
    public void read(long offset, long boundOffset, int maxBytes, boolean committed, ReplicaLog.ReadCallback callback) {
        Failure failure = unreported;
        if (failure != null && failure.offset() == offset) {
            unreported = null;
            if (loop.clock().monotonicMs() - failure.atMs() < 2 * FAILURE_DELAY_MS) {
                callback.onError(ErrorCode.NOT_READY, failure.message());
                return;
            }
        }
        if (!admit(callback::onError)) {
            return;
        }
        CompletableFuture<Runnable> answer = covering(offset + 1)
                .thenCompose(loaded -> objects.blockAt(manifest, offset))
                .thenCompose(found -> {
                    Extent extent = found.filter(
                                    block -> block.getStartOffset() <= offset && offset >= log.logStartOffset())
                            .orElseThrow(() -> lacks(offset));
                    CompletableFuture<ByteBuffer> content = objects.fetch(extent);
                    if (offset == extent.getStartOffset()) {
                        new ReadAhead(objects, manifest, log.localLogStartOffset()).from(extent.getEndOffset());
                    }
                    return content.thenApply(bytes -> () -> deliver(
                            extent,
                            offset,
                            Block.of(extent, bytes).select(offset, boundOffset, maxBytes, committed),
                            callback));
                });
        if (!answer.isDone() || answer.isCompletedExceptionally()) {
            callback.onWaiting();
        }
        finish(answer, why -> {
            String message = "offset " + offset + " of " + log.id() + " cannot be read from tiered storage: " + why;
            onFailedRead.accept(offset);
            unreported = new Failure(offset, message, loop.clock().monotonicMs());
            callback.onError(
                    offset < log.logStartOffset() ? ErrorCode.OFFSET_OUT_OF_RANGE : ErrorCode.NOT_READY, message);
        });
    }

    private void deliver(Extent extent, long offset, List<ByteBuffer> batches, ReplicaLog.ReadCallback callback) {
        int bytes = batches.stream().mapToInt(ByteBuffer::remaining).sum();
        if (offset < log.logStartOffset()) {
            callback.onError(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    "offset " + offset + " of " + log.id() + " has been deleted; seek to the start");
        } else if (batches.isEmpty()) {
            callback.onBatches(batches, offset);
        } else if (!callback.reserve(bytes)) {
            callback.onNoMemory();
        } else {
            long next = RecordBatch.of(batches.get(batches.size() - 1)).nextOffset();
            // A view would keep the whole block in memory after the cache has released it.
            ByteBuffer copy = callback.allocate(bytes);
            batches.forEach(copy::put);
            if (next == extent.getEndOffset() && !callback.readsAgain(next)) {
                objects.bucket().uncache(objects.key(extent.getObject()), extent);
            }
            callback.onBatches(List.of(copy.flip()), next);
        }
    }

    @Override
    public long endOfEpoch(int epoch) {
        return Manifests.endOfEpoch(manifest, epoch);
    }

    @Override
    public long endOfLoadedEpoch(int epoch) {
        return Manifests.isPrefixOf(manifest, log) ? Manifests.endOfLoadedEpoch(manifest, epoch) : 0;
    }

    @Override
    public void offsetForTimestamp(long timestampMs, long boundOffset, ReplicaLog.TimestampCallback callback) {
        if (admit(callback::onError)) {
            finish(
                    covering(boundOffset).thenCompose(loaded -> {
                        if (manifest.getEndOffset() < boundOffset && log.logStartOffset() < boundOffset) {
                            throw lacks(manifest.getEndOffset());
                        }
                        return search(timestampMs, log.logStartOffset(), boundOffset, callback);
                    }),
                    why -> callback.onError(
                            ErrorCode.NOT_READY, log.id() + " cannot be searched in tiered storage: " + why));
        }
    }

    private CompletableFuture<Runnable> search(
            long timestampMs, long from, long boundOffset, ReplicaLog.TimestampCallback callback) {
        return objects.first(manifest.getExtentsList(), from, extent -> extent.getMaxTimestampMs() >= timestampMs)
                .thenCompose(found -> {
                    if (found.isEmpty() || Math.max(from, found.get().getStartOffset()) >= boundOffset) {
                        return CompletableFuture.completedFuture(() -> callback.onOffset(-1, -1, -1));
                    }
                    Extent extent = found.get();

                    return LoopFutures.onLoopUnlessDone(
                                    loop,
                                    objects.fetch(extent)
                                            .thenApplyAsync(
                                                    content -> scan(
                                                            Block.of(extent, content),
                                                            timestampMs,
                                                            from,
                                                            boundOffset,
                                                            callback),
                                                    storage.readers()))
                            .thenCompose(answer -> answer.map(CompletableFuture::completedFuture)
                                    .orElseGet(
                                            () -> search(timestampMs, extent.getEndOffset(), boundOffset, callback)));
                });
    }

    /** On a reader, because it decompresses. */
    private Optional<Runnable> scan(
            Block block, long timestampMs, long from, long boundOffset, ReplicaLog.TimestampCallback callback) {
        TieredLog tiered = log.tiered().orElseThrow();
        for (RecordBatch batch : Block.split(List.of(block.batches()))) {
            Optional<TieredLog.Found> found = batch.maxTimestamp() >= timestampMs && batch.nextOffset() > from
                    ? tiered.findIn(batch, timestampMs, from, boundOffset)
                    : Optional.empty();
            if (found.isPresent()) {
                int epoch = batch.leaderEpoch();
                return Optional.of(() ->
                        callback.onOffset(found.get().offset(), found.get().timestampMs(), epoch));
            }
        }
        return Optional.empty();
    }

    private boolean admit(BiConsumer<ErrorCode, String> refusal) {
        boolean admitted = storage.waitingReads().tryAcquire();
        if (!admitted) {
            refusal.accept(ErrorCode.THROTTLED, "too many reads are waiting for tiered storage; retry");
        }
        return admitted;
    }

    /** A failure may mean that the object was deleted, which a newer manifest shows. */
    private void finish(CompletableFuture<Runnable> answer, Consumer<String> onFailure) {
        LoopFutures.finish(
                loop,
                answer,
                deliver -> {
                    storage.waitingReads().release();
                    deliver.run();
                },
                why -> LoopFutures.finish(
                        loop,
                        LoopFutures.allDone(List.of(load(), LoopFutures.pause(loop, FAILURE_DELAY_MS)))
                                .exceptionally(failure -> {
                                    var unused = LoopFutures.expected(failure);
                                    return null;
                                }),
                        over -> {
                            storage.waitingReads().release();
                            onFailure.accept(String.valueOf(why.getMessage()));
                        },
                        never -> {}));
    }

    private CompletableFuture<Void> covering(long endOffset) {
        return manifest.getEndOffset() >= endOffset && !manifest.getCompacted() ? LoopFutures.done() : load();
    }

    private CompletableFuture<Void> load() {
        if (loading == null || loading.isDone()) {
            loading = objects.manifest()
                    .thenAccept(found -> found.map(Bucket.Stored::value).ifPresent(this::onManifest));
        }
        return loading;
    }

    private LograftException lacks(long offset) {
        if (manifest.getRevision() == 0) {
            return StoreFailures.notReady("its manifest is missing from the store");
        }
        return StoreFailures.notReady("its manifest has the offsets " + manifest.getStartOffset() + " to "
                + manifest.getEndOffset() + ", and not " + offset);
    }
}
