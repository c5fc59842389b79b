package io.lograft.features.tiering.partition;

import io.lograft.base.LoopFutures;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces a lost page. Its content cannot be derived from the log, so its records are uploaded again as new objects, below new pages.
 * The pages above it are copied, and no stored object changes. Used once, on the partition's loop, as a step of the leader.
 */
@NullMarked
final class PageRepair {
    private final PartitionObjects objects;
    private final Manifest manifest;
    private final ReplicaLog log;
    private final Function<Manifest.Builder, Upload> uploads;

    /** The first offset of the lost page, and later the offset after the records that were uploaded again. */
    private long offset;

    private boolean replacing;

    PageRepair(
            PartitionObjects objects,
            Manifest manifest,
            ReplicaLog log,
            Extent lost,
            Function<Manifest.Builder, Upload> uploads) {
        this.objects = objects;
        this.manifest = manifest;
        this.log = log;
        this.uploads = uploads;
        this.offset = firstOffset(lost);
    }

    /** Whether the log has all of the page's records that are not deleted. */
    static boolean isPossible(Extent page, ReplicaLog log) {
        return Math.max(page.getStartOffset(), log.logStartOffset()) >= log.localLogStartOffset();
    }

    /** Returns the manifest's new extents, once all of their objects are stored. */
    CompletableFuture<List<Extent>> run() {
        return repair(manifest.getExtentsList());
    }

    private CompletableFuture<List<Extent>> repair(List<Extent> extents) {
        Queue<Extent> rest = new ArrayDeque<>(extents);
        List<Extent> repaired = new ArrayList<>();
        return LoopFutures.repeat(
                        objects.bucket().loop(),
                        () -> rest.isEmpty()
                                ? CompletableFuture.completedFuture(false)
                                : repair(rest.remove()).thenApply(repaired::addAll))
                .thenApply(nothing -> repaired);
    }

    private CompletableFuture<List<Extent>> repair(Extent extent) {
        CompletableFuture<List<Extent>> unchanged = CompletableFuture.completedFuture(List.of(extent));
        if (offset < extent.getStartOffset() || offset >= extent.getEndOffset()) {
            return unchanged;
        }
        if (extent.getLevel() == 0) {
            // An object whose first block is no longer named counts as an orphan, so its other blocks are replaced too.
            return replacing && ObjectName.rangeOf(extent).startOffset() < offset ? upload(extent) : unchanged;
        }
        return Bucket.ifUsable(objects.bucket().download(objects.key(extent.getObject()), extent))
                .thenCompose(page -> {
                    if (page.isEmpty()) {
                        return upload(extent).thenCompose(blocks -> storePages(blocks, extent.getLevel()));
                    }
                    List<Extent> children = objects.children(extent, page.get());
                    return repair(children)
                            .thenCompose(repaired ->
                                    repaired.equals(children) ? unchanged : storePages(repaired, extent.getLevel()));
                });
    }

    /** The blocks keep the extent's place and age, so retention treats its records as before. */
    private CompletableFuture<List<Extent>> upload(Extent replaced) {
        Manifest.Builder draft = draft().setEndOffset(firstOffset(replaced));
        return uploads.apply(draft).blocksUpTo(replaced.getEndOffset()).thenApply(nothing -> {
            if (draft.getEndOffset() != replaced.getEndOffset()) {
                throw StoreFailures.notReady("the local log no longer has the batches up to offset "
                        + replaced.getEndOffset() + " of " + log.id() + ", so a lost page cannot be replaced");
            }
            replacing = true;
            offset = replaced.getEndOffset();
            long shiftBytes = replaced.getEndPosition() - draft.getEndPosition();
            return draft.getExtentsList().stream()
                    .map(block -> block.toBuilder()
                            .setEndPosition(block.getEndPosition() + shiftBytes)
                            .setAgedFromMs(Math.min(block.getAgedFromMs(), replaced.getAgedFromMs()))
                            .build())
                    .toList();
        });
    }

    private CompletableFuture<List<Extent>> storePages(List<Extent> extents, int level) {
        return uploads.apply(draft()).storePages(extents, level);
    }

    private Manifest.Builder draft() {
        return Manifest.newBuilder().setLeaderEpoch(manifest.getLeaderEpoch());
    }

    private long firstOffset(Extent extent) {
        return Math.max(extent.getStartOffset(), manifest.getStartOffset());
    }
}
