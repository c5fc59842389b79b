package io.lograft.features.tiering.partition;

import io.lograft.base.EventLoop;
import io.lograft.base.LoopFutures;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * Uploads a lost data object again from the local log. Every block must have its former checksum, so the manifest needs no change, and a
 * late request does no harm. Used once, on the partition's loop.
 */
@NullMarked
final class Repair {
    private final PartitionObjects objects;
    private final Manifest manifest;
    private final ReplicaLog log;
    private final LocalBlocks local;
    private final EventLoop loop;
    private final String object;
    private final ObjectName range;
    private final List<ByteBuffer> parts = new ArrayList<>();
    private long offset;

    Repair(PartitionObjects objects, Manifest manifest, ReplicaLog log, Extent lost) {
        this.objects = objects;
        this.manifest = manifest;
        this.log = log;
        this.local = new LocalBlocks(log);
        this.loop = objects.bucket().loop();
        this.object = lost.getObject();
        this.range = ObjectName.rangeOf(lost);
        this.offset = Math.max(range.startOffset(), manifest.getStartOffset());
    }

    /** False if the local log no longer has all of the object's blocks. */
    CompletableFuture<Boolean> run() {
        RemoteStorage storage = objects.bucket().storage();
        return objects.blockAt(manifest, offset).thenCompose(first -> {
            if (first.isEmpty() || first.get().getStartOffset() < log.localLogStartOffset()) {
                return CompletableFuture.completedFuture(false);
            }
            // Retention has deleted the blocks before it, so nobody reads these bytes.
            parts.add(ByteBuffer.allocate(first.get().getPosition()));
            long heldBytes =
                    (long) storage.settings().objectBytes() + first.get().getLength();
            return LoopFutures.onLoopUnlessDone(loop, storage.uploadMemory().acquire(heldBytes))
                    .thenCompose(admitted -> LoopFutures.repeat(loop, this::addBlock))
                    .thenCompose(read -> objects.bucket().put(objects.key(object), parts))
                    .whenComplete((stored, failure) -> storage.uploadMemory().release(heldBytes))
                    .thenApply(stored -> true);
        });
    }

    private CompletableFuture<Boolean> addBlock() {
        return objects.blockAt(manifest, offset).thenCompose(found -> {
            Extent block = found.orElseThrow(this::differs);
            if (!block.getObject().equals(object)) {
                if (parts.size() == 1) {
                    throw differs();
                }
                // The object's other blocks were replaced together with a lost page.
                return CompletableFuture.completedFuture(false);
            }
            offset = block.getStartOffset();
            List<RecordBatch> batches = new ArrayList<>();
            return LoopFutures.repeat(loop, () -> readInto(batches, block))
                    .thenCompose(read -> local.abortedAmong(batches, block.getStartOffset(), block.getEndOffset()))
                    .thenApply(aborted -> {
                        List<ByteBuffer> content = new ArrayList<>(
                                batches.stream().map(Block::bytesOf).toList());
                        content.add(ByteBuffer.wrap(aborted.toByteArray()));
                        if (Envelope.crc(content) != block.getCrc()) {
                            throw differs();
                        }
                        parts.addAll(content);
                        return offset < range.endOffset();
                    });
        });
    }

    /** A read ends with its segment, and this replica's segments differ from those of the leader that made the block. */
    private CompletableFuture<Boolean> readInto(List<RecordBatch> batches, Extent block) {
        if (offset < log.localLogStartOffset()) {
            throw differs();
        }
        return local.read(offset, block.getEndOffset(), block.getBatchBytes(), false)
                .thenApply(buffers -> {
                    List<RecordBatch> read = Block.split(buffers);
                    if (read.isEmpty()) {
                        throw differs();
                    }
                    batches.addAll(read);
                    offset = read.get(read.size() - 1).nextOffset();
                    return offset < block.getEndOffset();
                });
    }

    private RuntimeException differs() {
        return StoreFailures.notReady("the local log no longer has the batches of " + objects.key(object));
    }
}
