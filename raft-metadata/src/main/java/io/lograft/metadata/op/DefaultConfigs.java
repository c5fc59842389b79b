package io.lograft.metadata.op;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.InheritedSettings;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The cluster settings that are defaults of topic settings, and those that option files may set. Pure. */
@NullMarked
public final class DefaultConfigs {
    public static final String MESSAGE_MAX_BYTES = "message.max.bytes";
    static final String CLEANUP_POLICY = "log.cleanup.policy";

    static final List<ConfigKey> OF_TOPICS =
            InheritedSettings.SYNONYMS.stream().map(DefaultConfigs::key).toList();

    private DefaultConfigs() {}

    private static ConfigKey key(InheritedSettings.Synonym synonym) {
        ConfigKey topic = TopicConfigs.TABLE.key(synonym.topicKey());
        if (synonym.factor() == 1) {
            return new ConfigKey(
                    synonym.brokerKey(),
                    topic.defaultValue(),
                    topic.type(),
                    KafkaConfigs.isWithoutEffect(topic)
                            ? topic.description()
                            : "Default of the topic setting " + topic.name() + ".");
        }
        ConfigType.Whole range = (ConfigType.Whole) topic.type();
        return new ConfigKey(
                synonym.brokerKey(),
                Long.toString(Long.parseLong(topic.defaultValue()) / synonym.factor()),
                new ConfigType.Whole(range.min(), Integer.MAX_VALUE, range.unlimited()),
                "Default of the topic setting " + topic.name() + ", unless it is also given in a finer unit.");
    }

    /** The cluster settings that are also options of a node. */
    public static List<ConfigKey> ofFiles() {
        return Stream.of(
                        OF_TOPICS.stream().filter(key -> !KafkaConfigs.isWithoutEffect(key)),
                        Stream.of(
                                        ClusterConfigs.DELETE_TOPICS,
                                        ClusterConfigs.LEADER_REBALANCE,
                                        ClusterConfigs.LEADER_CHECK_INTERVAL,
                                        ClusterConfigs.LEADER_IMBALANCE)
                                .map(ClusterConfigs.CLUSTER::key),
                        QueueConfigs.CLUSTER.stream())
                .flatMap(keys -> keys)
                .toList();
    }

    static boolean isTopicDefault(String name) {
        return OF_TOPICS.stream().anyMatch(key -> key.name().equals(name));
    }

    /** Refuses a topic default for a single broker: the replicas of a partition must agree on its settings. */
    static Outcome checkBroker(Collection<String> names) {
        return names.stream()
                .filter(name -> isTopicDefault(name) && ClusterConfigs.BROKER.key(name) == null)
                .findFirst()
                .map(
                        name -> Outcome.of(
                                ErrorCode.INVALID_CONFIG,
                                name
                                        + " is a cluster-wide setting; set it for the cluster (`lograft config set --cluster`, or --entity-default in Kafka's tools)"))
                .orElse(Outcome.DONE);
    }
}
