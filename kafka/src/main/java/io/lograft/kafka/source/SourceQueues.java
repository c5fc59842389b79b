package io.lograft.kafka.source;

import io.lograft.base.TopicPartition;
import io.lograft.base.text.Values;
import io.lograft.broker.link.Source;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Reads a source's share groups. */
record SourceQueues(Brokers brokers) {
    /** Empty for a group that is gone. */
    CompletableFuture<Map<TopicPartition, Source.Committed>> startOffsets(Source.Group group, Set<String> topics) {
        var request = new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId(group.name())
                        .setTopics(null)));
        return brokers.ask(group.coordinator(), request, 0, 0, DescribeShareGroupOffsetsResponseData.class)
                .thenApply(response -> {
                    var described = response.groups().get(0);
                    check(described.errorCode(), "offsets", group);
                    Map<TopicPartition, Source.Committed> offsets = new TreeMap<>();
                    described.topics().stream()
                            .filter(topic -> topics.contains(topic.topicName()))
                            .forEach(topic -> topic.partitions().forEach(partition -> {
                                check(partition.errorCode(), "offsets", group);
                                if (partition.errorCode() == Errors.NONE.code() && partition.startOffset() >= 0) {
                                    offsets.put(
                                            new TopicPartition(topic.topicName(), partition.partitionIndex()),
                                            new Source.Committed(partition.startOffset(), ""));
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
