package io.lograft.kafka.produce;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.broker.memory.InFlightBudget;
import io.lograft.kafka.request.TopicRef;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class FirstSequencesTest {
    private final FirstSequences sequences = new FirstSequences(new InFlightBudget(1 << 20));

    @Test
    void aBatchThatIsNeverRetriedHereStopsBlockingLaterOnes() {
        assertTrue(mayStart(7, 0));
        assertFalse(mayStart(8, FirstSequences.EXPIRY_MS - 1));
        assertTrue(mayStart(100, FirstSequences.EXPIRY_MS));
        assertFalse(mayStart(101, FirstSequences.EXPIRY_MS));
    }

    private boolean mayStart(int sequence, long nowMs) {
        ByteBuffer batch = MemoryRecords.withIdempotentRecords(
                        Compression.NONE, 5, (short) 0, sequence, new SimpleRecord(new byte[1]))
                .buffer();
        return sequences.mayStart(new FirstSequences.Key(TopicRef.named("t"), 0), RecordBatch.of(batch), false, nowMs)
                == FirstSequences.Start.YES;
    }
}
