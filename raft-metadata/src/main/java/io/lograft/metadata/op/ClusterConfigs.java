package io.lograft.metadata.op;

import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.InheritedSettings;
import java.util.List;

/** The settings of the cluster and of single brokers that the controller goes by. Pure. */
final class ClusterConfigs {
    static final String AUTO_CREATE_TOPICS = "auto.create.topics.enable";
    static final String NUM_PARTITIONS = "num.partitions";
    static final String DEFAULT_REPLICATION_FACTOR = "default.replication.factor";
    static final String OFFSETS_PARTITIONS = "offsets.topic.num.partitions";
    static final String OFFSETS_REPLICATION_FACTOR = "offsets.topic.replication.factor";
    static final String THROTTLED_RATE = "leader.replication.throttled.rate";
    static final String LEADER_REBALANCE = "auto.leader.rebalance.enable";
    static final String LEADER_CHECK_INTERVAL = "leader.imbalance.check.interval.seconds";
    static final String LEADER_IMBALANCE = "leader.imbalance.per.broker.percentage";
    static final String REPLICA_REBALANCE = "auto.replica.rebalance.enable";
    static final String PARTITIONS_PER_BROKER = "partitions.per.broker.max";
    static final String DELETE_TOPICS = "delete.topic.enable";
    static final String CORDONED = "cordoned";
    static final String MAINTENANCE = "maintenance";

    private static final ConfigType SWITCH = KafkaConfigs.SWITCH;

    static final ConfigTable CLUSTER = new ConfigTable(
                    "cluster",
                    List.of(
                            new ConfigKey(
                                    AUTO_CREATE_TOPICS,
                                    "true",
                                    SWITCH,
                                    "Create a topic when a Kafka client first uses it."),
                            new ConfigKey(DELETE_TOPICS, "true", SWITCH, "Allow topics to be deleted."),
                            new ConfigKey(
                                    NUM_PARTITIONS,
                                    "1",
                                    new ConfigType.Whole(1, Limits.TOPIC_PARTITIONS_MAX, false),
                                    "Default partition count for new topics."),
                            new ConfigKey(
                                    DEFAULT_REPLICATION_FACTOR,
                                    "-1",
                                    new ConfigType.Whole(1, 100, true),
                                    "Default replication factor for new topics; -1 means 3, or the number of registered brokers if lower."),
                            new ConfigKey(
                                    PARTITIONS_PER_BROKER,
                                    "20000",
                                    new ConfigType.Whole(1, 1_000_000, true),
                                    "Maximum average number of replicas per broker. New partitions above it are rejected; -1 is "
                                            + "unlimited."),
                            new ConfigKey(
                                    OFFSETS_PARTITIONS,
                                    "50",
                                    new ConfigType.Whole(1, Limits.TOPIC_PARTITIONS_MAX, false),
                                    "Partition count of __consumer_offsets, which is created with the first consumer group. Its "
                                            + "leaders coordinate the groups."),
                            new ConfigKey(
                                    OFFSETS_REPLICATION_FACTOR,
                                    "-1",
                                    new ConfigType.Whole(1, 100, true),
                                    "Replication factor with which __consumer_offsets is created; -1 means 3, or the total number"
                                            + " of brokers if lower."),
                            new ConfigKey(
                                    THROTTLED_RATE,
                                    "-1",
                                    new ConfigType.Whole(1, Long.MAX_VALUE, true),
                                    "Maximum bytes per second that each broker sends to out-of-sync replicas; -1 is unlimited. "
                                            + "If only brokers have a rate and a topic lists throttled replicas, it applies only to those."),
                            new ConfigKey(
                                    LEADER_REBALANCE,
                                    "true",
                                    SWITCH,
                                    "Automatically elect preferred leaders, a few partitions at a time."),
                            new ConfigKey(
                                    LEADER_CHECK_INTERVAL,
                                    "300",
                                    new ConfigType.Whole(1, 86_400, false),
                                    "Interval between balance checks, in seconds. A returning broker is left out of balancing for"
                                            + " one interval."),
                            new ConfigKey(
                                    LEADER_IMBALANCE,
                                    "10",
                                    new ConfigType.Whole(0, 100, false),
                                    "Percentage of a broker's preferred partitions that other brokers may lead before leaders are"
                                            + " rebalanced."),
                            new ConfigKey(
                                    REPLICA_REBALANCE,
                                    "false",
                                    SWITCH,
                                    "Automatically balance replica counts and disk usage like `lograft cluster balance`, a few "
                                            + "replicas at a time.")))
            .with(NodeConfigs.ALL)
            .with(KafkaConfigs.BROKER)
            .with(DefaultConfigs.OF_TOPICS)
            .with(QueueConfigs.CLUSTER)
            .with(SchemaConfigs.CLUSTER);

    static final ConfigTable BROKER = new ConfigTable(
                    "broker",
                    List.of(
                            CLUSTER.key(THROTTLED_RATE),
                            new ConfigKey(
                                    CORDONED,
                                    "false",
                                    SWITCH,
                                    "If true, no new partitions are placed on this broker. Existing ones stay."),
                            new ConfigKey(
                                    MAINTENANCE,
                                    Maintenance.NONE.text(),
                                    new ConfigType.Choice(Maintenance.texts()),
                                    "drained: the broker gets new partitions only if their replication factor needs it, and leads only those that no other broker can; "
                                            + "decommissioned: its replicas are also moved away. Set by `lograft broker drain`, "
                                            + "`decommission` and `resume`.")))
            .with(NodeConfigs.ALL)
            .with(KafkaConfigs.BROKER);

    private ClusterConfigs() {}

    static int defaultPartitions(ClusterImage image) {
        return Integer.parseInt(value(image, NUM_PARTITIONS));
    }

    static int defaultReplicationFactor(ClusterImage image) {
        return defaultReplicationFactor(image, NewReplicas.members(image).size());
    }

    static int defaultReplicationFactor(ClusterImage image, int brokers) {
        int set = Integer.parseInt(value(image, DEFAULT_REPLICATION_FACTOR));
        return set != -1 ? set : Math.min(Limits.AUTOMATIC_FACTOR_MAX, brokers);
    }

    /** -1 for unlimited. */
    static int partitionsPerBroker(ClusterImage image) {
        return Integer.parseInt(value(image, PARTITIONS_PER_BROKER));
    }

    static int offsetsPartitions(ClusterImage image) {
        return Integer.parseInt(value(image, OFFSETS_PARTITIONS));
    }

    /** -1 for as many as fit the cluster. */
    static int offsetsReplicationFactor(ClusterImage image) {
        return Integer.parseInt(value(image, OFFSETS_REPLICATION_FACTOR));
    }

    /** Whether it gets no new partitions. */
    static boolean cordoned(ClusterImage image, int broker) {
        return !whyCordoned(image, broker).isEmpty();
    }

    /** The setting that keeps new partitions off the broker, with its value; empty if none does. */
    static String whyCordoned(ClusterImage image, int broker) {
        if ("true".equals(image.brokerConfigs(broker).get(CORDONED))) {
            return CORDONED + "=true";
        }
        Maintenance maintenance = Maintenance.of(image, broker);
        return maintenance == Maintenance.NONE ? "" : MAINTENANCE + "=" + maintenance.text();
    }

    static String value(ClusterImage image, String key) {
        String set = image.clusterConfigs()
                .getOrDefault(key, image.clusterConfigs().get(InheritedSettings.FILE_PREFIX + key));
        return set != null ? set : CLUSTER.key(key).defaultValue();
    }
}
