package io.lograft.features.links.copy;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.dataplane.api.MirrorLogs;
import io.lograft.dataplane.api.Mirroring;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.metadata.v1.PartitionMirror;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Checks that a source's partition still has the log that a copy was made from. Differences are thrown as {@link Stop}. */
record Verification(Source source, Source.Partition partition) {
    private static final int SCAN_BYTES = 256 << 10;

    /** {@code compacted} says that one side has no record of the copy's last batch left to compare. */
    record Result(long sourceStart, boolean compacted) {}

    CompletableFuture<Result> check(MirrorLogs.Position copy, PartitionMirror stored) {
        return start().thenCompose(start -> start >= copy.end()
                ? CompletableFuture.completedFuture(new Result(start, false))
                : checkEpoch(copy.end(), stored)
                        .thenCompose(nothing -> checkLastBatch(copy))
                        .thenApply(compacted -> new Result(start, compacted)));
    }

    private CompletableFuture<Long> start() {
        return source.offsets(List.of(partition), Source.Bound.START)
                .thenApply(found -> Objects.requireNonNull(found.get(partition.name())));
    }

    /** Two logs that have the same offset in the same leader epoch are equal up to there. */
    private CompletableFuture<Void> checkEpoch(long end, PartitionMirror stored) {
        if (!stored.hasSourceEpoch()) {
            return LoopFutures.done();
        }
        int epoch = stored.getSourceEpoch();

        return source.epochEnd(partition, epoch).thenAccept(found -> {
            if (found.epoch() < 0) {
                throw new LograftException(
                        ErrorCode.NOT_READY, "the source's leader does not know its epoch " + epoch + " yet");
            }
            if (found.epoch() != epoch || found.offset() < Math.max(end, stored.getSourceEpochOffset() + 1)) {
                throw Stop.diverged("the source has truncated its log to offset " + found.offset()
                        + " or below, and the copy ends at " + end);
            }
        });
    }

    /** Finds what epochs cannot: a topic without an ID that was recreated, and a log that changed before its adoption. Returns {@link Result#compacted}. */
    private CompletableFuture<Boolean> checkLastBatch(MirrorLogs.Position copy) {
        ByteBuffer last = copy.lastBatch();
        return read(copy.end() - 1, 1).thenCompose(fetched -> {
            if (fetched.error() == ErrorCode.OFFSET_OUT_OF_RANGE) {
                return start().<Boolean>thenApply(start -> {
                    throw start < copy.end()
                            ? Stop.diverged("the source's log ends before the copy's offset " + (copy.end() - 1))
                            : new LograftException(fetched.error(), fetched.message());
                });
            }
            RecordBatch theirs = first(SourceBatches.of(fetched), copy.end() - 1);
            if (last != null && differ(RecordBatch.of(last), theirs)) {
                throw Stop.diverged("the source has other records than the copy at offset " + (copy.end() - 1));
            }
            return CompletableFuture.completedFuture(last == null
                    || RecordBatch.of(last).recordCount() == 0
                    || theirs.recordCount() == 0
                    || theirs.baseOffset() >= copy.end());
        });
    }

    /** Compaction may have removed any record on either side. */
    private static boolean differ(RecordBatch ours, RecordBatch theirs) {
        if (ours.recordCount() == 0 || theirs.recordCount() == 0 || theirs.baseOffset() >= ours.nextOffset()) {
            return false;
        }
        boolean whole = Math.min(ours.recordCount(), theirs.recordCount()) > ours.lastOffsetDelta();
        return ours.baseOffset() != theirs.baseOffset()
                || ours.nextOffset() != theirs.nextOffset()
                || (ours.producerId() | Mirroring.PRODUCER_BIT) != (theirs.producerId() | Mirroring.PRODUCER_BIT)
                || (whole && ours.maxTimestamp() != theirs.maxTimestamp());
    }

    /** The copy's open transactions that have no record left at the source. Compaction removes the marker of no other. */
    CompletableFuture<Set<Long>> doomed(CopyTail tail, long sourceStart) {
        return scan(tail, tail.open(), sourceStart, 1);
    }

    private CompletableFuture<Set<Long>> scan(CopyTail tail, Map<Long, CopyTail.Open> unseen, long from, int bytes) {
        long offset = Math.max(
                from,
                unseen.values().stream()
                        .mapToLong(CopyTail.Open::firstOffset)
                        .min()
                        .orElse(tail.end()));
        if (offset >= tail.end()) {
            return CompletableFuture.completedFuture(new HashSet<>(unseen.keySet()));
        }
        return read(offset, bytes).thenCompose(fetched -> {
            List<RecordBatch> batches = SourceBatches.of(fetched);
            first(batches, offset);
            long next = batches.get(batches.size() - 1).nextOffset();
            if (next <= offset) {
                throw new LograftException(
                        ErrorCode.CORRUPT_BATCH,
                        "the source answered a read from offset " + offset + " with batches that end at " + next
                                + "; check the source's log for damage");
            }
            for (RecordBatch batch : batches) {
                CopyTail.Open open = unseen.get(tail.localId(batch.producerId()));
                if (open != null
                        && batch.hasTransactionalRecords()
                        && batch.baseOffset() >= open.firstOffset()
                        && batch.baseOffset() < tail.end()) {
                    unseen.remove(open.producerId());
                }
            }
            return scan(tail, unseen, next, SCAN_BYTES);
        });
    }

    private static RecordBatch first(List<RecordBatch> batches, long offset) {
        if (batches.isEmpty()) {
            throw new LograftException(
                    ErrorCode.NOT_READY, "the source's high watermark has not reached offset " + offset + " again");
        }
        return batches.get(0);
    }

    private CompletableFuture<Source.Fetched> read(long offset, int bytes) {
        return source.fetch(List.of(new Source.Read(partition, offset, bytes)), bytes, 0)
                .thenApply(results -> results.get(0));
    }
}
