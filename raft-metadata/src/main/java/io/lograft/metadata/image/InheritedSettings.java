package io.lograft.metadata.image;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;

/**
 * The settings that topics inherit from the cluster, under the names of Kafka's broker settings. A cluster setting overrides the value
 * on which the brokers' option files agree. Pure.
 */
@NullMarked
public final class InheritedSettings {
    /** Precedes a key that comes from option files: among a broker's settings its own value, among the cluster's the agreed one. */
    public static final String FILE_PREFIX = "file/";

    /** A broker setting that is the default of a topic setting, whose value is {@code factor} times as large. */
    public record Synonym(String brokerKey, String topicKey, long factor) {
        private Synonym(String brokerKey, String topicKey) {
            this(brokerKey, topicKey, 1);
        }

        private String topicValue(String value) {
            return factor == 1 ? value : Long.toString(Math.max(-1, Long.parseLong(value) * factor));
        }
    }

    /** A topic setting's default, and where it was set. */
    public record Default(String value, String brokerKey, boolean fromFile) {}

    /** Of several synonyms of one topic setting, the first that is set applies. */
    public static final List<Synonym> SYNONYMS = List.of(
            new Synonym("log.retention.ms", "retention.ms"),
            new Synonym("log.retention.minutes", "retention.ms", 60_000),
            new Synonym("log.retention.hours", "retention.ms", 3_600_000),
            new Synonym("log.retention.bytes", "retention.bytes"),
            new Synonym("log.cleanup.policy", "cleanup.policy"),
            new Synonym("log.segment.bytes", "segment.bytes"),
            new Synonym("log.roll.ms", "segment.ms"),
            new Synonym("log.roll.hours", "segment.ms", 3_600_000),
            new Synonym("message.max.bytes", "max.message.bytes"),
            new Synonym("min.insync.replicas", "min.insync.replicas"),
            new Synonym("unclean.leader.election.enable", "unclean.leader.election.enable"),
            new Synonym("compression.type", "compression.type"),
            new Synonym("log.message.timestamp.type", "message.timestamp.type"),
            new Synonym("log.message.timestamp.before.max.ms", "message.timestamp.before.max.ms"),
            new Synonym("log.message.timestamp.after.max.ms", "message.timestamp.after.max.ms"),
            new Synonym("log.cleaner.min.cleanable.ratio", "min.cleanable.dirty.ratio"),
            new Synonym("log.cleaner.min.compaction.lag.ms", "min.compaction.lag.ms"),
            new Synonym("log.cleaner.max.compaction.lag.ms", "max.compaction.lag.ms"),
            new Synonym("log.cleaner.delete.retention.ms", "delete.retention.ms"),
            new Synonym("compression.gzip.level", "compression.gzip.level"),
            new Synonym("compression.lz4.level", "compression.lz4.level"),
            new Synonym("compression.zstd.level", "compression.zstd.level"),
            new Synonym("log.flush.interval.messages", "flush.messages"),
            new Synonym("log.flush.interval.ms", "flush.ms"),
            new Synonym("log.index.interval.bytes", "index.interval.bytes"),
            new Synonym("log.index.size.max.bytes", "segment.index.bytes"),
            new Synonym("log.local.retention.bytes", "local.retention.bytes"),
            new Synonym("log.local.retention.ms", "local.retention.ms"),
            new Synonym("log.remote.storage.enable", "remote.storage.enable"),
            new Synonym("log.preallocate", "preallocate"),
            new Synonym("log.roll.jitter.ms", "segment.jitter.ms"),
            new Synonym("log.segment.delete.delay.ms", "file.delete.delay.ms"));

    /** The coordinators depend on the other settings of their logs. */
    private static final Map<String, Set<String>> OF_INTERNAL_TOPICS = Map.of(
            "__consumer_offsets", Set.of("min.insync.replicas", "unclean.leader.election.enable"),
            "__transaction_state", Set.of("min.insync.replicas"));

    private InheritedSettings() {}

    /** The cluster's defaults, by topic setting. */
    public static Map<String, Default> of(ClusterImage image) {
        return of(image.level(), image.clusterConfigs());
    }

    static Map<String, Default> of(FeatureLevel level, Map<String, String> clusterConfigs) {
        Map<String, Default> defaults = new TreeMap<>();
        if (level.number() < FeatureLevel.KAFKA_SETTINGS) {
            return defaults;
        }
        for (String prefix : List.of("", FILE_PREFIX)) {
            for (Synonym synonym : SYNONYMS) {
                String value = clusterConfigs.get(prefix + synonym.brokerKey());
                if (value != null) {
                    defaults.putIfAbsent(
                            synonym.topicKey(),
                            new Default(synonym.topicValue(value), synonym.brokerKey(), !prefix.isEmpty()));
                }
            }
        }
        return defaults;
    }

    /** The broker setting that is the default of this topic setting, in the same unit; the name itself if there is none. */
    public static String brokerKey(String topicKey) {
        return SYNONYMS.stream()
                .filter(synonym -> synonym.topicKey().equals(topicKey))
                .map(Synonym::brokerKey)
                .findFirst()
                .orElse(topicKey);
    }

    /** What the file keys among these settings give for this option and its synonyms, in the finest unit; null if none is set. */
    public static @Nullable String fileValue(Map<String, String> configs, String option) {
        String topicKey = SYNONYMS.stream()
                .filter(synonym -> synonym.brokerKey().equals(option))
                .map(Synonym::topicKey)
                .findFirst()
                .orElse("");
        for (Synonym synonym : SYNONYMS) {
            String value = synonym.topicKey().equals(topicKey) ? configs.get(FILE_PREFIX + synonym.brokerKey()) : null;
            if (value != null) {
                return synonym.topicValue(value);
            }
        }
        return configs.get(FILE_PREFIX + option);
    }

    /** The topic with these defaults under its own settings. */
    static TopicImage inherit(TopicImage topic, Map<String, Default> defaults) {
        Set<String> inheritable = OF_INTERNAL_TOPICS.getOrDefault(topic.name(), defaults.keySet());
        PSortedMap<String, String> configs = topic.overrides();
        for (Map.Entry<String, Default> entry : defaults.entrySet()) {
            if (inheritable.contains(entry.getKey()) && !configs.containsKey(entry.getKey())) {
                configs = configs.plus(entry.getKey(), entry.getValue().value());
            }
        }
        return configs.equals(topic.configs())
                ? topic
                : new TopicImage(
                        topic.id(), topic.name(), topic.partitions(), configs, topic.overrides(), topic.growths());
    }
}
