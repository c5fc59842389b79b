package io.lograft.client;

/** Who makes a group's assignments. */
public enum GroupType {
    /** A type that this client does not know. */
    UNKNOWN,
    /** The coordinator. */
    CONSUMER,
    /** One of the members, as in Kafka's classic protocol. */
    CLASSIC,
    /** Its members share partitions: it is a queue. */
    SHARE;

    static GroupType of(io.lograft.proto.v1.GroupType message) {
        return switch (message) {
            case GROUP_TYPE_CONSUMER -> CONSUMER;
            case GROUP_TYPE_CLASSIC -> CLASSIC;
            case GROUP_TYPE_SHARE -> SHARE;
            case GROUP_TYPE_UNSPECIFIED, UNRECOGNIZED -> UNKNOWN;
        };
    }
}
