package io.lograft.dataplane.log.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ProducerTableTest {
    private final ProducerTable table = new ProducerTable();

    private void endTransaction(int number) {
        table.update(RecordBatch.of(TransactionMarker.of(7, (short) 3, true, number, 1)), 1);
    }

    @Test
    void aMarkerForEvictedRecordsLeavesItsProducerUnknown() {
        endTransaction(TransactionMarker.NO_NUMBER);
        assertEquals(0, table.size());
    }

    @Test
    void aCoordinatorsMarkerIsRemembered() {
        endTransaction(5);
        assertEquals(3, table.epochOf(7));
    }
}
