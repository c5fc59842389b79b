package io.lograft.metadata.op;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.GroupSettings;
import io.lograft.proto.batch.BatchSizes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Kafka's tuning settings. Most are checked and stored so that its tools work, but have no effect. Pure. */
@NullMarked
final class KafkaConfigs {
    static final String GZIP_LEVEL = "compression.gzip.level";
    static final String LZ4_LEVEL = "compression.lz4.level";
    static final String ZSTD_LEVEL = "compression.zstd.level";
    static final String FLUSH_MESSAGES = "flush.messages";
    static final String FLUSH_MS = "flush.ms";

    static final ConfigType SWITCH = new ConfigType.Choice(List.of("true", "false"));

    private static final String NO_EFFECT = "No effect: ";
    private static final String UNLIMITED = Long.toString(Long.MAX_VALUE);
    private static final String INDEX = "indexes are sized automatically";
    private static final String LEVEL =
            "Level at which the leader converts batches to this compression.type. Batches above 1 MiB uncompressed use the default.";

    private static final ConfigType REPLICAS =
            new ConfigType.Matching("list", "\\*|(?:\\s*+\\d++:\\d++\\s*+,?+)*+", "* or a list of partition:broker");

    static final List<ConfigKey> TOPIC = List.of(
            new ConfigKey(GZIP_LEVEL, "-1", new ConfigType.Whole(1, 9, true), LEVEL),
            new ConfigKey(LZ4_LEVEL, "9", new ConfigType.Whole(1, 17, false), LEVEL),
            new ConfigKey(ZSTD_LEVEL, "3", new ConfigType.Whole(-131_072, 22, false), LEVEL),
            ignored("file.delete.delay.ms", "60000", longFrom(0), "files are deleted in the background"),
            new ConfigKey(
                    FLUSH_MESSAGES,
                    UNLIMITED,
                    longFrom(1),
                    "With flush=async, a replica starts a sync when this many records are unsynced. 1 acts as flush=ack."),
            new ConfigKey(
                    FLUSH_MS,
                    UNLIMITED,
                    longFrom(0),
                    "With flush=async, a replica starts a sync within this many ms, and always within a second. 0 acts as flush=ack."),
            new ConfigKey(
                    ThrottleSettings.FOLLOWER.replicasKey,
                    "",
                    REPLICAS,
                    "Replicas to which follower.replication.throttled.rate applies while they are out of sync."),
            new ConfigKey(
                    ThrottleSettings.LEADER.replicasKey,
                    "",
                    REPLICAS,
                    "Replicas to which their broker's leader.replication.throttled.rate applies while they lead."),
            ignored("index.interval.bytes", "4096", intFrom(0), INDEX),
            ignored("segment.index.bytes", "10485760", intFrom(4), INDEX),
            ignored("segment.jitter.ms", "0", longFrom(0), "segments roll at segment.ms"),
            ignored("preallocate", "false", SWITCH, "file allocation is not configurable"),
            new ConfigKey(
                    TierConfigs.LOCAL_RETENTION_BYTES,
                    "-2",
                    longFrom(-2),
                    "With tiered storage, uploaded segments may leave the disk above this size; -1 is unlimited, and -2 is retention.bytes."),
            new ConfigKey(
                    TierConfigs.LOCAL_RETENTION_MS,
                    "-2",
                    longFrom(-2),
                    "With tiered storage, uploaded segments may leave the disk at this age in ms; -1 is unlimited, and -2 is retention.ms."),
            new ConfigKey(
                    TierConfigs.COPY_DISABLE,
                    "false",
                    SWITCH,
                    "Stop uploading, and keep what tiered storage has until retention deletes it."),
            new ConfigKey(
                    TierConfigs.DELETE_ON_DISABLE,
                    "false",
                    SWITCH,
                    "Allow remote.storage.enable=false, which deletes the records that are only in tiered storage."),
            new ConfigKey(
                    TierConfigs.ENABLE,
                    "false",
                    SWITCH,
                    "Upload records to tiered storage. A compacted topic also keeps all of them on disk."));

    /** For single brokers and for the cluster. */
    static final List<ConfigKey> BROKER = List.of(
            new ConfigKey(
                    ThrottleSettings.FOLLOWER.rateKey,
                    UNLIMITED,
                    longFrom(0),
                    "Maximum bytes per second that a broker receives for its out-of-sync replicas in follower.replication.throttled.replicas."),
            ignored(
                    "replica.alter.log.dirs.io.max.bytes.per.second",
                    UNLIMITED,
                    longFrom(0),
                    "replicas do not move between directories"),
            ignored("background.threads", "10", intFrom(1), "background threads are sized automatically"),
            ignored(
                    "sasl.kerberos.min.time.before.relogin",
                    "60000",
                    longFrom(0),
                    "a node needs no ticket to accept Kerberos logins"),
            ignored(
                    "log.cleanup.policy",
                    "delete",
                    new ConfigType.Matching(
                            "list",
                            "delete",
                            "delete, because another policy can be set only for the cluster or a topic"),
                    "set it for the cluster, not for one broker"));

    private KafkaConfigs() {}

    static boolean isTuning(ConfigKey key) {
        return TOPIC.contains(key) || BROKER.contains(key);
    }

    static boolean isWithoutEffect(ConfigKey key) {
        return key.description().startsWith(NO_EFFECT);
    }

    /** Refuses valid settings that nodes of an older release would ignore or fail on, and could not remove. */
    static Outcome checkLevel(ClusterImage image, ConfigTable table, Map<String, String> set) {
        for (Map.Entry<String, String> setting : new TreeMap<>(set).entrySet()) {
            int level = levelOf(table, setting.getKey(), setting.getValue());
            if (image.level().number() < level) {
                return needsLevel(image, setting.getKey() + "=" + setting.getValue(), level);
            }
        }
        return Outcome.DONE;
    }

    static Outcome needsLevel(ClusterImage image, String what, int level) {
        return Outcome.of(
                ErrorCode.UNSUPPORTED_VERSION,
                what + " needs feature level " + level + ", and the cluster is at "
                        + image.level().number() + "; once all nodes are upgraded, run: lograft feature upgrade");
    }

    private static int levelOf(ConfigTable table, String name, String value) {
        if (table == ClusterConfigs.CLUSTER
                && (DefaultConfigs.isTopicDefault(name) || name.equals(ClusterConfigs.DELETE_TOPICS))) {
            // Kafka's default changes nothing, and older releases accept it.
            return name.equals(DefaultConfigs.CLEANUP_POLICY) && value.equals("delete")
                    ? FeatureLevel.KAFKA_PROTOCOL
                    : FeatureLevel.KAFKA_SETTINGS;
        }
        if (QueueConfigs.has(name)) {
            return QueueConfigs.levelOf(name, value);
        }
        if (IndexConfigs.has(name)) {
            return FeatureLevel.CHECKED_APPENDS;
        }
        if (SchemaConfigs.has(name)) {
            return FeatureLevel.SCHEMAS;
        }
        return switch (name) {
            case TopicConfigs.MAX_MESSAGE_BYTES ->
                Long.parseLong(value) > BatchSizes.BYTES_PORTABLE ? FeatureLevel.KAFKA_SETTINGS : 0;
            case TopicConfigs.SEGMENT_BYTES -> Long.parseLong(value) > 1 << 30 ? FeatureLevel.KAFKA_SETTINGS : 0;
            case "offsets.retention.ms" ->
                Long.parseLong(value) > 3_650L * 86_400_000 ? FeatureLevel.KAFKA_SETTINGS : 0;
            case "connections.max", "connections.per.ip.max" ->
                Long.parseLong(value) > 1_000_000 ? FeatureLevel.KAFKA_SETTINGS : 0;
            case TopicConfigs.COMPRESSION_TYPE,
                    TopicConfigs.UNCLEAN_ELECTION,
                    ClusterConfigs.AUTO_CREATE_TOPICS,
                    GroupSettings.SESSION_TIMEOUT,
                    GroupSettings.HEARTBEAT_INTERVAL -> FeatureLevel.KAFKA_PROTOCOL;
            case ClusterConfigs.THROTTLED_RATE -> table == ClusterConfigs.BROKER ? FeatureLevel.KAFKA_PROTOCOL : 0;
            default -> isTuning(table.key(name)) ? FeatureLevel.KAFKA_PROTOCOL : 0;
        };
    }

    private static ConfigKey ignored(String name, String defaultValue, ConfigType type, String reason) {
        return new ConfigKey(name, defaultValue, type, NO_EFFECT + reason + ".");
    }

    private static ConfigType intFrom(int min) {
        return new ConfigType.Whole(min, Integer.MAX_VALUE, false);
    }

    private static ConfigType longFrom(long min) {
        return new ConfigType.Whole(min, Long.MAX_VALUE, false);
    }
}
