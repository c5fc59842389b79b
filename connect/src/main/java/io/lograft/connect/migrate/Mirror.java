package io.lograft.connect.migrate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.connect.security.LoginExtension;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.Terminal;
import io.lograft.service.connect.ConnectClient;
import io.lograft.service.connect.Migration;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.apache.commons.lang3.math.NumberUtils;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.connect.converters.ByteArrayConverter;
import org.apache.kafka.connect.mirror.MirrorSourceConnector;

/** The MirrorMaker connector of a migration. */
record Mirror(ConnectClient worker, String name) {
    /** Followed by a topic's name; the value identifies the topic on both clusters, because the connector's offsets do not. */
    private static final String TOPIC_IDS = "lograft.topic.";

    /** Followed by the name of a topic that was dropped before the switch, and got its final settings only for that reason. */
    private static final String UNFINISHED = "lograft.unfinished.";

    private static final String PREFIX = "migrate-";
    private static final String BUFFER = "producer.override.buffer.memory";

    /** The producer's default buffer, to which room for the largest record is added. */
    private static final int BUFFER_BYTES = 32 << 20;

    /** Finds the source cluster's connector. A new one gets a new name, because a deleted connector's offsets remain. */
    static Mirror of(ConnectClient worker, String sourceClusterId) throws CommandFailure {
        String prefix = PREFIX + sourceClusterId.replaceAll("[^\\w-]", "") + "-";
        return new Mirror(
                worker,
                worker.names().stream()
                        .filter(name -> name.startsWith(prefix))
                        .findFirst()
                        .orElse(prefix + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX)));
    }

    static boolean isAnyOn(ConnectClient worker) throws CommandFailure {
        return worker.names().stream().anyMatch(name -> name.startsWith(PREFIX));
    }

    TopicPartition offsetSyncs() {
        return new TopicPartition(new SameNamePolicy().offsetSyncsTopic(name), 0);
    }

    /** Makes the connector copy exactly these topics. Its other settings are kept. */
    void include(Map<String, TopicDescription> topics, TargetTopics copies, Migration.Options options)
            throws IOException, CommandFailure, InterruptedException {
        Map<String, String> current = worker.names().contains(name) ? worker.config(name) : Map.of();
        // The connector's offsets would pass a record that Lograft has refused.
        if (!current.getOrDefault("errors.tolerance", "none").strip().equalsIgnoreCase("none")) {
            throw new IOException("connector " + name + " has errors.tolerance=" + current.get("errors.tolerance")
                    + ", so it may have skipped records; start over: delete it and the copied topics");
        }
        Map<String, TopicDescription> added = new TreeMap<>(topics);
        added.keySet().removeIf(topic -> current.containsKey(TOPIC_IDS + topic));
        if (!added.isEmpty()) {
            copies.prepare(added);
        }
        Map<String, String> config = current.isEmpty() ? defaults(options.target()) : new TreeMap<>(current);
        options.source().forEach((key, value) -> config.put("source.cluster." + key, value));
        if (current.isEmpty() && !options.targetSecurity().isEmpty()) {
            for (JsonNode key : worker.call("GET", LoginExtension.PROPERTIES_PATH)) {
                config.put("target.cluster." + key.asText(), "${worker:" + key.asText() + "}");
            }
        }
        Map<String, TopicDescription> existing = copies.target().topics(topics::containsKey);
        for (TopicDescription topic : topics.values()) {
            TopicDescription copy = existing.get(topic.name());
            if (copy == null && added.containsKey(topic.name())) {
                throw new UnknownTopicOrPartitionException("topic " + topic.name() + " is being created");
            }
            if (copy == null) {
                throw deleted(topic);
            }
            String ids = topic.topicId() + "," + copy.topicId();
            if (!config.computeIfAbsent(TOPIC_IDS + topic.name(), key -> ids).equals(ids)) {
                throw deleted(topic);
            }
            copies.matchPartitions(topic, copy);
            if (config.remove(UNFINISHED + topic.name()) != null) {
                copies.relax(Set.of(topic.name()));
            }
        }
        config.put(
                "topics",
                topics.keySet().stream().map(topic -> topic.replace(".", "\\.")).collect(Collectors.joining(",")));
        int batchBytes = copies.batchBytesMax(topics.keySet().iterator().next());
        config.put("producer.override.max.request.size", Integer.toString(batchBytes));
        // The largest batch grows with the feature level and the brokers' heaps.
        if (NumberUtils.toLong(config.get(BUFFER)) < batchBytes) {
            config.put(BUFFER, Integer.toString(batchBytes + BUFFER_BYTES));
        }
        if (!config.equals(current)) {
            copies.keepEveryRecord(offsetSyncs().topic());
            for (String topic :
                    current.getOrDefault("topics", "").replace("\\", "").split(",", -1)) {
                if (!topic.isEmpty() && !topics.containsKey(topic)) {
                    Terminal.standard()
                            .say("topic " + topic
                                    + " is no longer copied; if it still has producers on Kafka, add it to --topics");
                    if (restore(topic, copies)) {
                        config.put(UNFINISHED + topic, "true");
                    }
                }
            }
            worker.put(name, config);
        }
    }

    /** A topic may have been dropped because it is gone or may not be read, which must not stop the others. */
    private static boolean restore(String topic, TargetTopics copies) throws IOException, InterruptedException {
        try {
            return copies.restore(topic);
        } catch (IOException failed) {
            if (ExceptionUtils.indexOfType(failed, RetriableException.class) >= 0
                    && ExceptionUtils.indexOfType(failed, UnknownTopicOrPartitionException.class) < 0) {
                throw failed;
            }
            Terminal.standard()
                    .say(Terminal.printable(
                            "topic " + topic + " may lack compaction and retention on Lograft, because its"
                                    + " settings cannot be restored (" + failed.getMessage()
                                    + "); delete it there, or set them with `lograft topic config set`"));
            return false;
        }
    }

    private IOException deleted(TopicDescription topic) {
        return new IOException(
                "topic " + topic.name() + " was deleted or recreated during the migration; exclude it with --topics,"
                        + " or start over: delete the connector " + name + " and the copied topics");
    }

    private Map<String, String> defaults(String target) {
        Map<String, String> config = new TreeMap<>();
        config.put("name", name);
        config.put("connector.class", MirrorSourceConnector.class.getName());
        config.put("tasks.max", "2");
        config.put("source.cluster.alias", name);
        config.put("target.cluster.alias", "lograft");
        config.put("target.cluster.bootstrap.servers", target);
        config.put("replication.policy.class", SameNamePolicy.class.getName());
        config.put("replication.factor", "-1");
        config.put("topics.exclude", "__consumer_offsets");
        config.put("refresh.topics.interval.seconds", "10");
        config.put("sync.topic.configs.enabled", "false");
        config.put("sync.topic.acls.enabled", "false");
        config.put("offset-syncs.topic.location", "target");
        config.put("offset-syncs.topic.replication.factor", "-1");
        config.put("offset.lag.max", "1000");
        for (String part : List.of("key", "value", "header")) {
            config.put(part + ".converter", ByteArrayConverter.class.getName());
        }
        config.put("source.consumer.isolation.level", "read_committed");
        config.put("source.consumer.auto.offset.reset", "earliest");
        config.put("source.consumer.allow.auto.create.topics", "false");
        config.put("source.consumer.max.poll.records", "5000");
        config.put("producer.override.compression.type", "lz4");
        return config;
    }

    /** For each partition, the Kafka offset below which Lograft has acknowledged every record. */
    Map<TopicPartition, Long> copied() throws CommandFailure {
        Map<TopicPartition, Long> copied = new HashMap<>();
        for (JsonNode entry :
                worker.call("GET", ConnectClient.path(name) + "/offsets").path("offsets")) {
            JsonNode partition = entry.path("partition");
            if (entry.get("offset") instanceof ObjectNode offset) {
                copied.put(
                        new TopicPartition(
                                partition.get("topic").asText(),
                                partition.get("partition").asInt()),
                        offset.get("offset").asLong() + 1);
            }
        }
        return copied;
    }
}
