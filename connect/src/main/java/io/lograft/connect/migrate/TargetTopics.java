package io.lograft.connect.migrate;

import io.lograft.cli.output.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Creates and configures the topics on Lograft. MirrorMaker would omit some settings, and only log a refusal. */
record TargetTopics(Cluster source, Cluster target) {
    static final String BATCH_BYTES_MAX = Integer.toString(8 << 20);

    /** The topic's own values could refuse old records or replace their timestamps. */
    private static final Map<String, String> WHILE_COPYING = Map.of(
            "message.timestamp.type",
            "CreateTime",
            "message.timestamp.before.max.ms",
            Long.toString(Long.MAX_VALUE),
            "message.timestamp.after.max.ms",
            Long.toString(Long.MAX_VALUE),
            "max.message.bytes",
            BATCH_BYTES_MAX);

    /** These describe Kafka's brokers and storage rather than the data. */
    private static final Pattern NOT_COPIED =
            Pattern.compile(".*\\.throttled\\.replicas|remote\\..*|local\\.retention\\..*");

    /** Kafka reports these as defaults even if a broker sets them in hours or minutes. */
    private static final Set<String> ALWAYS_COPIED = Set.of("retention.ms", "segment.ms");

    /** Kafka allows more. */
    private static final Map<String, Long> MAXIMA =
            Map.of("max.message.bytes", Long.valueOf(BATCH_BYTES_MAX), "segment.bytes", 1L << 30);

    /** Creates topics that this migration has not copied to yet. Existing ones must be empty. */
    void prepare(Map<String, TopicDescription> topics) throws IOException, InterruptedException {
        Map<String, TopicDescription> existing = target.topics(topics::containsKey);
        for (Map.Entry<TopicPartition, Long> end :
                target.ends(Cluster.partitions(existing.values())).entrySet()) {
            if (end.getValue() > 0) {
                throw new IOException("topic " + end.getKey().topic()
                        + " already has records on Lograft; delete it there, or exclude it with --topics");
            }
        }
        List<NewTopic> missing = topics.values().stream()
                .filter(topic -> !existing.containsKey(topic.name()))
                .map(topic -> new NewTopic(
                        topic.name(), Optional.of(topic.partitions().size()), Optional.empty()))
                .toList();
        target.await("create topics", target.admin().createTopics(missing).all());
        // A refused setting must show now, not when the applications are stopped.
        finish(topics.keySet());
        relax(topics.keySet());
    }

    /** Applies the settings under which records are copied unchanged. */
    void relax(Set<String> topics) throws IOException, InterruptedException {
        configure(topics, WHILE_COPYING);
    }

    /** Adds the partitions that were added on Kafka. */
    void matchPartitions(TopicDescription original, TopicDescription copy) throws IOException, InterruptedException {
        int wanted = original.partitions().size();
        if (copy.partitions().size() > wanted) {
            throw new IOException(
                    "topic " + copy.name() + " has " + copy.partitions().size() + " partitions on Lograft but " + wanted
                            + " on Kafka, so keys would move; delete it on Lograft");
        }
        if (copy.partitions().size() < wanted) {
            target.await(
                    "add partitions to " + copy.name(),
                    target.admin()
                            .createPartitions(Map.of(copy.name(), NewPartitions.increaseTo(wanted)))
                            .all());
        }
    }

    /** Applies Kafka's current settings, including those that were relaxed for copying. */
    void finish(Set<String> topics) throws IOException, InterruptedException {
        configure(topics, Map.of());
    }

    private void configure(Set<String> topics, Map<String, String> overrides) throws IOException, InterruptedException {
        for (String topic : topics) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            Config original = describe(source, resource);
            List<AlterConfigOp> changes = new ArrayList<>();
            for (ConfigEntry current : describe(target, resource).entries()) {
                String key = current.name();
                if (current.isReadOnly() || NOT_COPIED.matcher(key).matches()) {
                    continue;
                }
                String value = overrides.containsKey(key) ? overrides.get(key) : copiedValue(original.get(key));
                if (value != null) {
                    changes.add(new AlterConfigOp(new ConfigEntry(key, capped(topic, key, value)), OpType.SET));
                } else if (current.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG
                        && !key.equals("min.insync.replicas")) {
                    changes.add(new AlterConfigOp(current, OpType.DELETE));
                }
            }
            target.await(
                    "configure topic " + topic,
                    target.admin()
                            .incrementalAlterConfigs(Map.of(resource, changes))
                            .all());
        }
    }

    private static String capped(String topic, String key, String value) {
        Long max = MAXIMA.get(key);
        if (max == null || Long.parseLong(value) <= max) {
            return value;
        }
        Terminal.standard()
                .say("topic " + topic + " has " + key + "=" + value + " on Kafka; using Lograft's maximum, " + max);
        return max.toString();
    }

    /** Broker-wide values are copied too, since retention is often set there. The minimum ISR depends on the cluster's size. */
    private static @Nullable String copiedValue(@Nullable ConfigEntry entry) {
        if (entry == null || (entry.isDefault() && !ALWAYS_COPIED.contains(entry.name()))) {
            return null;
        }
        return entry.name().equals("min.insync.replicas") && entry.source() != ConfigSource.DYNAMIC_TOPIC_CONFIG
                ? null
                : entry.value();
    }

    private static Config describe(Cluster cluster, ConfigResource topic) throws IOException, InterruptedException {
        return Objects.requireNonNull(cluster.await(
                        "read the settings of " + topic.name(),
                        cluster.admin().describeConfigs(List.of(topic)).all())
                .get(topic));
    }
}
