package io.lograft.kafka.wire;

import io.lograft.broker.memory.MemoryPool;
import java.nio.ByteBuffer;

/**
 * One request, without its length prefix.
 *
 * @param bytes valid only during the call that delivers the frame
 * @param memory covers the frame; the receiver releases it
 */
public record Frame(ByteBuffer bytes, MemoryPool.Reservation memory) {
    /** Well above the largest batch, so that an oversized batch gets an error that its producer can act on. */
    public static final int BYTES_MAX = 32 << 20;

    /** API key, version, correlation ID and the length of the client ID. */
    public static final int BYTES_MIN = 10;
}
