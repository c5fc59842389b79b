package io.lograft.metadata.op;

import io.lograft.metadata.image.PartitionImage;
import io.lograft.proto.batch.BatchSizes;
import java.util.List;
import java.util.Map;

/** The settings of topics: names as in Kafka, defaults and ranges. Pure. */
public final class TopicConfigs {
    static final String CLEANUP_POLICY = "cleanup.policy";
    static final String MIN_CLEANABLE_DIRTY_RATIO = "min.cleanable.dirty.ratio";
    static final String MIN_COMPACTION_LAG_MS = "min.compaction.lag.ms";
    static final String MAX_COMPACTION_LAG_MS = "max.compaction.lag.ms";
    static final String DELETE_RETENTION_MS = "delete.retention.ms";
    static final String RETENTION_MS = "retention.ms";
    static final String RETENTION_BYTES = "retention.bytes";
    static final String SEGMENT_BYTES = "segment.bytes";
    static final String SEGMENT_MS = "segment.ms";
    static final String MAX_MESSAGE_BYTES = "max.message.bytes";
    static final String MIN_INSYNC_REPLICAS = "min.insync.replicas";
    static final String COMPRESSION_TYPE = "compression.type";
    static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";
    static final String FLUSH = "flush";
    static final String TIMESTAMP_TYPE = "message.timestamp.type";
    static final String TIMESTAMP_BEFORE_MAX_MS = "message.timestamp.before.max.ms";
    static final String TIMESTAMP_AFTER_MAX_MS = "message.timestamp.after.max.ms";

    private static final int DEFAULT_MIN_ISR = 2;
    private static final String WEEK_MS = "604800000";

    static final ConfigTable TABLE = new ConfigTable(
                    "topic",
                    List.of(
                            new ConfigKey(
                                    CLEANUP_POLICY,
                                    "delete",
                                    new ConfigType.Choice(
                                            List.of("delete", "compact", "compact,delete", "delete,compact")),
                                    "Cleanup policy: delete removes whole segments beyond the retention limits; compact keeps the"
                                            + " latest record for each key."),
                            new ConfigKey(
                                    MIN_CLEANABLE_DIRTY_RATIO,
                                    "0.5",
                                    new ConfigType.Fraction(0, 1),
                                    "Fraction of uncompacted bytes, 0 to 1, at which a partition is compacted."),
                            new ConfigKey(
                                    MIN_COMPACTION_LAG_MS,
                                    "0",
                                    new ConfigType.Whole(0, Long.MAX_VALUE, false),
                                    "Records younger than this many ms are not compacted."),
                            new ConfigKey(
                                    MAX_COMPACTION_LAG_MS,
                                    "9223372036854775807",
                                    new ConfigType.Whole(1, Long.MAX_VALUE, false),
                                    "Records older than this many ms are compacted regardless of the dirty ratio; also caps segment.ms."),
                            new ConfigKey(
                                    DELETE_RETENTION_MS,
                                    "86400000",
                                    new ConfigType.Whole(0, Long.MAX_VALUE, false),
                                    "Compaction keeps the tombstone of a deleted key for this many ms."),
                            new ConfigKey(
                                    RETENTION_MS,
                                    WEEK_MS,
                                    new ConfigType.Whole(0, Long.MAX_VALUE, true),
                                    "Records older than this many ms may be deleted; -1 is unlimited."),
                            new ConfigKey(
                                    RETENTION_BYTES,
                                    "-1",
                                    new ConfigType.Whole(0, Long.MAX_VALUE, true),
                                    "The oldest segments of a partition larger than this many bytes may be deleted; -1 is unlimited."),
                            new ConfigKey(
                                    SEGMENT_BYTES,
                                    "1073741824",
                                    new ConfigType.Whole(1 << 20, Integer.MAX_VALUE, false),
                                    "Roll a segment before it exceeds this many bytes, or 1.75 GiB."),
                            new ConfigKey(
                                    SEGMENT_MS,
                                    WEEK_MS,
                                    new ConfigType.Whole(1, Long.MAX_VALUE, false),
                                    "Roll a segment when its first record is this many ms old."),
                            new ConfigKey(
                                    MAX_MESSAGE_BYTES,
                                    Integer.toString(BatchSizes.BYTES_DEFAULT),
                                    new ConfigType.Whole(0, BatchSizes.BYTES_MAX, false),
                                    "Maximum stored size of a record batch, in bytes. Above 8 MiB, every broker needs a heap of 16 times as much."),
                            new ConfigKey(
                                    TIMESTAMP_TYPE,
                                    "CreateTime",
                                    new ConfigType.Choice(List.of("CreateTime", "LogAppendTime")),
                                    "CreateTime keeps the producer's timestamps; LogAppendTime replaces them with the leader's time."),
                            new ConfigKey(
                                    TIMESTAMP_BEFORE_MAX_MS,
                                    "9223372036854775807",
                                    new ConfigType.Whole(0, Long.MAX_VALUE, false),
                                    "With CreateTime, refuses timestamps more than this many ms behind the leader's clock."),
                            new ConfigKey(
                                    TIMESTAMP_AFTER_MAX_MS,
                                    "9223372036854775807",
                                    new ConfigType.Whole(0, Long.MAX_VALUE, false),
                                    "With CreateTime, refuses timestamps more than this many ms ahead of the leader's clock. While it is unset, the limit for Kafka producers is one hour."),
                            new ConfigKey(
                                    MIN_INSYNC_REPLICAS,
                                    Integer.toString(DEFAULT_MIN_ISR),
                                    new ConfigType.Whole(1, 100, false),
                                    "Minimum in-sync replicas for a write with acks=all; capped at the replication factor."),
                            new ConfigKey(
                                    COMPRESSION_TYPE,
                                    "producer",
                                    new ConfigType.Choice(
                                            List.of("producer", "uncompressed", "gzip", "snappy", "lz4", "zstd")),
                                    "The codec of stored batches; the leader converts others. producer stores them as sent."),
                            new ConfigKey(
                                    UNCLEAN_ELECTION,
                                    "false",
                                    KafkaConfigs.SWITCH,
                                    "Elect an out-of-sync replica when no other is available. This can lose acknowledged records."),
                            new ConfigKey(
                                    FLUSH,
                                    "ack",
                                    new ConfigType.Choice(List.of("ack", "async")),
                                    "ack: a replica acknowledges a record after fsync; async: it acknowledges after the write and"
                                            + " flushes in the background.")))
            .with(SchemaConfigs.TOPIC)
            .with(QueueConfigs.TOPIC)
            .with(IndexConfigs.TOPIC)
            .with(KafkaConfigs.TOPIC);

    private TopicConfigs() {}

    static boolean allowsUncleanElection(Map<String, String> configs) {
        return Boolean.parseBoolean(configs.get(UNCLEAN_ELECTION));
    }

    /** The minimum that a topic asks for. */
    static int minInsyncReplicas(Map<String, String> configs) {
        String set = configs.get(MIN_INSYNC_REPLICAS);
        return set == null ? DEFAULT_MIN_ISR : Integer.parseInt(set);
    }

    /** The minimum in force for a partition: at most its replication factor. */
    public static int minInsyncReplicas(Map<String, String> configs, PartitionImage partition) {
        return Math.min(minInsyncReplicas(configs), partition.replicationFactor());
    }
}
