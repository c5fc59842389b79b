package io.lograft.connect.migrate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;

/** Creates and configures the topics on Lograft. MirrorMaker would omit some settings, and only log a refusal. */
final class TargetTopics {
    private static final int MIB = 1 << 20;
    private static final int BATCH_MIB_MAX = 64;

    private final Cluster source;
    private final Cluster target;
    private final Map<String, String> given;
    private final boolean scans;
    private final RecordSizes sizes;
    private final Set<String> relaxed = new TreeSet<>();
    private int batchBytesMax;

    /** {@code given} are settings that replace Kafka's. With {@code scans}, a new topic's records are measured before it is copied. */
    TargetTopics(Cluster source, Cluster target, Map<String, String> given, boolean scans) {
        this.scans = scans;
        this.sizes = new RecordSizes(source.reader()::measure);
        this.source = source;
        this.target = target;
        this.given = given;
    }

    Cluster target() {
        return target;
    }

    /** Those of the topics checked so far that have the settings for copying. */
    Set<String> relaxed() {
        return new TreeSet<>(relaxed);
    }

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
        for (String topic : topics.keySet()) {
            if (TopicSettings.isTieredTooEarly(describe(source, topic), describe(target, topic), given)) {
                configure(topic, TopicSettings.TIERING_DEFERRED, false);
            }
        }
        check(topics.keySet());
        if (scans) {
            sizes.check(
                    topics.values(), batchBytesMax(topics.keySet().iterator().next()));
        }
        relax(topics.keySet());
    }

    /** Reports every topic whose final settings Lograft refuses. That must show now, not when the applications are stopped. */
    void check(Set<String> topics) throws IOException, InterruptedException {
        List<String> problems = new ArrayList<>();
        for (String topic : topics) {
            Config original = describe(source, topic);
            Config copy = describe(target, topic);
            if (TopicSettings.isRelaxed(original, copy, given, batchBytesMax(topic))) {
                relaxed.add(topic);
            }
            Map<String, String> settings = TopicSettings.atSwitch(original, copy, given);
            refusal(topic, settings).ifPresent(why -> problems.add("topic " + topic + ": " + why));
        }
        if (!problems.isEmpty()) {
            throw new IOException(
                    "Lograft refuses settings that these topics have on Kafka. Change them there, give other values"
                            + " with --set KEY=VALUE, or exclude the topics with --topics:\n  "
                            + String.join("\n  ", problems));
        }
    }

    private Optional<String> refusal(String topic, Map<String, String> settings)
            throws IOException, InterruptedException {
        try {
            configure(topic, settings, true);
            return Optional.empty();
        } catch (IOException failed) {
            Throwable cause = ExceptionUtils.getRootCause(failed);
            if (cause instanceof ApiException
                    && !(cause instanceof RetriableException || cause instanceof AuthorizationException)) {
                return Optional.of(String.valueOf(cause.getMessage()));
            }
            throw failed;
        }
    }

    /** The largest batch that Lograft takes, which depends on its brokers' heaps. It is tried out on an existing topic. */
    int batchBytesMax(String topic) throws IOException, InterruptedException {
        if (batchBytesMax == 0) {
            int accepted = MIB;
            int refused = BATCH_MIB_MAX * MIB + 1;
            for (int bytes = refused - 1; refused - accepted > 1; bytes = (accepted + refused) / 2) {
                if (refusal(topic, Map.of(TopicSettings.BATCH_BYTES, Integer.toString(bytes)))
                        .isEmpty()) {
                    accepted = bytes;
                } else {
                    refused = bytes;
                }
            }
            batchBytesMax = accepted;
        }
        return batchBytesMax;
    }

    /** Applies the settings under which records are copied unchanged. */
    void relax(Set<String> topics) throws IOException, InterruptedException {
        for (String topic : topics) {
            configure(
                    topic,
                    TopicSettings.whileCopying(
                            describe(source, topic), describe(target, topic), given, batchBytesMax(topic)),
                    false);
            relaxed.add(topic);
        }
    }

    /** Gives a topic that is no longer copied its final settings. False if it had them. */
    boolean restore(String topic) throws IOException, InterruptedException {
        boolean unfinished =
                TopicSettings.isRelaxed(describe(source, topic), describe(target, topic), given, batchBytesMax(topic));
        if (unfinished) {
            finish(Set.of(topic));
        }
        return unfinished;
    }

    /** MirrorMaker would create this topic with compaction, which leaves only each partition's last sync. */
    void keepEveryRecord(String topic) throws IOException, InterruptedException {
        try {
            createUncompacted(topic);
            DescribeTopicsOptions options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
            for (TopicDescription described : target.await(
                            "describe topic " + topic,
                            target.admin()
                                    .describeTopics(List.of(topic), options)
                                    .allTopicNames())
                    .values()) {
                Set<AclOperation> rights = described.authorizedOperations();
                if (rights != null && !rights.containsAll(Set.of(AclOperation.READ, AclOperation.ALTER_CONFIGS))) {
                    throw new IOException(lacksRights(topic));
                }
            }
        } catch (IOException failed) {
            if (ExceptionUtils.indexOfType(failed, AuthorizationException.class) >= 0) {
                throw new IOException(lacksRights(topic), failed);
            }
            throw failed;
        }
    }

    private String lacksRights(String syncTopic) {
        return "the login for " + target.name() + " lacks rights on the connector's topic " + syncTopic
                + "; grant it Create, Read and AlterConfigs on the prefix mm2-offset-syncs.";
    }

    private void createUncompacted(String topic) throws IOException, InterruptedException {
        Map<String, String> settings =
                Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1");
        if (target.topics(topic::equals).isEmpty()) {
            NewTopic created = new NewTopic(topic, Optional.of(1), Optional.empty()).configs(settings);
            target.await(
                    "create topic " + topic,
                    target.admin().createTopics(List.of(created)).all());
        } else {
            configure(topic, settings, false);
        }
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
        for (String topic : topics) {
            configure(topic, TopicSettings.atSwitch(describe(source, topic), describe(target, topic), given), false);
            relaxed.remove(topic);
        }
    }

    private void configure(String topic, Map<String, String> settings, boolean validateOnly)
            throws IOException, InterruptedException {
        List<AlterConfigOp> changes = settings.entrySet().stream()
                .map(setting -> new AlterConfigOp(new ConfigEntry(setting.getKey(), setting.getValue()), OpType.SET))
                .toList();
        target.await(
                "configure topic " + topic,
                target.admin()
                        .incrementalAlterConfigs(
                                Map.of(resource(topic), changes), new AlterConfigsOptions().validateOnly(validateOnly))
                        .all());
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    private static Config describe(Cluster cluster, String topic) throws IOException, InterruptedException {
        return Objects.requireNonNull(cluster.await(
                        "read the settings of " + topic,
                        cluster.admin()
                                .describeConfigs(List.of(resource(topic)))
                                .all())
                .get(resource(topic)));
    }
}
