package io.lograft.features.tiering.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.EmptyBatch;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Three batches of two offsets each, of which the second is aborted. */
final class BlockTest {
    private final ByteBuffer batches =
            ByteBuffer.allocate(1_000).put(batch(0)).put(batch(2)).put(batch(4)).flip();
    private final Block block = new Block(batches, BitSet.valueOf(new byte[] {2}));

    private static ByteBuffer batch(long offset) {
        BatchBuilder builder = new BatchBuilder(128, 128);
        builder.tryAppend(0, null, null, List.of());
        builder.tryAppend(0, null, null, List.of());
        RecordBatch batch = RecordBatch.of(builder.build(7, (short) 0, 0));
        batch.stamp(offset, 1);
        return Block.bytesOf(batch);
    }

    @Test
    void aReadHasWholeBatchesFromItsOffsetUpToItsBound() {
        assertEquals(List.of(batch(2), batch(4)), block.select(3, 6, 1_000, false));
        assertEquals(List.of(batch(2)), block.select(2, 5, 1_000, false));
    }

    @Test
    void theFirstBatchMayExceedTheLimit() {
        assertEquals(List.of(batch(0)), block.select(0, 6, 1, false));
    }

    @Test
    void aCommittedReadGetsAnEmptyBatchForAnAbortedOne() {
        assertEquals(List.of(EmptyBatch.of(2, 4, 1), batch(4)), block.select(2, 6, 1_000, true));
    }
}
