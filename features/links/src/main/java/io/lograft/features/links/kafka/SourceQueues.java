package io.lograft.features.links.kafka;

import io.lograft.base.TopicPartition;
import io.lograft.base.text.Values;
import io.lograft.features.links.copy.Source;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Reads a source's share groups. */
record SourceQueues(Brokers brokers, Source source) {
    private record Position(long startOffset, boolean drained) {}

    /** Empty for a group that is gone. Kafka's start offset trails its last acknowledgements, so a drained partition gets its end instead. */
    CompletableFuture<Map<TopicPartition, Source.Committed>> startOffsets(Source.Group group, Set<String> topics) {
        return positions(group, topics)
                .thenCompose(first -> endsOfDrained(first)
                        .thenCompose(ends ->
                                // Only a lag that was read after an end proves that all records before it are finished.
                                (ends.isEmpty() ? CompletableFuture.completedFuture(first) : positions(group, topics))
                                        .thenApply(second -> startOffsets(second, ends))));
    }

    private static Map<TopicPartition, Source.Committed> startOffsets(
            Map<TopicPartition, Position> positions, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Source.Committed> offsets = new TreeMap<>();
        positions.forEach((partition, position) -> {
            long end = position.drained() ? ends.getOrDefault(partition, 0L) : 0;
            offsets.put(partition, new Source.Committed(Math.max(position.startOffset(), end), ""));
        });
        return offsets;
    }

    private CompletableFuture<Map<TopicPartition, Long>> endsOfDrained(Map<TopicPartition, Position> positions) {
        Map<TopicPartition, Position> drained = new TreeMap<>(positions);
        drained.values().removeIf(position -> !position.drained());
        if (drained.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        return source.describe(drained.keySet().stream()
                        .map(TopicPartition::topic)
                        .distinct()
                        .toList())
                .thenCompose(cluster -> source.offsets(
                        cluster.topics().values().stream()
                                .flatMap(topic -> topic.led().values().stream())
                                .filter(partition -> drained.containsKey(partition.name()))
                                .toList(),
                        Source.Bound.LAST_STABLE));
    }

    CompletableFuture<Set<TopicPartition>> withoutOffset(Source.Group group, Map<String, List<Integer>> partitions) {
        var wanted = new DescribeShareGroupOffsetsRequestGroup();
        partitions.forEach((topic, indexes) -> wanted.topics()
                .add(new DescribeShareGroupOffsetsRequestTopic()
                        .setTopicName(topic)
                        .setPartitions(indexes)));
        return describe(group, wanted).thenApply(described -> {
            Set<TopicPartition> lacking = new TreeSet<>();
            for (var topic : described.topics()) {
                for (var partition : topic.partitions()) {
                    check(partition.errorCode(), "offsets", group);
                    if (partition.errorCode() == Errors.NONE.code() && partition.startOffset() == -1) {
                        lacking.add(new TopicPartition(topic.topicName(), partition.partitionIndex()));
                    }
                }
            }
            return lacking;
        });
    }

    private CompletableFuture<DescribeShareGroupOffsetsResponseGroup> describe(
            Source.Group group, DescribeShareGroupOffsetsRequestGroup wanted) {
        var request = new DescribeShareGroupOffsetsRequestData().setGroups(List.of(wanted.setGroupId(group.name())));
        return brokers.ask(group.coordinator(), request, 0, 1, DescribeShareGroupOffsetsResponseData.class)
                .thenApply(response -> {
                    var described = response.groups().get(0);
                    check(described.errorCode(), "offsets", group);
                    return described;
                });
    }

    private CompletableFuture<Map<TopicPartition, Position>> positions(Source.Group group, Set<String> topics) {
        return describe(group, new DescribeShareGroupOffsetsRequestGroup().setTopics(null))
                .thenApply(described -> {
                    Map<TopicPartition, Position> offsets = new TreeMap<>();
                    described.topics().stream()
                            .filter(topic -> topics.contains(topic.topicName()))
                            .forEach(topic -> topic.partitions().forEach(partition -> {
                                check(partition.errorCode(), "offsets", group);
                                if (partition.errorCode() == Errors.NONE.code() && partition.startOffset() >= 0) {
                                    offsets.put(
                                            new TopicPartition(topic.topicName(), partition.partitionIndex()),
                                            new Position(partition.startOffset(), partition.lag() == 0));
                                }
                            }));
                    return offsets;
                });
    }

    CompletableFuture<Set<String>> assigned(Source.Group group) {
        var request = new ShareGroupDescribeRequestData().setGroupIds(List.of(group.name()));
        return brokers.ask(group.coordinator(), request, 1, 1, ShareGroupDescribeResponseData.class)
                .thenApply(response -> {
                    var described = response.groups().get(0);
                    check(described.errorCode(), "members", group);
                    return described.members().stream()
                            .flatMap(member -> member.assignment().topicPartitions().stream())
                            .map(topic -> topic.topicName())
                            .collect(Collectors.toSet());
                });
    }

    private static void check(short code, String what, Source.Group group) {
        if (code != Errors.GROUP_ID_NOT_FOUND.code()) {
            Brokers.check(code, "the " + what + " of share group " + Values.shown(group.name()));
        }
    }
}
