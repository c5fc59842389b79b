package io.lograft.features.tiering.partition;

import io.lograft.dataplane.log.EpochEnd;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.EmptyBatch;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.tier.v1.Manifest;
import io.lograft.proto.tier.v1.UploadedEpoch;
import java.util.stream.IntStream;

/** Questions about a manifest, and changes that need no request. Pure. */
final class Manifests {
    private static final int EPOCHS_MAX = 1_000;

    private Manifests() {}

    /** Whether the log has the manifest's last batch, or has deleted or evicted it. Logs that share a batch's epoch are equal up to it. */
    static boolean isPrefixOf(Manifest manifest, ReplicaLog log) {
        long end = manifest.getEndOffset();
        if (end <= log.localLogStartOffset() || manifest.getExtentsCount() == 0) {
            return end <= log.endOffset();
        }
        EpochEnd own = log.endOffsetFor(manifest.getLastEpoch());
        return own.epoch() == manifest.getLastEpoch() && own.endOffset() >= end;
    }

    /** Notes that the log has this epoch at this offset. */
    static void noteEpoch(Manifest.Builder draft, int epoch, long offset) {
        int epochs = draft.getEpochsCount();
        if (epochs == 0 || draft.getEpochs(epochs - 1).getEpoch() < epoch) {
            draft.addEpochsBuilder().setEpoch(epoch).setStartOffset(offset);
        }
        while (draft.getEpochsCount() > EPOCHS_MAX
                || (draft.getEpochsCount() > 1 && draft.getEpochs(1).getStartOffset() <= draft.getStartOffset())) {
            draft.removeEpochs(0);
        }
    }

    /** Notes the transaction of the next batch that the draft gets. */
    static void noteTransaction(Manifest.Builder draft, RecordBatch batch, boolean aborted) {
        if (EmptyBatch.endsTransactions(batch)) {
            draft.clearTransactions();
        } else if (batch.isControl() || batch.hasTransactionalRecords()) {
            IntStream.range(0, draft.getTransactionsCount())
                    .filter(index -> draft.getTransactions(index).getProducerId() == batch.producerId())
                    .findFirst()
                    .ifPresent(draft::removeTransactions);
            if (!batch.isControl()) {
                draft.addTransactionsBuilder()
                        .setProducerId(batch.producerId())
                        .setProducerEpoch(batch.producerEpoch())
                        .setAborted(aborted);
            }
        }
    }

    /** Where the first later epoch begins; {@link Long#MAX_VALUE} if the manifest has none. */
    static long endOfEpoch(Manifest manifest, int epoch) {
        return manifest.getEpochsList().stream()
                .filter(later -> later.getEpoch() > epoch)
                .mapToLong(UploadedEpoch::getStartOffset)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** The end of an epoch that a backup had before it was loaded under a later one; 0 if that is unknown. */
    static long endOfLoadedEpoch(Manifest manifest, int epoch) {
        long end = endOfEpoch(manifest, epoch);
        return manifest.getCompacted()
                        && end != Long.MAX_VALUE
                        && manifest.getEpochs(0).getEpoch() <= epoch
                ? end
                : 0;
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
                .clearTransactions()
                .clearEpochs()
                .clearLost()
                .setBegunAtMs(manifest.getExtentsCount() == 0 ? manifest.getBegunAtMs() : nowMs)
                .setSweptTo(Math.min(offset, manifest.getSweptTo()));
    }
}
