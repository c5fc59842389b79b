package io.lograft.features.queues.delivery;

import io.lograft.base.LograftException;
import io.lograft.features.queues.window.Taken;
import io.lograft.proto.batch.BatchExcerpt;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reduces batches to the records that a Kafka worker has acquired. Its client skips the others, but with key order or many workers
 * they can be nearly all of the bytes. Pure, but for the cursor.
 */
final class SparseBatches {
    private SparseBatches() {}

    /** A batch is replaced only by an excerpt of at most half its size, so the excerpts need no memory of their own. */
    static Fetched.Part reduce(Fetched.Part part, RecordCursor cursor) {
        List<ByteBuffer> batches = new ArrayList<>(part.batches().size());
        List<Taken.Delivery> records = part.records();
        int next = 0;
        for (ByteBuffer bytes : part.batches()) {
            RecordBatch batch = RecordBatch.of(bytes);
            int first = next;
            while (next < records.size() && records.get(next).offset() < batch.nextOffset()) {
                next++;
            }
            boolean sparse = next > first && 2 * (next - first) < batch.recordCount();
            batches.add(sparse ? excerpt(bytes, records.subList(first, next), cursor) : bytes);
        }
        return new Fetched.Part(part.id(), batches, records, part.lockMs());
    }

    private static ByteBuffer excerpt(ByteBuffer bytes, List<Taken.Delivery> wanted, RecordCursor cursor) {
        RecordBatch batch = RecordBatch.of(bytes);
        BatchExcerpt excerpt =
                new BatchExcerpt(batch, (int) ((long) batch.sizeInBytes() * wanted.size() / batch.recordCount()));
        long bytesLeft = batch.sizeInBytes() / 2;
        int next = 0;
        try {
            cursor.reset(batch);
            while (next < wanted.size() && cursor.next()) {
                if (cursor.offset() == wanted.get(next).offset()) {
                    bytesLeft -= cursor.recordBytes();
                    if (bytesLeft < 0) {
                        return bytes;
                    }
                    excerpt.add(cursor);
                    next++;
                }
            }
        } catch (LograftException tooLargeOrDamaged) {
            // The client may have the memory for it, and otherwise reports the cause itself.
            return bytes;
        }
        // A record is missing if compaction removed it. The client finds that out from the whole batch.
        return next == wanted.size() ? excerpt.build() : bytes;
    }
}
