package io.lograft.features.links.kafka;

import io.lograft.broker.memory.MemoryPool;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Charges the responses of all sources to one of the node's pools, from their first byte. Fetches ask for a quarter of it in all, but may get more. While responses hold half, only
 * small ones are read. Thread-safe.
 */
public final class ResponseMemory implements org.apache.kafka.common.memory.MemoryPool {
    private static final int SMALL_BYTES_MAX = 64 << 10;

    private final MemoryPool pool;
    private final MemoryPool.Reservation held;
    private final int responseBytesMax;

    public ResponseMemory(MemoryPool pool, int responseBytesMax) {
        this.pool = pool;
        this.held = pool.newReservation();
        this.responseBytesMax = responseBytesMax;
    }

    int responseBytesMax() {
        return responseBytesMax;
    }

    @Override
    public synchronized @Nullable ByteBuffer tryAllocate(int bytes) {
        if (bytes > SMALL_BYTES_MAX && isOutOfMemory()) {
            return null;
        }
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        held.charge(bytes);
        return buffer;
    }

    @Override
    public void release(ByteBuffer buffer) {
        held.release(buffer.capacity());
    }

    @Override
    public long size() {
        return pool.limitBytes() / 2;
    }

    @Override
    public long availableMemory() {
        return size() - held.bytes();
    }

    @Override
    public boolean isOutOfMemory() {
        return availableMemory() <= 0;
    }
}
