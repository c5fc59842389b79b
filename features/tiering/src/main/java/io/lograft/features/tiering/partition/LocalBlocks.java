package io.lograft.features.tiering.partition;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Reads from the local log what a block holds. On the partition's loop. */
@NullMarked
record LocalBlocks(ReplicaLog log) {
    CompletableFuture<List<ByteBuffer>> read(long offset, long boundOffset, int bytesMax, boolean committed) {
        CompletableFuture<List<ByteBuffer>> result = new CompletableFuture<>();
        ReplicaLog.ReadCallback callback = new ReplicaLog.ReadCallback() {
            @Override
            public boolean yieldsToProducers() {
                return true;
            }

            @Override
            public void onBatches(List<ByteBuffer> batches, long nextOffset) {
                result.complete(batches);
            }

            @Override
            public void onError(ErrorCode code, String message) {
                result.completeExceptionally(new LograftException(code, message));
            }
        };
        if (committed) {
            log.readCommitted(offset, boundOffset, bytesMax, callback);
        } else {
            log.read(offset, boundOffset, bytesMax, callback);
        }
        return result;
    }

    /** The indexes of the aborted ones among the batches, which lie between the two offsets. */
    CompletableFuture<BitSet> abortedAmong(List<RecordBatch> batches, long offset, long end) {
        BitSet aborted = new BitSet();
        if (batches.stream().noneMatch(RecordBatch::hasTransactionalRecords)) {
            return CompletableFuture.completedFuture(aborted);
        }
        CompletableFuture<Optional<Predicate<RecordBatch>>> found = new CompletableFuture<>();
        log.tiered().orElseThrow().findAborted(offset, end, found::complete);
        return found.thenApply(loaded -> {
            Predicate<RecordBatch> isAborted =
                    loaded.orElseThrow(() -> StoreFailures.notReady("its aborted transactions could not be loaded"));
            IntStream.range(0, batches.size())
                    .filter(index -> isAborted.test(batches.get(index)))
                    .forEach(aborted::set);
            return aborted;
        });
    }
}
