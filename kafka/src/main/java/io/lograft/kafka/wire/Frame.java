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
    /** What every node takes after the login. */
    public static final int BYTES_MAX = 32 << 20;

    /** Kafka's default of {@code socket.request.max.bytes}. */
    private static final int KAFKA_BYTES_MAX = 100 << 20;

    /** API key, version, correlation ID and the length of the client ID. */
    public static final int BYTES_MIN = 10;

    /** Well above the node's largest batch, so that an oversized batch gets an error that its producer can act on. */
    public static int bytesMax(int batchBytesMax) {
        return Math.max(BYTES_MAX, Math.min(KAFKA_BYTES_MAX, batchBytesMax / 5 * 8));
    }
}
