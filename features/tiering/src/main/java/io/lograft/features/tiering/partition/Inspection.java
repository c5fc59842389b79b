package io.lograft.features.tiering.partition;

import io.lograft.base.LoopFutures;
import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Asks the store, past the cache, whether it still has what a manifest names. A call covers one page of blocks at most. */
@NullMarked
public record Inspection(PartitionObjects objects, Manifest manifest) {
    /**
     * What one call has found.
     *
     * @param endOffset where the next call continues
     * @param lost a block of each object that is missing or damaged, or a page that is
     */
    public record Result(long endOffset, List<Extent> lost) {}

    /** Checks that the objects from this offset on exist and are long enough. */
    public CompletableFuture<Result> presence(long offset) {
        return presence(offset, count -> -1);
    }

    /** Also verifies the checksum of the block that {@code sample} chooses, given their number. */
    CompletableFuture<Result> presence(long offset, ToIntFunction<Integer> sample) {
        return descend(manifest.getExtentsList(), offset, blocks -> {
            int sampled = sample.applyAsInt(blocks.size());
            List<CompletableFuture<Boolean>> checks = IntStream.range(0, blocks.size())
                    .mapToObj(index -> index == sampled ? isIntact(blocks.get(index)) : isPresent(blocks, index))
                    .toList();
            return LoopFutures.allDone(checks).thenApply(checked -> {
                List<Extent> lost = new ArrayList<>();
                IntStream.range(0, blocks.size())
                        .filter(index -> !checks.get(index).join())
                        .forEach(index -> lost.add(blocks.get(index)));
                return new Result(blocks.get(blocks.size() - 1).getEndOffset(), lost);
            });
        });
    }

    /** Verifies the checksum of the block with this offset. */
    CompletableFuture<Result> block(long offset) {
        return descend(manifest.getExtentsList(), offset, blocks -> {
            Extent block = blocks.get(0);
            return isIntact(block)
                    .thenApply(intact -> new Result(block.getEndOffset(), intact ? List.of() : List.of(block)));
        });
    }

    /** Passes the blocks of one page, from the offset on, to the check. Levels never rise, so a manifest's own blocks come last. */
    private CompletableFuture<Result> descend(
            List<Extent> extents, long offset, Function<List<Extent>, CompletableFuture<Result>> check) {
        List<Extent> rest = extents.stream()
                .filter(extent -> extent.getEndOffset() > offset)
                .toList();
        if (rest.isEmpty()) {
            return CompletableFuture.completedFuture(new Result(Math.max(offset, manifest.getEndOffset()), List.of()));
        }
        Extent first = rest.get(0);
        if (first.getLevel() == 0) {
            return check.apply(rest);
        }
        return Bucket.ifUsable(objects.bucket().download(key(first), first))
                .thenCompose(page -> page.isEmpty()
                        ? CompletableFuture.completedFuture(new Result(first.getEndOffset(), List.of(first)))
                        : descend(objects.children(first, page.get()), offset, check));
    }

    /** The last block of each object answers for the others. */
    private CompletableFuture<Boolean> isPresent(List<Extent> blocks, int index) {
        Extent block = blocks.get(index);
        if (index + 1 < blocks.size() && blocks.get(index + 1).getObject().equals(block.getObject())) {
            return CompletableFuture.completedFuture(true);
        }
        return Bucket.ifUsable(objects.bucket().lastByte(key(block), block)).thenApply(found -> found.isPresent());
    }

    private CompletableFuture<Boolean> isIntact(Extent block) {
        return Bucket.ifUsable(objects.bucket().download(key(block), block)).thenApply(found -> found.isPresent());
    }

    private String key(Extent extent) {
        return objects.key(extent.getObject());
    }
}
