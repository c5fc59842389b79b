package io.lograft.kafka.fetch;

import io.lograft.base.EventLoop;
import io.lograft.base.ReadBuffers;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.partition.PartitionReader;
import io.lograft.dataplane.api.FetchSubscription;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One read of one partition. If it finds no records it stays parked without memory, and only signals when records arrive, so a
 * consumer that stops fetching holds none.  Owned by the connection's loop.
 */
final class PartitionRead implements PartitionReader.Receiver {
    /** Told the outcome of the read, once. */
    interface Outcome {
        /** The memory and the read's buffer now belong to the receiver. */
        void onBatches(List<ByteBuffer> batches, long nextOffset, MemoryPool.Reservation memory);

        /** The stored batches need {@code neededBytes} of memory, and their translation {@code extraBytes} more. */
        void onRefused(int neededBytes, int extraBytes);

        void onParked();

        void onEnd(FetchSubscription.End end);
    }

    private final SessionPartition partition;
    private final MemoryPool.Reservation memory;
    private final FetchSession session;
    private final Allowance allowance = new Allowance();
    private final PartitionReader reader;

    private @Nullable Outcome outcome;

    PartitionRead(
            SessionPartition partition,
            FetchSubscription source,
            EventLoop loop,
            MemoryPool.Reservation memory,
            ReadBuffers.Loan buffer,
            FetchSession session) {
        this.partition = partition;
        this.memory = memory;
        this.session = session;
        this.reader = new PartitionReader(source, loop, allowance, buffer, this);
    }

    /** Reads up to {@code maxBytes}, or one larger batch, unless that takes more memory than {@code memoryBytesMax}. */
    void start(int maxBytes, int memoryBytesMax, Outcome receiver) {
        outcome = receiver;
        allowance.set(memoryBytesMax);
        reader.start(maxBytes);
    }

    void cancel() {
        outcome = null;
        reader.cancel();
    }

    @Override
    public boolean watchesParking() {
        return true;
    }

    @Override
    public void onParked(PartitionReader.Bounds bounds) {
        report(true, bounds, Outcome::onParked);
    }

    @Override
    public void onNoMemory(int neededBytes, PartitionReader.Bounds bounds) {
        report(false, bounds, receiver -> receiver.onRefused(neededBytes, 0));
    }

    @Override
    public void onBatches(List<ByteBuffer> batches, long nextOffset, PartitionReader.Bounds bounds) {
        report(false, bounds, receiver -> receiver.onBatches(batches, nextOffset, memory));
    }

    @Override
    public void onEnd(FetchSubscription.End end) {
        report(false, PartitionReader.Bounds.UNKNOWN, receiver -> receiver.onEnd(end));
    }

    private void report(boolean parked, PartitionReader.Bounds bounds, Consumer<Outcome> event) {
        if (bounds.highWatermark() >= 0) {
            partition.onBounds(bounds.highWatermark(), bounds.lastStableOffset(), bounds.logStartOffset());
        } else {
            partition.checked = false;
        }
        if (!parked) {
            partition.read = null;
        }
        Outcome receiver = outcome;
        outcome = null;
        if (receiver != null) {
            event.accept(receiver);
        } else if (!parked) {
            session.wake(partition);
        } else if (partition.changed) {
            session.idleChanged().add(partition);
        }
    }

    /** The memory that the request allows. A read that has parked gets none, so that new records only wake the session. Thread-safe. */
    private final class Allowance implements PartitionReader.Memory {
        private int allowedBytes;

        synchronized void set(int bytes) {
            allowedBytes = bytes;
        }

        @Override
        public synchronized boolean tryGrowTo(int totalBytes) {
            return totalBytes <= allowedBytes && memory.tryGrowTo(totalBytes);
        }

        @Override
        public void release() {
            set(0);
            if (memory.bytes() > 0) {
                memory.release();
            }
        }
    }
}
