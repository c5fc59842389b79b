package io.lograft.features.queues.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.features.queues.window.Taken;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCompressor;
import io.lograft.proto.batch.RecordCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SparseBatchesTest {
    @Test
    void aWorkerGetsOnlyItsRecordsOfEachBatchWithTheirOffsetsAndTimes() {
        List<ByteBuffer> reduced = reduce(new RecordCursor(), List.of(batch(0, false), batch(100, false)), 3, 70, 199);

        List<String> records = new ArrayList<>();
        for (ByteBuffer bytes : reduced) {
            assertTrue(RecordBatch.of(bytes).crcMatches());
            for (RecordCursor cursor = new RecordCursor().reset(RecordBatch.of(bytes)); cursor.next(); ) {
                records.add(cursor.offset() + "@" + cursor.timestamp() + "=" + cursor.key()[0]);
            }
        }
        assertEquals(List.of("3@1003=3", "70@1070=70", "199@1099=99"), records);
    }

    @Test
    void aBatchThatIsMostlyAcquiredIsSentAsItIs() {
        ByteBuffer batch = batch(0, false);
        assertSame(
                batch,
                reduce(
                                new RecordCursor(),
                                List.of(batch),
                                LongStream.range(0, 50).toArray())
                        .get(0));
    }

    @Test
    void aCompressedBatchIsReplacedOnlyByAMuchSmallerExcerpt() {
        ByteBuffer batch = batch(0, true);
        assertSame(
                batch,
                reduce(
                                new RecordCursor(),
                                List.of(batch),
                                LongStream.range(0, 40).toArray())
                        .get(0));
        assertEquals(
                1,
                RecordBatch.of(reduce(new RecordCursor(), List.of(batch), 5).get(0))
                        .recordCount());
    }

    @Test
    void aBatchThatTheNodeCannotDecompressIsLeftToTheClient() {
        ByteBuffer batch = batch(0, true);
        assertSame(batch, reduce(new RecordCursor(1_000), List.of(batch), 5).get(0));
    }

    private static List<ByteBuffer> reduce(RecordCursor cursor, List<ByteBuffer> batches, long... offsets) {
        List<Taken.Delivery> acquired = LongStream.of(offsets)
                .mapToObj(offset -> new Taken.Delivery(offset, 1, false))
                .toList();
        TopicIdPartition id = new TopicIdPartition(new TopicId(1, 2), 0);
        return SparseBatches.reduce(new Fetched.Part(id, batches, acquired, 1_000), cursor)
                .batches();
    }

    private static ByteBuffer batch(long baseOffset, boolean compressed) {
        BatchBuilder builder = new BatchBuilder(1_024, 1 << 20);
        for (int i = 0; i < 100; i++) {
            assertTrue(builder.tryAppend(1_000 + i, new byte[] {(byte) i}, new byte[100], List.of()));
        }
        if (compressed) {
            try (RecordCompressor gzip = RecordCompressor.of(Compression.GZIP)) {
                builder.compress(gzip);
            }
        }
        ByteBuffer batch = builder.build(-1, (short) -1, -1);
        RecordBatch.of(batch).stamp(baseOffset, 0);
        return batch;
    }
}
