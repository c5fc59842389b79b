package io.lograft.features.links.copy;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * The topics whose last offsets a promotion is storing. A delayed copy of older ones could bring back a group that the source has just
 * deleted. The promotion may fail without a word, so an entry expires. Not thread-safe.
 */
final class PromotingTopics {
    private static final long HOLD_MS = 10_000;

    private final Map<String, Long> untilMs = new HashMap<>();

    void add(Collection<String> topics, long nowMs) {
        untilMs.values().removeIf(until -> until <= nowMs);
        topics.forEach(topic -> untilMs.put(topic, nowMs + HOLD_MS));
    }

    boolean contains(String topic, long nowMs) {
        return untilMs.getOrDefault(topic, nowMs) > nowMs;
    }
}
