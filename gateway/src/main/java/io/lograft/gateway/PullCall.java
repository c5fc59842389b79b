package io.lograft.gateway;

import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Timer;
import io.lograft.broker.request.RequestKind;
import io.lograft.client.core.queue.LeasedRecord;
import io.lograft.proto.v1.PullResponse;
import io.lograft.proto.v1.QueueRecord;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** One {@code Pull} that waits for records, and collects them briefly once it has some. Owned by its connection's loop. */
@NullMarked
final class PullCall {
    /** The time that the other leaders get after the first record. */
    private static final long GATHER_MS = 50;

    private static final long BYTES_MAX = 1 << 20;

    final CompletableFuture<PullResponse> result = new CompletableFuture<>();

    private final Gateway gateway;
    private final EventLoop loop;
    private final int recordsMax;
    private final BooleanSupplier cancelled;
    private final PullResponse.Builder response = PullResponse.newBuilder();
    private Timer timer = () -> {};
    private long bytes;

    PullCall(Gateway gateway, EventLoop loop, int recordsMax, BooleanSupplier cancelled) {
        this.gateway = gateway;
        this.loop = loop;
        this.recordsMax = recordsMax;
        this.cancelled = cancelled;
    }

    /** Replaces what happens if no record arrives. */
    void unlessRecordsWithin(long delayMs, Runnable task) {
        timer.cancel();
        timer = loop.schedule(delayMs, task);
    }

    /** The number of further records that it takes. A call that its caller has left ends here, so that it locks none. */
    int credit() {
        if (cancelled.getAsBoolean()) {
            finish();
        }
        return result.isDone() ? 0 : recordsMax - response.getRecordsCount();
    }

    boolean isEmpty() {
        return response.getRecordsCount() == 0;
    }

    /** Returns false if the record is left for another call. */
    boolean add(LeasedRecord leased, long lockId) {
        if (credit() == 0) {
            return false;
        }
        QueueRecord record = QueueMessages.record(leased).setLockId(lockId).build();
        if (isEmpty()) {
            unlessRecordsWithin(GATHER_MS, this::finish);
        } else if (bytes + record.getSerializedSize() > BYTES_MAX) {
            finish();
            return false;
        }
        response.addRecords(record);
        bytes += record.getSerializedSize();
        if (!gateway.fetched().take(record.getSerializedSize()) || credit() == 0) {
            finish();
        }
        return true;
    }

    /** Answers with the records that it has. */
    void finish() {
        if (!result.isDone()) {
            timer.cancel();
            gateway.fetched().release(bytes);
            gateway.listener().onBytes(RequestKind.SUBSCRIBE, bytes);
            result.complete(response.build());
        }
    }

    /** Records that are locked for it are still returned. */
    void fail(LograftException why) {
        if (isEmpty()) {
            timer.cancel();
            result.completeExceptionally(why);
        }
        finish();
    }
}
