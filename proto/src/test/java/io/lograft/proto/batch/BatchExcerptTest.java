package io.lograft.proto.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BatchExcerptTest {
    private static RecordBatch stored(Compression compression) {
        BatchBuilder builder = new BatchBuilder(64, 1 << 20);
        for (int i = 0; i < 50; i++) {
            builder.tryAppend(
                    1_000 + i, null, ("value " + i).getBytes(UTF_8), List.of(new RecordHeader("h" + i, null)));
        }
        if (compression != Compression.NONE) {
            try (RecordCompressor compressor = RecordCompressor.of(compression)) {
                builder.compress(compressor);
            }
        }
        RecordBatch batch = RecordBatch.of(
                builder.build(BatchLayout.NO_PRODUCER_ID, BatchLayout.NO_PRODUCER_EPOCH, BatchLayout.NO_SEQUENCE));
        batch.stamp(700, 3);
        assertEquals(compression, batch.compression());
        return batch;
    }

    private static List<String> excerpt(RecordBatch source, Long... offsets) {
        BatchExcerpt excerpt = new BatchExcerpt(source, 0);
        RecordCursor cursor = new RecordCursor().reset(source);
        while (cursor.next()) {
            if (List.of(offsets).contains(cursor.offset())) {
                excerpt.add(cursor);
            }
        }
        RecordBatch copy = RecordBatch.of(excerpt.build());
        assertTrue(copy.crcMatches());
        assertEquals(Compression.NONE, copy.compression());
        List<String> records = new ArrayList<>();
        cursor.reset(copy);
        while (cursor.next()) {
            records.add(cursor.offset() + " " + cursor.timestamp() + " " + new String(cursor.value(), UTF_8) + " "
                    + cursor.headers().get(0).key());
        }
        return records;
    }

    @ParameterizedTest
    @EnumSource
    void recordsKeepTheirOffsetsTimestampsAndContent(Compression compression) {
        assertEquals(
                List.of("701 1001 value 1 h1", "702 1002 value 2 h2", "749 1049 value 49 h49"),
                excerpt(stored(compression), 701L, 702L, 749L));
    }

    @Test
    void theLogAppendTimeHolds() {
        RecordBatch source = stored(Compression.NONE);
        source.setLogAppendTime(5_000);
        assertEquals(List.of("707 5000 value 7 h7"), excerpt(source, 707L));
    }
}
