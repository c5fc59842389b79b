package io.lograft.features.queues.delivery;

import com.google.protobuf.UnsafeByteOperations;
import io.lograft.features.queues.window.Taken;
import io.lograft.proto.batch.BatchExcerpt;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.v1.LeaseBatch;
import io.lograft.proto.v1.LeaseResponse;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the records of one gRPC response, up to about a number of decoded bytes. Used once. */
final class LeaseBatches {
    private final LeaseResponse.Builder response = LeaseResponse.newBuilder();
    private final LeaseBatch.Builder message = LeaseBatch.newBuilder();
    private @Nullable BatchExcerpt excerpt;
    private long baseOffset;
    private long bytesLeft;

    LeaseBatches(int bytesMax) {
        this.bytesLeft = bytesMax;
    }

    boolean hasSpace() {
        return bytesLeft > 0;
    }

    void add(Fetched.Part part, Taken.Delivery delivery, RecordBatch batch, RecordCursor record, long bytes) {
        BatchExcerpt current = excerpt;
        if (current == null
                || batch.baseOffset() != baseOffset
                || delivery.count() != message.getDeliveryCount()
                || part.id().partition() != message.getPartition()) {
            endBatch();
            baseOffset = batch.baseOffset();
            message.setPartition(part.id().partition())
                    .setDeliveryCount(delivery.count())
                    .setLockMs(part.lockMs());
            long expectedBytes =
                    (long) batch.sizeInBytes() * runLength(part.records(), delivery, batch) / batch.recordCount();
            current = new BatchExcerpt(batch, (int) Math.min(bytesLeft, expectedBytes));
            excerpt = current;
            bytesLeft -= BatchLayout.RECORDS;
        }
        current.add(record);
        bytesLeft -= bytes;
    }

    /** How many records share a message with this first one. */
    private static int runLength(List<Taken.Delivery> records, Taken.Delivery first, RecordBatch batch) {
        int start = Collections.binarySearch(records, first, Comparator.comparingLong(Taken.Delivery::offset));
        long nextOffset = batch.nextOffset();
        int end = start;
        while (end < records.size()
                && records.get(end).offset() < nextOffset
                && records.get(end).count() == first.count()) {
            end++;
        }
        return end - start;
    }

    private void endBatch() {
        if (excerpt != null) {
            response.addBatches(message.setBatch(UnsafeByteOperations.unsafeWrap(excerpt.build()))
                    .build());
            excerpt = null;
        }
    }

    LeaseResponse build() {
        endBatch();
        return response.setFull(!hasSpace()).build();
    }
}
