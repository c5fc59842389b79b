package io.lograft.proto.batch;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The control batch that ends a transaction in a partition, in Kafka's format. The field for Kafka's coordinator epoch holds the
 * transaction's number, which tells a repeated marker from that of the next transaction.
 */
@NullMarked
public final class TransactionMarker {
    /** In place of a transaction number. */
    public static final int NO_NUMBER = -1;

    // Only brokers write markers, and compaction never rewrites them, so the fields are at fixed positions.
    private static final int TYPE = BatchLayout.RECORDS + 7;
    private static final int NUMBER = BatchLayout.RECORDS + 12;
    private static final int BYTES = BatchLayout.RECORDS + 17;

    private TransactionMarker() {}

    public static ByteBuffer of(long producerId, short producerEpoch, boolean commit, int number, long timestampMs) {
        BatchBuilder builder = new BatchBuilder(BYTES, BYTES);
        byte[] key = {0, 0, 0, (byte) (commit ? 1 : 0)};
        builder.tryAppend(
                timestampMs, key, ByteBuffer.allocate(6).putInt(2, number).array(), List.of());
        ByteBuffer batch = builder.build(producerId, producerEpoch, BatchLayout.NO_SEQUENCE);
        RecordBatch.of(batch).setAttribute(BatchLayout.TRANSACTIONAL_FLAG | BatchLayout.CONTROL_FLAG);
        return batch;
    }

    public static boolean is(RecordBatch batch) {
        return batch.isControl() && batch.hasProducerId() && batch.sizeInBytes() == BYTES;
    }

    public static boolean isCommit(RecordBatch marker) {
        return marker.buffer().getShort(marker.position() + TYPE) == 1;
    }

    public static int number(RecordBatch marker) {
        return marker.buffer().getInt(marker.position() + NUMBER);
    }

    /** Compares transaction numbers, which wrap. Every number is after {@link #NO_NUMBER}. */
    public static boolean isAfter(int number, int other) {
        return other == NO_NUMBER || (number - other) << 1 > 0;
    }
}
