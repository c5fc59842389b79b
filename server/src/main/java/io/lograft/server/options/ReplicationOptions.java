package io.lograft.server.options;

import static io.lograft.features.api.option.Option.fixed;
import static io.lograft.features.api.option.Option.liveBytes;

import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionSection;
import io.lograft.features.api.option.OptionTypes;
import io.lograft.metadata.op.NodeConfigs;
import java.util.List;

/** Sessions with the controller, replication, and the memory and disk that records may take. */
public final class ReplicationOptions {
    public static final Option<Long> SESSION_TIMEOUT = fixed(
            "session.timeout.ms",
            OptionTypes.millis(200, 60_000),
            "1000",
            "The controller fences a broker that sends no heartbeat for this long; after a false alarm, for up to 4 times as long. Use the same value on all nodes.");
    public static final Option<Long> HEARTBEAT_INTERVAL = fixed(
            "heartbeat.interval.ms",
            OptionTypes.millis(10, 10_000),
            "100",
            "Interval between broker heartbeats to the controller; at most a quarter of session.timeout.ms.");
    public static final Option<Long> ELECTION_TIMEOUT = fixed(
            "election.timeout.ms",
            OptionTypes.millis(50, 60_000),
            "250",
            "A voter starts an election after about this long without contact from the quorum leader; after a false alarm, after up to 8 times as long.");
    public static final Option<Long> REPLICA_LAG_TIME_MAX = fixed(
            "replica.lag.time.max.ms",
            OptionTypes.millis(500, 600_000),
            "10000",
            "A follower that has not caught up with its leader for this long is removed from the ISR.");
    public static final Option<Long> REPLICA_SLOW_TIME = fixed(
            "replica.slow.time.ms",
            OptionTypes.millis(0, 600_000),
            "100",
            "A follower that confirms records this much later than the other replicas is removed from the ISR, if min.insync.replicas and at least two "
                    + "replicas remain. Raise it above the round-trip time of a distant broker that must stay in the ISR; 0 turns the rule off.");
    public static final Option<Long> TAIL_CACHE = Option.pool(
            "tail.cache.bytes",
            4 << 20,
            64L << 30,
            "Cache for the newest records of all partitions, used by followers and consumers. The upper limit of its default applies to every four processors. Records "
                    + "stay cached for at most one second, or one per 32 MiB in a larger cache, and a partition without consumers drops committed ones at its next append.");
    public static final Option<Long> DISK_RESERVE = fixed(
            "disk.reserve.bytes",
            OptionTypes.bytes(0, 1L << 40),
            "128MiB",
            "A disk with less free space than this rejects producers until space is freed.");

    public static final Option<Boolean> DIRECT_WRITES = fixed(
            "disk.direct.writes",
            OptionTypes.bool(),
            "true",
            "On ext4 and XFS, followers write appends above 32 KiB past the page cache, which saves CPU and leaves the cache to leaders. After a leader change, consumers that lag read those records from the disk.");
    public static final Option<Long> DISK_STALL_TIMEOUT = fixed(
            "disk.stall.timeout.ms",
            OptionTypes.millis(0, 86_400_000),
            "60000",
            "The node halts when a write or sync of a segment hangs for this long, so that its partitions get new leaders; 0 for no limit.");

    public static final Option<Long> COMPACTION_MEMORY = Option.pool(
            "compaction.memory.bytes",
            1 << 20,
            1L << 30,
            "Memory for the key map during compaction. A partition with more keys needs several passes.");
    public static final Option<Long> COMPACTION_RATE = liveBytes(NodeConfigs.COMPACTION_RATE);
    public static final Option<Long> SCRUB_RATE = liveBytes(NodeConfigs.SCRUB_RATE);

    static final OptionSection SECTION = new OptionSection(
            "Sessions, replication and storage",
            List.of(
                    SESSION_TIMEOUT,
                    HEARTBEAT_INTERVAL,
                    ELECTION_TIMEOUT,
                    REPLICA_LAG_TIME_MAX,
                    REPLICA_SLOW_TIME,
                    TAIL_CACHE,
                    DISK_RESERVE,
                    DIRECT_WRITES,
                    DISK_STALL_TIMEOUT,
                    COMPACTION_MEMORY,
                    COMPACTION_RATE,
                    SCRUB_RATE));

    private ReplicationOptions() {}
}
