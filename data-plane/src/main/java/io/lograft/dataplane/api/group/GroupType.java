package io.lograft.dataplane.api.group;

/** Who makes a group's assignments. */
public enum GroupType {
    /** The coordinator. */
    CONSUMER,
    /** One of the members, as in Kafka's classic protocol. */
    CLASSIC,
    /** The coordinator, and several members may have one partition (KIP-932). */
    SHARE;

    /** The assignor that a gRPC member names to join a share group. */
    public static final String QUEUE_ASSIGNOR = "queue";
}
