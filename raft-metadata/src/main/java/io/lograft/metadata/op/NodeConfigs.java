package io.lograft.metadata.op;

import java.util.List;

/**
 * Options of nodes that can be changed while they run: for one broker, or for all of the cluster. What is set for the broker
 * goes before what is set for the cluster, and that before what the node was started with. Pure.
 */
public final class NodeConfigs {
    public static final ConfigKey CONNECTIONS_MAX = new ConfigKey(
            "connections.max",
            "2147483647",
            new ConfigType.Whole(1, Integer.MAX_VALUE, false),
            "Maximum open connections on each of the client and node ports. By default only memory and file descriptors limit clients.");
    public static final ConfigKey CONNECTIONS_PER_IP_MAX = new ConfigKey(
            "connections.per.ip.max",
            "2147483647",
            new ConfigType.Whole(1, Integer.MAX_VALUE, false),
            "Maximum open connections per IP address on each port. By default clients have no such limit.");
    public static final ConfigKey IN_FLIGHT_BYTES_MAX = new ConfigKey(
            "in.flight.bytes.max",
            "33554432",
            new ConfigType.Whole(1 << 20, 16L << 30, false),
            "Maximum produced bytes awaiting replication on this node; above it, producers wait. By "
                    + "default each node derives it from its heap.");
    public static final ConfigKey COMPACTION_RATE = new ConfigKey(
            "compaction.rate.bytes",
            "67108864",
            new ConfigType.Whole(64 << 10, 64L << 30, false),
            "Maximum compaction I/O per disk, in bytes per second.");
    public static final ConfigKey SCRUB_RATE = new ConfigKey(
            "scrub.rate.bytes",
            "1048576",
            new ConfigType.Whole(0, 64L << 30, false),
            "Rate at which old segments are checked for corruption, in bytes per second per disk; 0 "
                    + "disables the check.");
    public static final ConfigKey OFFSETS_RETENTION = new ConfigKey(
            "offsets.retention.ms",
            "604800000",
            new ConfigType.Whole(60_000, Integer.MAX_VALUE * 60_000L, false),
            "A consumer group and its offsets are deleted after it has been empty for this long, and so are a Kafka group's offsets in a topic that it no longer uses. Unless it is set, offsets are kept beyond this time while groups take less than 75% of group.state.bytes.max.");
    public static final ConfigKey GROUP_MEMBERS_MAX = new ConfigKey(
            "group.members.max",
            "10000",
            new ConfigType.Whole(1, 10_000, false),
            "Maximum members per consumer group.");
    public static final ConfigKey GROUP_STATE_BYTES_MAX = new ConfigKey(
            "group.state.bytes.max",
            "33554432",
            new ConfigType.Whole(1 << 20, 16L << 30, false),
            "Memory for the groups that this node coordinates or replicates. New groups are refused above 90% of it, new members and offsets above 95%. Unless it is set, each node derives it from its heap.");
    public static final ConfigKey GROUP_LAG_SERIES_MAX = new ConfigKey(
            "group.lag.series.max",
            "1000",
            new ConfigType.Whole(0, 100_000, false),
            "Maximum series for each of the two consumer lag metrics. Further groups are omitted.");

    /** All of them. */
    public static final List<ConfigKey> ALL = List.of(
            CONNECTIONS_MAX,
            CONNECTIONS_PER_IP_MAX,
            IN_FLIGHT_BYTES_MAX,
            COMPACTION_RATE,
            SCRUB_RATE,
            OFFSETS_RETENTION,
            GROUP_MEMBERS_MAX,
            GROUP_STATE_BYTES_MAX,
            GROUP_LAG_SERIES_MAX);

    private NodeConfigs() {}
}
