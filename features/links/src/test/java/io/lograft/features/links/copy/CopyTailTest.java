package io.lograft.features.links.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.dataplane.api.MirrorLogs;
import io.lograft.dataplane.api.Mirroring;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import io.lograft.proto.v1.ActiveProducer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CopyTailTest {
    private static final long LOCAL = 7;
    private static final long MIRRORED = LOCAL | Mirroring.PRODUCER_BIT;
    private static final short EPOCH = 0;

    @Test
    void aLocalTransactionKeepsItsProducerIdUntilItsMarker() {
        CopyTail tail = withLocalTransaction();
        RecordBatch marker = RecordBatch.of(TransactionMarker.of(MIRRORED, EPOCH, true, 0, 0));
        marker.stamp(2, 0);

        List<Long> ids = copy(tail, transactional(1, MIRRORED), marker, transactional(3, MIRRORED));

        assertEquals(List.of(LOCAL, LOCAL, MIRRORED), ids);
        assertEquals(Set.of(MIRRORED), tail.open().keySet());
    }

    @Test
    void aProducerOfTheSourceWithTheSameIdDoesNotJoinALocalTransaction() {
        CopyTail tail = withLocalTransaction();

        assertEquals(List.of(MIRRORED), copy(tail, transactional(1, LOCAL)));
        assertEquals(Set.of(LOCAL, MIRRORED), tail.open().keySet());
    }

    private static CopyTail withLocalTransaction() {
        ActiveProducer open = ActiveProducer.newBuilder()
                .setProducerId(LOCAL)
                .setTransactionStartOffset(0)
                .build();
        return new CopyTail(new MirrorLogs.Position(0, 1, 1, false, List.of(open), null), 1);
    }

    private static RecordBatch transactional(long offset, long producerId) {
        BatchBuilder builder = new BatchBuilder(128, 128);
        builder.tryAppend(0, null, new byte[] {1}, List.of());
        RecordBatch batch = RecordBatch.of(builder.build(producerId, EPOCH, 0));
        batch.setTransactional();
        batch.stamp(offset, 0);
        return batch;
    }

    /** Returns the producer ID of each copied batch. */
    private static List<Long> copy(CopyTail tail, RecordBatch... batches) {
        List<Long> ids = new ArrayList<>();
        RecordBatch copied = new RecordBatch();
        for (CopyTail.Chunk chunk : tail.add(List.of(batches), 0, new HashSet<>())) {
            ByteBuffer buffer = chunk.batches();
            for (int at = 0; at < buffer.limit(); at = copied.endPosition()) {
                ids.add(copied.wrap(buffer, at).producerId());
            }
        }
        return ids;
    }
}
