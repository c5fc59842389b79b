package io.lograft.metadata.op;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.LocalSettings;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.SourceTopic;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.CreateTopicRequest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Which settings of a mirrored topic are the source's. Pure. */
@NullMarked
public final class MirroredSettings {
    /** These decide which records stay, so they are copied even if they are the source's defaults. */
    private static final Set<String> ALWAYS = Set.of(
            TopicConfigs.CLEANUP_POLICY,
            TopicConfigs.RETENTION_MS,
            TopicConfigs.RETENTION_BYTES,
            TopicConfigs.DELETE_RETENTION_MS,
            TopicConfigs.MIN_COMPACTION_LAG_MS,
            TopicConfigs.MAX_MESSAGE_BYTES,
            TopicConfigs.TIMESTAMP_TYPE);

    private MirroredSettings() {}

    static boolean isFollowed(String name) {
        ConfigKey key = TopicConfigs.TABLE.key(name);
        return key != null && !KafkaConfigs.isWithoutEffect(key) && !LocalSettings.has(name);
    }

    /**
     * The settings to copy. A vital one is kept even if it is invalid here, so that the topic is refused.
     *
     * @param explicit the names of those that are not the source's defaults
     */
    public static Map<String, String> select(ClusterImage image, Map<String, String> values, Set<String> explicit) {
        Map<String, String> selected = new TreeMap<>(values);
        selected.entrySet()
                .removeIf(setting -> !ALWAYS.contains(setting.getKey())
                        && !(explicit.contains(setting.getKey())
                                && isFollowed(setting.getKey())
                                && problem(setting.getKey(), setting.getValue()).isEmpty()
                                && KafkaConfigs.checkLevel(image, TopicConfigs.TABLE, Map.ofEntries(setting))
                                        .done()));
        return selected;
    }

    /** Why this cluster would refuse the setting, if it would. */
    public static Optional<String> problem(String name, String value) {
        ConfigKey key = TopicConfigs.TABLE.key(name);
        return key == null
                ? Optional.of("is not supported")
                : Optional.ofNullable(key.type().problem(key.canonical(value)));
    }

    /** The request for a copy, which gets this cluster's default replication factor. */
    public static CreateTopicRequest creation(SourceTopic source) {
        return CreateTopicRequest.newBuilder()
                .setName(source.getName())
                .setPartitions(source.getPartitions())
                .putAllConfigs(source.getConfigsMap())
                .build();
    }

    /** The request for a copy that replaces a topic, and keeps what is this cluster's own. */
    static CreateTopicRequest replacement(TopicImage topic, SourceTopic source) {
        Map<String, String> settings = new TreeMap<>(topic.overrides());
        settings.keySet().removeIf(key -> isFollowed(key) || key.endsWith(".throttled.replicas"));
        settings.putAll(source.getConfigsMap());
        Map<String, String> inForce = new TreeMap<>(topic.configs());
        inForce.putAll(settings);
        TierConfigs.excessiveRetentions(inForce)
                .forEach(key -> settings.replace(key, Long.toString(TierConfigs.AS_TOTAL)));
        return creation(source).toBuilder()
                .setReplicationFactor(topic.partition(0).replicationFactor())
                .putAllConfigs(settings)
                .build();
    }

    /** A tiered copy cannot become compacted. It first gets a retention that keeps what its source keeps, and is refused from then on. */
    static List<MetadataRecord> follow(ClusterImage image, TopicImage topic, SourceTopic source) {
        AlterConfigRequest.Builder change = AlterConfigRequest.newBuilder()
                .setResource(ConfigResource.newBuilder().setTopic(topic.name()))
                .putAllSet(source.getConfigsMap());
        String policy = source.getConfigsOrDefault(TopicConfigs.CLEANUP_POLICY, "");
        boolean cannotCompact = policy.contains("compact")
                && TierConfigs.isEnabled(topic.configs())
                && !TopicSettings.of(topic.configs()).compact();
        if (cannotCompact) {
            change.putSet(TopicConfigs.CLEANUP_POLICY, "delete");
            if (!policy.contains("delete")) {
                change.putSet(TopicConfigs.RETENTION_MS, "-1").putSet(TopicConfigs.RETENTION_BYTES, "-1");
            }
        }
        change.addAllRemove(topic.overrides().keySet().stream()
                .filter(key -> isFollowed(key) && !change.containsSet(key))
                .toList());
        List<MetadataRecord> records =
                LinkChanges.recordsOf(AlterConfig.decide(image, change.build(), 0), AlterConfigResponse::getError);
        if (cannotCompact && records.isEmpty()) {
            throw LinkChanges.refused(
                    "it has become compacted at the source, and a tiered topic cannot; delete the copy to mirror it again");
        }
        return records;
    }

    public static long replicationFactor(ClusterImage image) {
        return ClusterConfigs.defaultReplicationFactor(image);
    }

    /** Refuses a client's change that the link would undo, or that would make the copy differ from its source. */
    public static Outcome checkChange(ClusterImage image, ControlRequest request) {
        AlterConfigRequest config = request.getAlterConfig();
        boolean followed = config.getReplace()
                || Stream.of(
                                config.getSetMap().keySet(),
                                config.getRemoveList(),
                                config.getAppendMap().keySet(),
                                config.getSubtractMap().keySet())
                        .flatMap(Collection::stream)
                        .anyMatch(MirroredSettings::isFollowed);
        TopicImage topic = image.topic(
                followed
                        ? config.getResource().getTopic()
                        : request.getAddPartitions().getName());
        String link = topic == null ? "" : image.links().ownerOf(topic.id());
        return topic == null || link.isEmpty()
                ? Outcome.DONE
                : Outcome.of(
                        ErrorCode.INVALID_REQUEST,
                        "topic '" + topic.name() + "' is mirrored by link '" + link
                                + "'; make this change at the source, or promote the topic first");
    }
}
