package io.lograft.connect.migrate;

import io.lograft.connect.log.LogReader;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;

/** The clients for one side of a migration. */
record Cluster(String name, Admin admin, LogReader reader) implements AutoCloseable {
    static Cluster open(String kind, Map<String, String> given) {
        Map<String, Object> properties = new HashMap<>(given);
        properties.putIfAbsent("default.api.timeout.ms", given.getOrDefault("request.timeout.ms", "30000"));
        return new Cluster(
                kind + " at " + given.get("bootstrap.servers"), Admin.create(properties), new LogReader(properties));
    }

    /** Waits for a call, and names the cluster and the action if it fails. */
    <T> T await(String action, Future<T> call) throws IOException, InterruptedException {
        try {
            return call.get();
        } catch (ExecutionException failure) {
            throw new IOException(name + ": cannot " + action + ": " + failure.getMessage(), failure);
        }
    }

    String id() throws IOException, InterruptedException {
        return await("connect", admin.describeCluster().clusterId());
    }

    Map<String, TopicDescription> topics(Predicate<String> filter) throws IOException, InterruptedException {
        List<String> names = await("list topics", admin.listTopics().names()).stream()
                .filter(filter)
                .toList();
        return new TreeMap<>(
                await("describe topics", admin.describeTopics(names).allTopicNames()));
    }

    /** The high watermarks, which include open transactions. */
    Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) throws IOException, InterruptedException {
        Map<TopicPartition, OffsetSpec> request =
                partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()));
        Map<TopicPartition, Long> ends = new HashMap<>();
        await("list offsets", admin.listOffsets(request).all())
                .forEach((partition, end) -> ends.put(partition, end.offset()));
        return ends;
    }

    Map<TopicPartition, OffsetAndMetadata> offsets(String group) throws IOException, InterruptedException {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(await(
                "read the offsets of group " + group,
                admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()));
        offsets.values().removeIf(Objects::isNull);
        return offsets;
    }

    Collection<GroupListing> groups() throws IOException, InterruptedException {
        return await("list groups", admin.listGroups().all());
    }

    /** Kafka before 2.6 lists groups without their state. */
    boolean isActive(GroupListing group) throws IOException, InterruptedException {
        Optional<GroupState> state = group.groupState();
        if (state.isPresent()) {
            return !EnumSet.of(GroupState.EMPTY, GroupState.DEAD).contains(state.get());
        }
        String id = group.groupId();
        return await(
                        "describe group " + id,
                        admin.describeConsumerGroups(List.of(id)).all())
                .values()
                .stream()
                .anyMatch(described -> !described.members().isEmpty());
    }

    static List<TopicPartition> partitions(Collection<TopicDescription> topics) {
        return topics.stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(info -> new TopicPartition(topic.name(), info.partition())))
                .toList();
    }

    @Override
    public void close() {
        reader.close();
        admin.close(Duration.ZERO);
    }
}
