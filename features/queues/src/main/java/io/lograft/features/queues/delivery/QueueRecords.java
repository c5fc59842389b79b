package io.lograft.features.queues.delivery;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.broker.request.Refusal;
import io.lograft.features.queues.window.Taken;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import java.nio.ByteBuffer;
import java.util.List;

/** Finds records in their batches. Pure, but for the cursor. */
final class QueueRecords {
    /** What a record or a header takes of memory beside its bytes. */
    private static final int OVERHEAD_BYTES = 64;

    private static final int HEADERS_MAX = 100_000;

    /** Told of each wanted record, in order. */
    interface Visitor {
        /** Returns whether to continue. {@code bytes} is what the record takes once it is decoded. */
        boolean onRecord(Taken.Delivery wanted, RecordBatch batch, RecordCursor record, long bytes);

        /** It was compacted away. */
        void onAbsent(Taken.Delivery wanted);

        void onUndecodable(Undecodable wanted);
    }

    private QueueRecords() {}

    /** Returns the number of wanted records that were visited. */
    static int decode(RecordCursor cursor, List<ByteBuffer> batches, List<Taken.Delivery> wanted, Visitor visitor) {
        int next = 0;
        for (ByteBuffer bytes : batches) {
            RecordBatch batch = RecordBatch.of(bytes);
            LograftException failure = null;
            try {
                cursor.reset(batch);
                while (next < wanted.size() && wanted.get(next).offset() < batch.nextOffset() && cursor.next()) {
                    while (next < wanted.size() && wanted.get(next).offset() < cursor.offset()) {
                        visitor.onAbsent(wanted.get(next++));
                    }
                    if (next < wanted.size()
                            && wanted.get(next).offset() == cursor.offset()
                            && !visit(batch, cursor, wanted.get(next++), visitor)) {
                        return next;
                    }
                }
            } catch (LograftException failed) {
                failure = failed;
            }
            int first = next;
            while (next < wanted.size() && wanted.get(next).offset() < batch.nextOffset()) {
                next++;
            }
            List<Taken.Delivery> rest = wanted.subList(first, next);
            if (failure == null) {
                rest.forEach(visitor::onAbsent);
            } else if (!rest.isEmpty()) {
                String why = failure.code() == ErrorCode.BATCH_TOO_LARGE
                        ? "the batch at offset " + batch.baseOffset()
                                + " is larger, decompressed, than the node's heap allows; raise the heap, or use Kafka's share consumer"
                        : String.valueOf(failure.getMessage());
                visitor.onUndecodable(new Undecodable(rest, true, new Refusal(failure.code(), why)));
            }
        }
        return next;
    }

    private static boolean visit(RecordBatch batch, RecordCursor cursor, Taken.Delivery wanted, Visitor visitor) {
        if (cursor.headerCount() > HEADERS_MAX) {
            String why = "the record at offset " + wanted.offset() + " has " + cursor.headerCount()
                    + " headers, and the limit for gRPC is " + HEADERS_MAX + "; use Kafka's share consumer";
            visitor.onUndecodable(new Undecodable(List.of(wanted), false, new Refusal(ErrorCode.BATCH_TOO_LARGE, why)));
            return true;
        }
        return visitor.onRecord(
                wanted, batch, cursor, cursor.recordBytes() + OVERHEAD_BYTES * (1L + cursor.headerCount()));
    }
}
