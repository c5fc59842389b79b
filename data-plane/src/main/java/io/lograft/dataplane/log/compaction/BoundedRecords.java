package io.lograft.dataplane.log.compaction;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.batch.BatchRewriter;
import io.lograft.proto.batch.BatchSizes;
import io.lograft.proto.batch.KeyedRecords;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.batch.RecordDecompressor;
import io.lograft.proto.batch.RecordScanner;
import io.lograft.proto.batch.StreamedRecords;
import java.nio.ByteBuffer;
import java.util.BitSet;

/**
 * The records of one batch after the other, in bounded memory: a batch that decompresses to much is read block by block. Not
 * thread-safe.
 */
public final class BoundedRecords implements AutoCloseable {
    /** What the records of a batch may take to be decompressed at once. */
    public static final int BYTES_MAX = 8 << 20;

    private final RecordCursor cursor = new RecordCursor(BYTES_MAX);
    private final BatchRewriter rewriter = new BatchRewriter(BYTES_MAX);
    private StreamedRecords streamed;

    /**
     * The batch's records, good until the next call. Null for a large batch that a leader would refuse, which the first release stored
     * unchecked.
     *
     * @throws LograftException if they cannot be decompressed for another reason
     */
    public KeyedRecords of(RecordBatch batch) {
        closeStream();
        try {
            return cursor.reset(batch);
        } catch (LograftException unreadable) {
            if (unreadable.code() != ErrorCode.BATCH_TOO_LARGE) {
                throw unreadable;
            }
        }
        try {
            new RecordScanner(BatchSizes.BYTES_MAX)
                    .scan(batch, RecordDecompressor.DEFAULT_LIMIT_BYTES, (offset, timestampMs, hasKey) -> true);
        } catch (LograftException refused) {
            return null;
        }
        streamed = new StreamedRecords(batch);
        return streamed;
    }

    /** The batch that was last read with only these records; null if that would be too large to replicate. */
    ByteBuffer rewrite(RecordBatch batch, BitSet kept, long deleteHorizonMs) {
        // Timestamps can take more bytes after a rewrite, and fewer records can compress worse.
        int bytesMax = Math.min(
                BatchSizes.BYTES_MAX + BatchSizes.ENVELOPE_BYTES / 2, Math.max(BYTES_MAX, batch.sizeInBytes()) / 2 * 3);
        if (streamed != null) {
            closeStream();
            return StreamedRecords.rewrite(batch, kept, deleteHorizonMs, bytesMax);
        }
        ByteBuffer rewritten = rewriter.rewrite(batch, kept, deleteHorizonMs);
        return rewritten.remaining() <= bytesMax ? rewritten : null;
    }

    private void closeStream() {
        if (streamed != null) {
            streamed.close();
            streamed = null;
        }
    }

    @Override
    public void close() {
        closeStream();
        rewriter.close();
    }
}
