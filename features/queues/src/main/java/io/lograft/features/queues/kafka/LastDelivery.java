package io.lograft.features.queues.kafka;

import io.lograft.base.TopicIdPartition;
import io.lograft.features.queues.delivery.Fetched;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Shortens a session's waits while its last records are unacknowledged. Kafka's client sends no acknowledgement to a broker that has its fetch, and
 * fetches from no broker while one is unsent. Owned by the connection's loop.
 */
final class LastDelivery {
    private static final long WAIT_MS_MIN = 5;

    private final Map<TopicIdPartition, Long> lastOffsets = new HashMap<>();
    private long sentMs;

    void onFetched(List<Fetched.Part> parts, long nowMs) {
        if (!parts.isEmpty()) {
            lastOffsets.clear();
            sentMs = nowMs;
        }
        for (Fetched.Part part : parts) {
            lastOffsets.put(
                    part.id(), part.records().get(part.records().size() - 1).offset());
        }
    }

    void onAcknowledged(SentAcknowledgements sent) {
        lastOffsets.computeIfPresent(sent.id, (id, offset) -> sent.decide(offset) ? null : offset);
    }

    /** The wait doubles with each empty response, so a worker that never acknowledges causes few more requests. */
    long waitMs(long requestedMs, long nowMs) {
        return lastOffsets.isEmpty() ? requestedMs : Math.min(requestedMs, Math.max(WAIT_MS_MIN, nowMs - sentMs));
    }
}
