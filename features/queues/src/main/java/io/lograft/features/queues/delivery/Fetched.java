package io.lograft.features.queues.delivery;

import io.lograft.base.TopicIdPartition;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.request.Refusal;
import io.lograft.features.queues.window.Taken;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/**
 * The result of a fetch: records that are locked for the session, and why partitions could not be read.
 *
 * @param contended whether other workers were waiting at each of the partitions
 * @param memory covers the batches; the receiver releases it
 */
public record Fetched(
        List<Part> parts,
        Map<TopicIdPartition, Refusal> refused,
        boolean contended,
        boolean hasSuspect,
        MemoryPool.Reservation memory) {
    /** The size of the batches. */
    public long bytes() {
        return parts.stream()
                .flatMap(part -> part.batches().stream())
                .mapToLong(ByteBuffer::remaining)
                .sum();
    }

    /** Records of one partition, and the batches that hold them, one to a buffer. */
    public record Part(TopicIdPartition id, List<ByteBuffer> batches, List<Taken.Delivery> records, int lockMs) {}
}
