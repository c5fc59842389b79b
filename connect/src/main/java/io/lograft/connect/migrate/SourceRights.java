package io.lograft.connect.migrate;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.internals.Topic;

/**
 * Checks that the login for Kafka sees everything that is to be migrated. Kafka's lists leave out what the caller may not describe,
 * and MirrorMaker only logs that it may not read a topic.
 */
record SourceRights(Cluster source) {
    private static final Pattern NAMES = Pattern.compile("(?:[\\w.|-]|\\\\[.-])*+");

    /** Throws an {@link IOException} that names what is missing. */
    void requireCompleteLists(Pattern topics, Pattern groups) throws IOException, InterruptedException {
        Optional<Set<String>> stored = storedTopics();
        if (stored.isPresent()) {
            Set<String> unlisted = new TreeSet<>(stored.get());
            unlisted.removeIf(
                    topic -> Topic.isInternal(topic) || !topics.matcher(topic).matches());
            unlisted.removeAll(
                    source.await("list topics", source.admin().listTopics().names()));
            requireDescribe(unlisted);
            return;
        }
        boolean seesAllGroups = mayDescribeCluster();
        requireNames(source.name(), topics, groups, seesAllGroups);
        requireDescribe(names(topics));
        if (!seesAllGroups) {
            for (String group : names(groups)) {
                source.offsets(group);
            }
        }
    }

    /** For a cluster that does not show its disks. Describe on the cluster lists all groups, but not all topics. */
    static void requireNames(String cluster, Pattern topics, Pattern groups, boolean mayDescribeCluster)
            throws IOException {
        boolean topicsNamed = NAMES.matcher(topics.pattern()).matches();
        if (!mayDescribeCluster
                && !(topicsNamed && NAMES.matcher(groups.pattern()).matches())) {
            throw new IOException(
                    cluster + " may hide topics and groups, because the login lacks Describe on the cluster;"
                            + " grant that, or name them all, as in --topics 'a|b' --groups 'c|d'");
        }
        if (!topicsNamed) {
            throw new IOException(cluster + " may hide topics, because it refuses DescribeLogDirs;"
                    + " name them all, as in --topics 'a|b'");
        }
    }

    private static List<String> names(Pattern list) {
        return Stream.of(list.pattern().replace("\\", "").split("\\|", -1))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** The topics on the brokers' disks, whatever their ACLs. Empty without Describe on the cluster, or if a provider hides the disks. */
    private Optional<Set<String>> storedTopics() throws IOException, InterruptedException {
        List<Integer> brokers = source
                .await("list brokers", source.admin().describeCluster().nodes())
                .stream()
                .map(Node::id)
                .toList();
        return unlessRefused(
                        "list the stored topics",
                        source.admin().describeLogDirs(brokers).allDescriptions())
                .map(disks -> {
                    Set<String> topics = new TreeSet<>();
                    disks.values().stream()
                            .flatMap(ofBroker -> ofBroker.values().stream())
                            .flatMap(disk -> disk.replicaInfos().keySet().stream())
                            .forEach(partition -> topics.add(partition.topic()));
                    return topics;
                });
    }

    private boolean mayDescribeCluster() throws IOException, InterruptedException {
        DescribeClusterOptions options = new DescribeClusterOptions().includeAuthorizedOperations(true);
        return unlessRefused(
                        "read the login's rights",
                        source.admin().describeCluster(options).authorizedOperations())
                .filter(operations -> operations.contains(AclOperation.DESCRIBE))
                .isPresent();
    }

    private void requireDescribe(Collection<String> topics) throws IOException, InterruptedException {
        Set<String> hidden = new TreeSet<>();
        for (var described :
                source.admin().describeTopics(topics).topicNameValues().entrySet()) {
            try {
                described.getValue().get();
            } catch (ExecutionException failed) {
                // Any other failure means that the topic is gone, or shows again when the topics are listed.
                if (failed.getCause() instanceof TopicAuthorizationException) {
                    hidden.add(described.getKey());
                }
            }
        }
        refuse(hidden, "Describe");
    }

    /** Kafka before 2.3 does not report a login's rights. */
    void requireRead(Collection<String> topics) throws IOException, InterruptedException {
        DescribeTopicsOptions options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
        Set<String> unreadable = new TreeSet<>();
        unlessRefused(
                        "read the login's rights",
                        source.admin().describeTopics(topics, options).allTopicNames())
                .ifPresent(described -> described.values().stream()
                        .filter(topic -> topic.authorizedOperations() != null
                                && !topic.authorizedOperations().contains(AclOperation.READ))
                        .map(TopicDescription::name)
                        .forEach(unreadable::add));
        refuse(unreadable, "Read");
    }

    private void refuse(Set<String> topics, String right) throws IOException {
        if (!topics.isEmpty()) {
            throw new IOException("the login for " + source.name() + " lacks " + right + " on the topics " + topics
                    + "; grant it Read and DescribeConfigs there, or exclude them with --topics");
        }
    }

    /** Empty if the cluster denies the call or does not have it. */
    private <T> Optional<T> unlessRefused(String action, Future<T> call) throws IOException, InterruptedException {
        try {
            return Optional.ofNullable(source.await(action, call));
        } catch (IOException failed) {
            if (ExceptionUtils.indexOfType(failed, RetriableException.class) >= 0) {
                throw failed;
            }
            return Optional.empty();
        }
    }
}
