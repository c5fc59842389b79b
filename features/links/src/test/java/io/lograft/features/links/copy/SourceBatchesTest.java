package io.lograft.features.links.copy;

import static io.lograft.base.sim.Refusals.assertMentions;
import static io.lograft.base.sim.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.EmptyBatch;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SourceBatchesTest {
    private static RecordBatch batch(long offset) {
        return FakeSource.batch(offset, 2, 7, 0);
    }

    private static List<Long> offsets(List<RecordBatch> batches) {
        return batches.stream().map(RecordBatch::baseOffset).toList();
    }

    @Test
    void aPartialBatchAtTheEndIsLeftForTheNextFetch() {
        ByteBuffer both = FakeSource.bytes(batch(0), batch(2));
        assertEquals(List.of(0L, 2L), offsets(SourceBatches.of(both)));
        for (int length = batch(0).sizeInBytes(); length < both.limit(); length++) {
            assertEquals(List.of(0L), offsets(SourceBatches.of(both.slice(0, length))));
        }
    }

    @Test
    void aWrongChecksumIsRefused() {
        ByteBuffer damaged = FakeSource.bytes(batch(4));
        damaged.put(damaged.limit() - 2, (byte) 9);
        assertRefused(ErrorCode.CORRUPT_BATCH, "checksum at offset 4", () -> SourceBatches.of(damaged));
    }

    @Test
    void anOldFormatStopsThePartitionOnceTheBatchesBeforeItAreCopied() {
        int second = batch(0).sizeInBytes();
        ByteBuffer mixed = FakeSource.bytes(batch(0), batch(2)).put(second + BatchLayout.MAGIC, (byte) 1);
        assertEquals(List.of(0L), offsets(SourceBatches.of(mixed)));
        assertMentions(
                "offset 2 has message format 1",
                assertThrows(Stop.class, () -> SourceBatches.of(mixed.position(second))));
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, Long.MIN_VALUE, 1L << 40, Long.MAX_VALUE})
    void aDamagedBaseOffsetIsRefusedAlthoughTheChecksumMatches(long offset) {
        assertRefused(
                ErrorCode.CORRUPT_BATCH,
                "at offset " + offset + " with a high watermark of 10",
                () -> SourceBatches.of(FakeSource.fetched(10, batch(0), batch(offset))));
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MIN_VALUE, -13, -12, 0, 8, Integer.MAX_VALUE})
    void aDamagedLengthIsNoDefect(int length) {
        ByteBuffer damaged = FakeSource.bytes(batch(0)).putInt(Long.BYTES, length);
        try {
            assertEquals(List.of(), SourceBatches.of(damaged));
        } catch (LograftException refused) {
            assertEquals(ErrorCode.CORRUPT_BATCH, refused.code());
        }
    }

    @Test
    void aBatchALittleBeyondTheHighWatermarkIsAccepted() {
        assertEquals(List.of(12L), offsets(SourceBatches.of(FakeSource.fetched(10, batch(12)))));
    }

    @Test
    void theErrorOfAReadIsThrown() {
        Source.Fetched failed = new Source.Fetched(ErrorCode.NOT_READY, "no leader", -1, -1, ByteBuffer.allocate(0));
        assertRefused(ErrorCode.NOT_READY, "no leader", () -> SourceBatches.of(failed));
    }

    @Test
    void gapsAndEmptyBatchesShowThatRecordsWereRemoved() {
        assertFalse(SourceBatches.lackRecords(List.of(batch(0), batch(2)), 1));
        assertTrue(SourceBatches.lackBatches(List.of(batch(2)), 1));
        assertTrue(SourceBatches.lackBatches(List.of(batch(0), batch(3)), 0));
        assertTrue(SourceBatches.lackBatches(List.of(RecordBatch.of(EmptyBatch.of(0, 2, 0))), 0));
    }
}
