package io.lograft.dataplane.api.group;

import org.jspecify.annotations.NullMarked;

/** How a member talks to its coordinator. */
@NullMarked
public enum MemberProtocol {
    GRPC,
    /** Kafka's JoinGroup, SyncGroup and Heartbeat. */
    CLASSIC,
    /** Kafka's ConsumerGroupHeartbeat (KIP-848). */
    CONSUMER
}
