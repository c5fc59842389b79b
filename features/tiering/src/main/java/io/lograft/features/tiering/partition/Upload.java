package io.lograft.features.tiering.partition;

import io.lograft.base.EventLoop;
import io.lograft.base.LoopFutures;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.log.TieredLog;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import io.lograft.proto.tier.v1.Page;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Appends a log's stable records to a draft of its manifest, and stores the objects that the draft names. Used once, on the partition's loop. */
final class Upload {
    /** A longer backlog is committed in parts. */
    private static final int OBJECTS_MAX = 16;

    private final PartitionObjects objects;
    private final ReplicaLog log;
    private final TieredLog tiered;
    private final LocalBlocks local;
    private final Manifest.Builder draft;
    private final BooleanSupplier ended;
    private final int batchBytesMax;
    private final EventLoop loop;
    private final RemoteStorage storage;
    private final List<CompletableFuture<Void>> stored = new ArrayList<>();
    private long reachedAtMs;
    private long boundOffset = Long.MAX_VALUE;

    Upload(PartitionObjects objects, ReplicaLog log, Manifest.Builder draft, int batchBytesMax, BooleanSupplier ended) {
        this.objects = objects;
        this.log = log;
        this.tiered = log.tiered().orElseThrow();
        this.local = new LocalBlocks(log);
        this.draft = draft;
        this.batchBytesMax = batchBytesMax;
        this.ended = ended;
        this.loop = objects.bucket().loop();
        this.storage = objects.bucket().storage();
    }

    /**
     * A backup always continues to the last stable offset, because compaction may have removed a record in favour of any later one.
     *
     * @param toEnd whether to upload a rest that does not fill an object
     * @return whether it reached the last stable offset
     */
    CompletableFuture<Boolean> run(boolean toEnd) {
        return LoopFutures.repeat(
                        loop,
                        () -> uploadObject().thenCompose(started -> {
                            boolean more = reachedAtMs == 0
                                    && (draft.getCompacted()
                                            || toEnd
                                            || pendingBytes()
                                                    >= storage.settings().objectBytes());
                            if (more
                                    && stored.size() < OBJECTS_MAX
                                    && stored.stream().noneMatch(CompletableFuture::isCompletedExceptionally)) {
                                return CompletableFuture.completedFuture(true);
                            }
                            fold();
                            return LoopFutures.allDone(stored)
                                    .thenRun(stored::clear)
                                    .thenApply(nothing -> more && draft.getCompacted());
                        }))
                .thenApply(nothing -> {
                    draft.setCoveredAtMs(Math.max(draft.getCoveredAtMs(), reachedAtMs));
                    return reachedAtMs > 0;
                });
    }

    /** Appends the blocks up to the end of a batch, and moves none of them to a page. */
    CompletableFuture<Void> blocksUpTo(long endOffset) {
        boundOffset = endOffset;
        return LoopFutures.repeat(
                loop,
                () -> uploadObject().thenCompose(started -> {
                    boolean more = reachedAtMs == 0;
                    return more && stored.size() < OBJECTS_MAX
                            ? CompletableFuture.completedFuture(true)
                            : LoopFutures.allDone(stored).thenRun(stored::clear).thenApply(nothing -> more);
                }));
    }

    /** Moves extents of one level to pages, and those again, until they have this level. */
    CompletableFuture<List<Extent>> storePages(List<Extent> extents, int level) {
        if (extents.get(0).getLevel() == level) {
            return LoopFutures.allDone(stored).thenApply(nothing -> extents);
        }
        int count = storage.settings().pageExtents();
        List<Extent> pages = new ArrayList<>();
        for (int from = 0; from < extents.size(); from += count) {
            pages.add(storePage(extents.subList(from, Math.min(extents.size(), from + count))));
        }
        return storePages(pages, level);
    }

    private long pendingBytes() {
        return tiered.bytesFrom(draft.getEndOffset());
    }

    /** Completes when the object is read and in the draft. */
    private CompletableFuture<Void> uploadObject() {
        RemoteSettings settings = storage.settings();
        long wantedBytes = Math.min(settings.objectBytes(), pendingBytes() + settings.blockBytes());
        long heldBytes = wantedBytes + Math.max(settings.blockBytes(), batchBytesMax);
        ObjectDraft object = new ObjectDraft();
        CompletableFuture<Void> read = LoopFutures.onLoopUnlessDone(
                        loop, storage.uploadMemory().acquire(heldBytes))
                .thenCompose(admitted -> LoopFutures.repeat(
                        loop,
                        () -> readBlock(object).thenApply(added -> reachedAtMs == 0 && object.bytes < wantedBytes)));
        CompletableFuture<Void> named = read.thenRun(() -> name(object));
        stored.add(named.thenCompose(nothing -> store(object))
                .whenComplete((nothing, failure) -> storage.uploadMemory().release(heldBytes)));
        return named;
    }

    private void name(ObjectDraft object) {
        if (!object.blocks.isEmpty()) {
            String name = objects.newName(
                    object.blocks.get(0).getStartOffset(), draft.getEndOffset(), draft.getLeaderEpoch());
            object.blocks.forEach(block -> draft.addExtents(block.setObject(name)));
        }
    }

    private CompletableFuture<Void> store(ObjectDraft object) {
        if (object.blocks.isEmpty()) {
            return LoopFutures.done();
        }
        String key = objects.key(object.blocks.get(0).getObject());
        return objects.bucket().put(key, object.parts);
    }

    private CompletableFuture<Void> readBlock(ObjectDraft object) {
        long offset = draft.getEndOffset();
        if (ended.getAsBoolean() || offset < log.localLogStartOffset()) {
            throw StoreFailures.notReady("its log changed during an upload");
        }
        long stable = log.lastStableOffset(log.highWatermark());
        long nowMs = loop.clock().wallMs();
        long stableAtMs = log.producers().openTransactions() == 0
                ? nowMs
                : Math.min(nowMs, log.producers().describe(1).get(0).getTransactionStartedAtMs());
        long bound = Math.min(stable, boundOffset);
        return local.read(offset, bound, storage.settings().blockBytes(), draft.getCompacted())
                .thenCompose(buffers -> {
                    List<RecordBatch> batches = Block.split(buffers);
                    long end = batches.isEmpty()
                            ? bound
                            : batches.get(batches.size() - 1).nextOffset();
                    reachedAtMs = end >= bound ? Math.max(1, stableAtMs) : 0;
                    return batches.isEmpty()
                            ? LoopFutures.done()
                            : abortedAmong(batches, offset, end)
                                    .thenAccept(aborted -> add(object, batches, aborted, nowMs));
                });
    }

    private CompletableFuture<BitSet> abortedAmong(List<RecordBatch> batches, long offset, long end) {
        return draft.getCompacted()
                ? CompletableFuture.completedFuture(new BitSet())
                : local.abortedAmong(batches, offset, end);
    }

    private void add(ObjectDraft object, List<RecordBatch> batches, BitSet aborted, long nowMs) {
        RecordBatch last = batches.get(batches.size() - 1);
        List<ByteBuffer> parts = new ArrayList<>(batches.stream()
                .map(batch -> draft.getCompacted() ? withoutTransaction(batch) : Block.bytesOf(batch))
                .toList());
        int batchBytes = parts.stream().mapToInt(ByteBuffer::remaining).sum();
        byte[] bitmap = aborted.toByteArray();
        parts.add(ByteBuffer.wrap(bitmap));
        long maxTimestampMs =
                batches.stream().mapToLong(RecordBatch::maxTimestamp).max().orElseThrow();
        object.blocks.add(Extent.newBuilder()
                .setStartOffset(draft.getEndOffset())
                .setEndOffset(last.nextOffset())
                .setEndPosition(draft.getEndPosition() + batchBytes)
                .setMaxTimestampMs(maxTimestampMs)
                .setAgedFromMs(tiered.agedFromMs(maxTimestampMs, nowMs))
                .setPosition(object.bytes)
                .setLength(batchBytes + bitmap.length)
                .setBatchBytes(batchBytes)
                .setCrc(Envelope.crc(parts)));
        batches.forEach(batch -> Manifests.noteEpoch(draft, batch.leaderEpoch(), batch.baseOffset()));
        if (!draft.getCompacted()) {
            for (int index = 0; index < batches.size(); index++) {
                Manifests.noteTransaction(draft, batches.get(index), aborted.get(index));
            }
        }
        object.parts.addAll(parts);
        object.bytes += batchBytes + bitmap.length;
        draft.setEndOffset(last.nextOffset())
                .setLastEpoch(last.leaderEpoch())
                .setEndPosition(draft.getEndPosition() + batchBytes);
    }

    /** A backup may end between a committed record and its marker, which nobody would write after a restore. */
    private static ByteBuffer withoutTransaction(RecordBatch batch) {
        if (batch.isControl()) {
            return Block.emptied(batch);
        }
        if (!batch.isTransactional()) {
            return Block.bytesOf(batch);
        }
        ByteBuffer copy = Block.copyOf(Block.bytesOf(batch));
        RecordBatch.of(copy).removeProducer();
        return copy;
    }

    /** Moves each full run of one level to a page. */
    private void fold() {
        int count = storage.settings().pageExtents();
        List<Extent> extents = new ArrayList<>(draft.getExtentsList());
        int from = 0;
        while (from + count <= extents.size()) {
            List<Extent> run = extents.subList(from, from + count);
            if (run.get(0).getLevel() == run.get(count - 1).getLevel()) {
                Extent page = storePage(run);
                run.clear();
                extents.add(from, page);
                from = 0;
            } else {
                from++;
            }
        }
        draft.clearExtents().addAllExtents(extents);
    }

    private Extent storePage(List<Extent> run) {
        Extent first = run.get(0);
        Extent last = run.get(run.size() - 1);
        List<ByteBuffer> content = List.of(
                ByteBuffer.wrap(Page.newBuilder().addAllExtents(run).build().toByteArray()));
        // By its last offset, because the search for orphans skips the names below what it has covered.
        String name = objects.newName(last.getEndOffset() - 1, last.getEndOffset(), draft.getLeaderEpoch());
        stored.add(objects.bucket().put(objects.key(name), content));
        return Extent.newBuilder()
                .setStartOffset(first.getStartOffset())
                .setEndOffset(last.getEndOffset())
                .setEndPosition(last.getEndPosition())
                .setMaxTimestampMs(
                        run.stream().mapToLong(Extent::getMaxTimestampMs).max().orElseThrow())
                .setAgedFromMs(
                        run.stream().mapToLong(Extent::getAgedFromMs).max().orElseThrow())
                .setLevel(first.getLevel() + 1)
                .setObject(name)
                .setLength(content.get(0).remaining())
                .setCrc(Envelope.crc(content))
                .build();
    }

    /** An object that is being read. */
    private static final class ObjectDraft {
        final List<Extent.Builder> blocks = new ArrayList<>();
        final List<ByteBuffer> parts = new ArrayList<>();
        int bytes;
    }
}
