package io.lograft.kafka.produce;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.broker.memory.InFlightBudget;
import io.lograft.kafka.request.TopicRef;
import io.lograft.proto.batch.RecordBatch;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class FirstSequencesTest {
    private static final FirstSequences.Key KEY = new FirstSequences.Key(TopicRef.named("t"), 0, 5);

    private final InFlightBudget memory = new InFlightBudget(1 << 20);
    private final FirstSequences sequences = new FirstSequences(memory);

    @Test
    void aBatchThatIsNeverRetriedHereStopsBlockingLaterOnes() {
        assertTrue(mayStart(7, 0));
        assertFalse(mayStart(8, FirstSequences.EXPIRY_MS - 1));
        assertTrue(mayStart(100, FirstSequences.EXPIRY_MS));
        assertFalse(mayStart(101, FirstSequences.EXPIRY_MS));
    }

    @Test
    void anAcknowledgementDoesNotLetANewBatchOvertakeOneInFlight() {
        assertTrue(mayStart(7, 0));
        assertFalse(mayStart(8, 0));
        sequences.onAcknowledged(KEY, batch(0, 7), FirstSequences.EXPIRY_MS - 1);

        assertFalse(mayStart(9, FirstSequences.EXPIRY_MS));
        assertTrue(mayStart(8, FirstSequences.EXPIRY_MS));
    }

    @Test
    void nothingIsKeptOnceTheNewestBatchIsAcknowledged() {
        assertTrue(mayStart(7, 0));
        assertFalse(mayStart(8, 0));
        sequences.onAcknowledged(KEY, batch(0, 7), 0);
        sequences.onAcknowledged(KEY, batch(0, 8), 0);

        assertEquals(0, memory.bytesInFlight());
        assertTrue(mayStart(20, 0));
    }

    @Test
    void anAcknowledgementOfAnEarlierEpochChangesNothing() {
        assertEquals(FirstSequences.Start.YES, sequences.mayStart(KEY, batch(1, 0), false, 0, 0));
        sequences.onAcknowledged(KEY, batch(0, 0), 0);

        assertEquals(FirstSequences.Start.NO, sequences.mayStart(KEY, batch(1, 1), false, 0, 0));
    }

    @Test
    void aRetryDoesNotForgetTheBatchesBehindIt() {
        assertTrue(mayStart(7, 0));
        assertFalse(mayStart(8, 0));
        assertTrue(mayStart(7, 0));
        sequences.onAcknowledged(KEY, batch(0, 7), 0);

        assertFalse(mayStart(9, 0));
        assertTrue(mayStart(8, 0));
    }

    @Test
    void sequenceZeroFollowsTheHighestOne() {
        assertTrue(mayStart(Integer.MAX_VALUE, 0));
        assertFalse(mayStart(0, 0));
        sequences.onAcknowledged(KEY, batch(0, Integer.MAX_VALUE), 0);

        assertFalse(mayStart(1, 0));
        assertTrue(mayStart(0, 0));
    }

    @Test
    void anAttemptInAnEarlierLeaderEpochDoesNotCount() {
        for (int leaderEpoch : new int[] {1, 3}) {
            assertEquals(FirstSequences.Start.NOT_YET, sequences.mayStart(KEY, batch(0, 7), true, leaderEpoch, 0));
            assertEquals(FirstSequences.Start.NOT_YET, sequences.mayStart(KEY, batch(0, 8), true, leaderEpoch, 0));
        }
        assertEquals(FirstSequences.Start.YES, sequences.mayStart(KEY, batch(0, 7), true, 3, 0));
    }

    @Test
    void anAbandonedBatchReleasesItsMemory() {
        sequences.mayStart(new FirstSequences.Key(KEY.topic(), 1, 5), batch(0, 7), false, 0, 0);

        assertTrue(mayStart(7, FirstSequences.EXPIRY_MS));
        assertEquals(KEY.bytes(), memory.bytesInFlight());
    }

    private boolean mayStart(int sequence, long nowMs) {
        return sequences.mayStart(KEY, batch(0, sequence), false, 0, nowMs) == FirstSequences.Start.YES;
    }

    private static RecordBatch batch(int epoch, int sequence) {
        return RecordBatch.of(MemoryRecords.withIdempotentRecords(
                        Compression.NONE, 5, (short) epoch, sequence, new SimpleRecord(new byte[1]))
                .buffer());
    }
}
