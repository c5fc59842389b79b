package io.lograft.broker.partition;

import io.lograft.base.ReadBuffers;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.dataplane.api.FetchSubscription;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * One read of one partition under a memory limit. It reserves memory before the data plane allocates any, holds none while it waits for records,
 * and brings its outcome to its owner's loop. Both front ends and the queues read through it, and keep their own schedulers.
 *
 * <p>The owner calls {@link #start} and {@link #cancel}. The data plane calls the other methods, on its own threads.
 */
public final class PartitionReader implements FetchSubscription.Reader {
    /** Where the read's bytes are charged. Called on any thread. */
    public interface Memory {
        /** Grows to at least this size, if that needs no waiting. */
        boolean tryGrowTo(int totalBytes);

        /** The read has ended without records. */
        void release();

        /** The read waits, and needs no memory until it asks again. */
        default void pause() {
            release();
        }

        static Memory of(MemoryPool.Reservation reservation) {
            return new Memory() {
                @Override
                public boolean tryGrowTo(int totalBytes) {
                    return reservation.tryGrowTo(totalBytes);
                }

                @Override
                public void release() {
                    reservation.release();
                }
            };
        }
    }

    /** The offsets of the partition when it was read; each is -1 if it is not known. */
    public record Bounds(long highWatermark, long lastStableOffset, long logStartOffset) {
        public static final Bounds UNKNOWN = new Bounds(-1, -1, -1);
    }

    /** Takes the outcome on the owner's loop. Unless the read is cancelled, it ends with exactly one of the first three methods. */
    public interface Receiver {
        /** The memory and the buffer now belong to the receiver. */
        void onBatches(List<ByteBuffer> batches, long nextOffset, Bounds bounds);

        /** Nothing was read. A later read of the same subscription starts at the same offset, and needs this much memory. */
        void onNoMemory(int neededBytes, Bounds bounds);

        void onEnd(FetchSubscription.End end);

        /** Whether {@link #onParked} is to be called, which costs a task. Asked on the partition's loop. */
        default boolean watchesParking() {
            return false;
        }

        /** The read waits for records, or for tiered storage. */
        default void onParked(Bounds bounds) {}

        /** As {@link FetchSubscription.Reader#readsAgain}, on any thread. */
        default boolean readsAgain(long nextOffset) {
            return false;
        }
    }

    private final FetchSubscription source;
    private final Executor owner;
    private final Memory memory;
    private final ReadBuffers.Loan buffer;
    private final Receiver receiver;

    // Guarded by this.
    private boolean cancelled;
    private int askedBytes;

    /** Owned by the partition's loop. */
    private Bounds bounds = Bounds.UNKNOWN;

    /** {@code owner} runs a task on the owner's loop. */
    public PartitionReader(
            FetchSubscription source, Executor owner, Memory memory, ReadBuffers.Loan buffer, Receiver receiver) {
        this.source = source;
        this.owner = owner;
        this.memory = memory;
        this.buffer = buffer;
        this.receiver = receiver;
    }

    /** Reads up to this many bytes, or one larger batch. Called once. */
    public void start(int maxBytes) {
        source.read(Math.max(1, maxBytes), this);
    }

    /** Closes the subscription, and releases the memory. The receiver is not called any more. */
    public void cancel() {
        synchronized (this) {
            cancelled = true;
        }
        memory.release();
        source.close();
    }

    @Override
    public synchronized boolean reserve(int bytes) {
        askedBytes = bytes;
        return !cancelled && memory.tryGrowTo(bytes);
    }

    private synchronized int askedBytes() {
        return askedBytes;
    }

    private synchronized boolean isCancelled() {
        return cancelled;
    }

    @Override
    public ReadBuffers.Loan buffer() {
        return buffer;
    }

    @Override
    public boolean readsAgain(long nextOffset) {
        return receiver.readsAgain(nextOffset);
    }

    @Override
    public void onBounds(long highWatermark, long lastStableOffset, long logStartOffset) {
        bounds = new Bounds(highWatermark, lastStableOffset, logStartOffset);
    }

    @Override
    public void onParked() {
        memory.pause();
        if (receiver.watchesParking()) {
            Bounds seen = bounds;
            owner.execute(() -> {
                if (!isCancelled()) {
                    receiver.onParked(seen);
                }
            });
        }
    }

    @Override
    public void onNoMemory() {
        memory.release();
        Bounds seen = bounds;
        finish(() -> receiver.onNoMemory(askedBytes(), seen));
    }

    @Override
    public void onBatches(List<ByteBuffer> batches, long nextOffset, long highWatermark, long logStartOffset) {
        Bounds seen = new Bounds(highWatermark, bounds.lastStableOffset(), logStartOffset);
        finish(() -> receiver.onBatches(batches, nextOffset, seen));
    }

    @Override
    public void onEnd(FetchSubscription.End end) {
        memory.release();
        finish(() -> receiver.onEnd(end));
    }

    private void finish(Runnable outcome) {
        owner.execute(() -> {
            if (isCancelled()) {
                buffer.release();
            } else {
                outcome.run();
            }
        });
    }
}
