package io.lograft.features.links.copy;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The whole batches of a fetch response. */
final class SourceBatches {
    private static final long BEYOND_HIGH_WATERMARK_MAX = Integer.MAX_VALUE;

    private SourceBatches() {}

    /** Throws {@link Stop} at a batch of an older format, unless there are batches before it. */
    static List<RecordBatch> of(ByteBuffer response) {
        List<RecordBatch> batches = new ArrayList<>();
        int at = response.position();
        while (at + BatchLayout.MAGIC < response.limit()) {
            byte magic = response.get(at + BatchLayout.MAGIC);
            if (magic != BatchLayout.MAGIC_V2 && batches.isEmpty()) {
                throw new Stop(
                        "offset " + response.getLong(at) + " has message format " + magic
                                + ", from before Kafka 0.11; delete such records at the source and resume, or use `lograft migrate`");
            }
            if (magic != BatchLayout.MAGIC_V2 || !RecordBatch.isComplete(response, at)) {
                break;
            }
            RecordBatch batch = new RecordBatch().wrap(response, at);
            if (!batch.crcMatches()) {
                throw new LograftException(
                        ErrorCode.CORRUPT_BATCH,
                        "the source sent a batch with a wrong checksum at offset " + batch.baseOffset());
            }
            batches.add(batch);
            at = batch.endPosition();
        }
        return batches;
    }

    /** The batches of a read that has no error. */
    static List<RecordBatch> of(Source.Fetched fetched) {
        if (fetched.error() != ErrorCode.NONE) {
            throw new LograftException(fetched.error(), fetched.message());
        }
        List<RecordBatch> batches = of(fetched.batches());
        for (RecordBatch batch : batches) {
            // No checksum covers the base offset. Kafka may return batches a little beyond the high watermark that it
            // reports.
            if (batch.baseOffset() < 0 || batch.baseOffset() - fetched.highWatermark() > BEYOND_HIGH_WATERMARK_MAX) {
                throw new LograftException(
                        ErrorCode.CORRUPT_BATCH,
                        "the source sent a batch at offset " + batch.baseOffset() + " with a high watermark of "
                                + fetched.highWatermark() + "; check the source's log for damage");
            }
        }
        return batches;
    }

    /** Whether compaction or retention has removed a batch between this offset and the end of these. */
    static boolean lackBatches(List<RecordBatch> batches, long from) {
        long next = from;
        for (RecordBatch batch : batches) {
            if (batch.baseOffset() > next || batch.recordCount() == 0) {
                return true;
            }
            next = batch.nextOffset();
        }
        return false;
    }

    /** Whether any offset between this one and the end of these has no record. */
    static boolean lackRecords(List<RecordBatch> batches, long from) {
        return lackBatches(batches, from)
                || batches.stream().anyMatch(batch -> batch.recordCount() <= batch.lastOffsetDelta());
    }
}
