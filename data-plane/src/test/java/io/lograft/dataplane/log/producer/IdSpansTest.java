package io.lograft.dataplane.log.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.MessageIds;
import io.lograft.proto.batch.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdSpansTest {
    private static final long START_SECOND = 1_800_000_000;
    private static final int WEEK_SECONDS = 7 * 86_400;

    @Test
    void aSnapshotFindsTheStartOfAnyWindowWithoutMissingAnId() throws IOException {
        ProducerTable written = new ProducerTable();
        for (long offset = 0; offset < WEEK_SECONDS; offset += 7) {
            BatchBuilder builder = new BatchBuilder(100, 100);
            builder.tryAppend(0, null, null, List.of());
            RecordBatch batch = RecordBatch.of(builder.build(-1, (short) -1, -1));
            batch.stamp(offset, 0);
            MessageIds.stamp(batch, 1_000 * (START_SECOND + offset));
            written.update(batch, 0);
        }

        ProducerTable read = ProducerSnapshot.decode(
                ProducerSnapshot.encode(written, WEEK_SECONDS), WEEK_SECONDS, Path.of("snapshot"));

        for (long window : new long[] {70, 700, 7_000, 70_000}) {
            long scanned = WEEK_SECONDS - read.nextMessageId(0, START_SECOND + WEEK_SECONDS - window);
            assertTrue(scanned >= window && scanned <= 2 * window, scanned + " offsets for a window of " + window);
        }
        assertEquals(Long.MAX_VALUE, read.nextMessageId(0, START_SECOND + WEEK_SECONDS));
        assertEquals(Long.MAX_VALUE, read.below(70).nextMessageId(70, 0));
        assertEquals(69, read.below(70).nextMessageId(69, 0));
    }
}
