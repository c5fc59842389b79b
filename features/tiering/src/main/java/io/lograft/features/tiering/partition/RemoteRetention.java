package io.lograft.features.tiering.partition;

import io.lograft.base.LoopFutures;
import io.lograft.dataplane.log.LogConfig;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.tier.v1.Extent;
import io.lograft.proto.tier.v1.Manifest;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Applies a topic's retention to the records that a manifest has, block by block. Owned by the partition's loop. */
final class RemoteRetention {
    private final PartitionObjects objects;
    private final ReplicaLog log;

    /** The manifest's first block, which spares most checks a request. */
    private Extent head = Extent.getDefaultInstance();

    RemoteRetention(PartitionObjects objects, ReplicaLog log) {
        this.objects = objects;
        this.log = log;
    }

    /** About the size of the records that the manifest has. */
    long bytes(Manifest manifest) {
        return Math.max(0, manifest.getEndPosition() - (head.getEndPosition() - head.getBatchBytes()));
    }

    /** The manifest has other extents. */
    void forget() {
        head = Extent.getDefaultInstance();
    }

    /** Goes by the manifest's own extents, so that it works while the store is unreachable. */
    void applyWithoutPages(Manifest manifest, LogConfig config) {
        manifest.getExtentsList().stream()
                .takeWhile(isKept(manifest, config).negate())
                .forEach(extent -> advanceTo(extent.getEndOffset()));
    }

    CompletableFuture<Void> apply(Manifest manifest, LogConfig config) {
        Predicate<Extent> kept = isKept(manifest, config);
        long start = Math.max(log.logStartOffset(), manifest.getStartOffset());
        if (head.getEndOffset() > start && kept.test(head)) {
            return LoopFutures.done();
        }
        return objects.first(manifest.getExtentsList(), start, kept).thenAccept(first -> {
            long keptFrom = first.map(Extent::getStartOffset).orElse(manifest.getEndOffset());
            if (keptFrom > start) {
                advanceTo(keptFrom);
            }
            head = first.filter(block -> keptFrom <= Math.max(start, log.logStartOffset()))
                    .orElse(Extent.getDefaultInstance());
        });
    }

    private void advanceTo(long offset) {
        log.advanceStartOffset(Math.min(offset, log.highWatermark()));
    }

    /** A compacted log applies retention to its own segments, and its backup follows. */
    private Predicate<Extent> isKept(Manifest manifest, LogConfig config) {
        long nowMs = objects.bucket().loop().clock().wallMs();
        long totalBytes = manifest.getEndPosition() + log.tiered().orElseThrow().bytesFrom(manifest.getEndOffset());
        return extent -> {
            boolean tooOld = config.retentionMs() >= 0 && extent.getAgedFromMs() < nowMs - config.retentionMs();
            boolean tooMuch =
                    config.retentionBytes() >= 0 && totalBytes - extent.getEndPosition() >= config.retentionBytes();
            return !config.delete() || manifest.getCompacted() || (!tooOld && !tooMuch);
        };
    }
}
