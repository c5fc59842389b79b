package io.lograft.client.core.queue;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.LeaseBatch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One delivery of a record. */
public final class LeasedRecord {
    private final int partition;
    private final int deliveryCount;
    private final int lockMs;
    private final long offset;
    private final long timestampMs;
    private final byte @Nullable [] key;
    private final byte @Nullable [] value;
    private final List<RecordHeader> headers;

    private LeasedRecord(LeaseBatch batch, RecordCursor record) {
        this.partition = batch.getPartition();
        this.deliveryCount = batch.getDeliveryCount();
        this.lockMs = batch.getLockMs();
        this.offset = record.offset();
        this.timestampMs = record.timestamp();
        this.key = record.key();
        this.value = record.value();
        this.headers = List.copyOf(record.headers());
    }

    /** Throws {@code CORRUPT_BATCH} if a batch cannot be read. */
    static List<LeasedRecord> decode(List<LeaseBatch> batches) {
        RecordCursor cursor = new RecordCursor();
        List<LeasedRecord> records = new ArrayList<>();
        for (LeaseBatch batch : batches) {
            RecordBatch received = RecordBatch.of(batch.getBatch().asReadOnlyByteBuffer());
            if (!received.crcMatches()) {
                throw new LograftException(
                        ErrorCode.CORRUPT_BATCH,
                        "the batch at offset " + received.baseOffset() + " of partition " + batch.getPartition()
                                + " arrived with a wrong checksum; if this repeats, check the network");
            }
            cursor.reset(received);

            while (cursor.next()) {
                records.add(new LeasedRecord(batch, cursor));
            }
        }
        return records;
    }

    public int partition() {
        return partition;
    }

    public long offset() {
        return offset;
    }

    public int deliveryCount() {
        return deliveryCount;
    }

    public int lockMs() {
        return lockMs;
    }

    public long timestampMs() {
        return timestampMs;
    }

    public byte @Nullable [] key() {
        return key;
    }

    public byte @Nullable [] value() {
        return value;
    }

    public List<RecordHeader> headers() {
        return headers;
    }
}
