package io.lograft.dataplane.api.group;

import org.jspecify.annotations.NullMarked;

/**
 * The timeouts that the broker sets for Kafka members.
 *
 * @param initialDelayMs how long an empty classic group waits for more members
 * @param sessionMinMs the lowest session timeout of a classic member
 * @param sessionMaxMs the highest session timeout of a classic member
 * @param consumerSessionMs the session timeout of KIP-848 members
 * @param consumerHeartbeatMs their heartbeat interval
 */
@NullMarked
public record KafkaTimeouts(
        long initialDelayMs, long sessionMinMs, long sessionMaxMs, long consumerSessionMs, long consumerHeartbeatMs) {
    /** Kafka's defaults. */
    public static final KafkaTimeouts DEFAULTS = new KafkaTimeouts(3_000, 6_000, 1_800_000, 45_000, 5_000);
}
