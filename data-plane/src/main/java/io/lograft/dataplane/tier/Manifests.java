package io.lograft.dataplane.tier;

import io.lograft.dataplane.log.EpochEnd;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.tier.v1.Manifest;

/** Questions about a manifest, and changes that need no request. Pure. */
final class Manifests {
    private Manifests() {}

    /** Whether the log has the manifest's last batch, or has deleted or evicted it. Logs that share a batch's epoch are equal up to it. */
    static boolean isPrefixOf(Manifest manifest, ReplicaLog log) {
        long end = manifest.getEndOffset();
        if (end <= log.localStartOffset() || manifest.getExtentsCount() == 0) {
            return end <= log.endOffset();
        }
        EpochEnd own = log.endOffsetFor(manifest.getLastEpoch());
        return own.epoch() == manifest.getLastEpoch() && own.endOffset() >= end;
    }

    /** Without the extents below this offset. */
    static Manifest.Builder from(Manifest manifest, long startOffset, long nowMs) {
        if (startOffset >= manifest.getEndOffset() || manifest.getExtentsCount() == 0) {
            return emptied(manifest, startOffset, nowMs);
        }
        return manifest.toBuilder()
                .setStartOffset(Math.max(startOffset, manifest.getStartOffset()))
                .clearExtents()
                .addAllExtents(manifest.getExtentsList().stream()
                        .filter(extent -> extent.getEndOffset() > startOffset)
                        .toList());
    }

    /** Without any extent. New objects may begin below old ones, so all are checked for orphans again. */
    static Manifest.Builder emptied(Manifest manifest, long offset, long nowMs) {
        return manifest.toBuilder()
                .setStartOffset(offset)
                .setEndOffset(offset)
                .clearExtents()
                .clearEndPosition()
                .setBegunAtMs(manifest.getExtentsCount() == 0 ? manifest.getBegunAtMs() : nowMs)
                .setSweptTo(Math.min(offset, manifest.getSweptTo()));
    }
}
