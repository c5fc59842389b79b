package io.lograft.features.tiering.partition;

import io.lograft.base.LoopFutures;
import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import java.util.ArrayList;
import java.util.List;

/** Downloads the blocks after one that is being read, several with each request. A failure is left for the read that needs the block. Used once, on the partition's loop. */
final class ReadAhead {
    private static final int BLOCKS = 9;
    private static final int BLOCKS_PER_REQUEST = 4;

    private final PartitionObjects objects;
    private final Manifest manifest;
    private final long endOffset;
    private final List<Extent> run = new ArrayList<>();
    private int seen;

    ReadAhead(PartitionObjects objects, Manifest manifest, long endOffset) {
        this.objects = objects;
        this.manifest = manifest;
        this.endOffset = endOffset;
    }

    void from(long offset) {
        if (offset >= Math.min(endOffset, manifest.getEndOffset())) {
            request();
        } else if (seen++ < BLOCKS) {
            // A run that is incomplete at the limit is left for a later read.
            LoopFutures.finish(
                    objects.bucket().loop(),
                    objects.blockAt(manifest, offset),
                    found -> found.ifPresent(this::add),
                    failure -> {});
        }
    }

    private void add(Extent block) {
        boolean cached = objects.bucket().keepCached(objects.key(block.getObject()), block);
        if (cached || (!run.isEmpty() && !run.get(0).getObject().equals(block.getObject()))) {
            request();
        }
        if (!cached) {
            int bytes =
                    block.getLength() + run.stream().mapToInt(Extent::getLength).sum();
            if (!objects.bucket()
                    .storage()
                    .cacheOf(block)
                    .hasSpace(bytes, objects.bucket().loop().clock().monotonicMs())) {
                request();
                return;
            }
            run.add(block);
        }
        if (run.size() == BLOCKS_PER_REQUEST) {
            request();
        }
        from(block.getEndOffset());
    }

    private void request() {
        if (!run.isEmpty()) {
            objects.bucket().prefetch(objects.key(run.get(0).getObject()), List.copyOf(run));
            run.clear();
        }
    }
}
