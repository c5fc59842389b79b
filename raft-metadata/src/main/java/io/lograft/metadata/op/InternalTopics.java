package io.lograft.metadata.op;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.CreateTopicRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The topics that the cluster keeps for itself. Clients may read them, and move their replicas; all else would break what
 * lives on them. The names of Kafka's internal topics are reserved. Pure.
 */
public final class InternalTopics {
    /** Members, assignments and committed offsets of consumer groups. */
    public static final String CONSUMER_OFFSETS = "__consumer_offsets";

    public static final String TRANSACTION_STATE = "__transaction_state";

    private static final Set<String> RESERVED =
            Set.of(CONSUMER_OFFSETS, TRANSACTION_STATE, "__share_group_state", "__cluster_metadata");

    /** A group's state is small; small segments let compaction keep the log close to it. */
    private static final CreateTopicRequest GROUPS = CreateTopicRequest.newBuilder()
            .setName(CONSUMER_OFFSETS)
            .putAllConfigs(Map.of(
                    TopicConfigs.CLEANUP_POLICY, "compact",
                    TopicConfigs.MAX_MESSAGE_BYTES, Integer.toString(8 << 20),
                    TopicConfigs.SEGMENT_BYTES, Integer.toString(16 << 20)))
            .build();

    private static final List<String> TUNABLE = List.of(
            TopicConfigs.MIN_INSYNC_REPLICAS,
            TopicConfigs.UNCLEAN_ELECTION,
            TopicConfigs.SEGMENT_BYTES,
            TopicConfigs.SEGMENT_MS,
            TopicConfigs.MIN_CLEANABLE_DIRTY_RATIO);

    private InternalTopics() {}

    /** How the topic is created, the numbers of its partitions and copies apart; null if there is no such internal topic. */
    static CreateTopicRequest definition(String name) {
        return isInternal(name) ? GROUPS.toBuilder().setName(name).build() : null;
    }

    /** The replication factor of an internal topic in a cluster that has enough brokers. */
    public static int wantedReplicas(ClusterImage image) {
        int configured = ClusterConfigs.offsetsReplicationFactor(image);
        return configured > 0 ? configured : Limits.AUTOMATIC_FACTOR_MAX;
    }

    /** Whether Kafka has an internal topic of this name. */
    public static boolean isReserved(String name) {
        return RESERVED.contains(name);
    }

    public static boolean isInternal(String name) {
        return name.equals(CONSUMER_OFFSETS) || name.equals(TRANSACTION_STATE);
    }

    /** {@code NOT_ALLOWED} if clients may not change or delete this topic; the data plane refuses their records. */
    static Outcome checkChange(String name) {
        return definition(name) == null
                ? Outcome.DONE
                : Outcome.of(
                        ErrorCode.NOT_ALLOWED,
                        "topic '" + name
                                + "' holds the consumer groups or transactions of this cluster and can only be read, or moved to"
                                + " other brokers; to change what it holds, use the group and transaction commands");
    }

    /** {@code NOT_ALLOWED} if the request changes a setting that the topic's coordinators depend on. */
    static Outcome checkSettings(TopicImage topic, AlterConfigRequest request) {
        if (!isInternal(topic.name())) {
            return Outcome.DONE;
        }
        return Stream.concat(request.getSetMap().keySet().stream(), request.getRemoveList().stream())
                .filter(key -> !Objects.equals(
                        request.getSetMap().get(key), topic.overrides().get(key)))
                .filter(key -> TopicConfigs.TABLE.key(key) != null)
                .filter(key -> !TUNABLE.contains(key) && !KafkaConfigs.isTuning(TopicConfigs.TABLE.key(key)))
                .min(Comparator.naturalOrder())
                .map(key -> Outcome.of(
                        ErrorCode.NOT_ALLOWED,
                        "topic '" + topic.name()
                                + "' holds the consumer groups or transactions of this cluster, which depend on " + key
                                + "; only " + String.join(", ", TUNABLE) + " can be changed"))
                .orElse(Outcome.DONE);
    }

    /** {@code INVALID_TOPIC} if clients may not create a topic of this name. */
    static Outcome checkName(String name) {
        return !RESERVED.contains(name)
                ? Outcome.DONE
                : Outcome.of(
                        ErrorCode.INVALID_TOPIC,
                        "the topic name '" + name + "' is reserved for an internal topic; choose another");
    }
}
