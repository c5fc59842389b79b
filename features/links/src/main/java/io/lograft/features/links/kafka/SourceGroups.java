package io.lograft.features.links.kafka;

import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicPartition;
import io.lograft.base.text.Values;
import io.lograft.features.links.copy.Source;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Reads a source's groups. */
record SourceGroups(Brokers brokers) {
    /** The broker that lists a group is its coordinator. */
    CompletableFuture<List<Source.Group>> list(List<Address> addresses) {
        return LoopFutures.all(addresses.stream()
                        .map(broker -> brokers.ask(
                                        broker, new ListGroupsRequestData(), 2, 4, ListGroupsResponseData.class)
                                .thenApply(response -> {
                                    Brokers.check(response.errorCode(), "the list of groups");
                                    return response.groups().stream()
                                            .map(group ->
                                                    new Source.Group(group.groupId(), group.protocolType(), broker))
                                            .toList();
                                }))
                        .toList())
                .thenApply(lists -> lists.stream()
                        .flatMap(List::stream)
                        .filter(group -> !group.name().isEmpty())
                        .toList());
    }

    CompletableFuture<Optional<Address>> coordinator(String group) {
        return brokers.askLast(new FindCoordinatorRequestData().setKey(group), 2, 3, FindCoordinatorResponseData.class)
                .thenApply(response -> {
                    if (response.errorCode() == Errors.GROUP_AUTHORIZATION_FAILED.code()) {
                        return Optional.empty();
                    }
                    Brokers.check(response.errorCode(), "the coordinator of group " + Values.shown(group));
                    return Optional.of(new Address(response.host(), response.port()));
                });
    }

    /** A response about all topics omits those that the link may not describe, so this request names them. */
    CompletableFuture<Set<TopicPartition>> withoutOffset(Source.Group group, Map<String, List<Integer>> partitions) {
        OffsetFetchRequestData request = new OffsetFetchRequestData();
        partitions.forEach((topic, indexes) -> request.topics()
                .add(new OffsetFetchRequestData.OffsetFetchRequestTopic()
                        .setName(topic)
                        .setPartitionIndexes(indexes)));
        return fetch(group, request).thenApply(response -> {
            Set<TopicPartition> lacking = new TreeSet<>();
            for (var topic : response.topics()) {
                for (var partition : topic.partitions()) {
                    TopicPartition name = new TopicPartition(topic.name(), partition.partitionIndex());
                    Brokers.check(
                            partition.errorCode(), "the offset of group " + Values.shown(group.name()) + " in " + name);
                    if (partition.committedOffset() == -1) {
                        lacking.add(name);
                    }
                }
            }
            return lacking;
        });
    }

    private CompletableFuture<OffsetFetchResponseData> fetch(Source.Group group, OffsetFetchRequestData request) {
        return brokers.ask(group.coordinator(), request.setGroupId(group.name()), 5, 7, OffsetFetchResponseData.class)
                .thenApply(response -> {
                    if (response.errorCode() != Errors.GROUP_ID_NOT_FOUND.code()) {
                        Brokers.check(response.errorCode(), "the offsets of group " + Values.shown(group.name()));
                    }
                    return response;
                });
    }

    /** Empty for a group that is gone. */
    CompletableFuture<Map<TopicPartition, Source.Committed>> committed(Source.Group group) {
        return fetch(group, new OffsetFetchRequestData().setTopics(null)).thenApply(response -> {
            Map<TopicPartition, Source.Committed> offsets = new TreeMap<>();
            response.topics()
                    .forEach(topic -> topic.partitions().forEach(partition -> {
                        if (partition.errorCode() == Errors.NONE.code() && partition.committedOffset() >= 0) {
                            offsets.put(
                                    new TopicPartition(topic.name(), partition.partitionIndex()),
                                    new Source.Committed(
                                            partition.committedOffset(),
                                            Objects.requireNonNullElse(partition.metadata(), "")));
                        }
                    }));
            return offsets;
        });
    }

    /** A group that is not a classic one appears as dead to DescribeGroups. */
    CompletableFuture<Set<String>> assigned(Source.Group group) {
        if (group.type().equals("streams")) {
            return readByStreams(group);
        }
        return brokers.ask(
                        group.coordinator(),
                        new DescribeGroupsRequestData().setGroups(List.of(group.name())),
                        3,
                        5,
                        DescribeGroupsResponseData.class)
                .thenCompose(response -> {
                    var described = response.groups().get(0);
                    Brokers.check(described.errorCode(), "the members of group " + Values.shown(group.name()));
                    if (described.groupState().equals("Dead")) {
                        return assignedByCoordinator(group);
                    }
                    Set<String> topics = new TreeSet<>();
                    for (var member : described.members()) {
                        if (member.memberAssignment().length == 0) {
                            throw new LograftException(
                                    ErrorCode.NOT_READY,
                                    "group " + Values.shown(group.name()) + " is rebalancing at the source");
                        }
                        if (described.protocolType().equals(ConsumerProtocol.PROTOCOL_TYPE)) {
                            ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(member.memberAssignment()))
                                    .partitions()
                                    .forEach(partition -> topics.add(partition.topic()));
                        }
                    }
                    return CompletableFuture.completedFuture(topics);
                });
    }

    /** While such a group has members, it counts as reading every topic in which it has offsets. */
    private CompletableFuture<Set<String>> readByStreams(Source.Group group) {
        return brokers.ask(
                        group.coordinator(),
                        new ListGroupsRequestData().setStatesFilter(List.of("Empty")),
                        4,
                        4,
                        ListGroupsResponseData.class)
                .thenCombine(
                        committed(group),
                        (empty, offsets) -> empty.groups().stream()
                                        .anyMatch(listed -> listed.groupId().equals(group.name()))
                                ? Set.of()
                                : offsets.keySet().stream()
                                        .map(TopicPartition::topic)
                                        .collect(Collectors.toSet()));
    }

    private CompletableFuture<Set<String>> assignedByCoordinator(Source.Group group) {
        return brokers.ask(
                        group.coordinator(),
                        new ConsumerGroupDescribeRequestData().setGroupIds(List.of(group.name())),
                        0,
                        0,
                        ConsumerGroupDescribeResponseData.class)
                .thenApply(response -> {
                    var described = response.groups().get(0);
                    if (described.errorCode() != Errors.GROUP_ID_NOT_FOUND.code()
                            && described.errorCode() != Errors.UNSUPPORTED_VERSION.code()) {
                        Brokers.check(described.errorCode(), "the members of group " + Values.shown(group.name()));
                    }
                    return described.members().stream()
                            .flatMap(member -> member.assignment().topicPartitions().stream())
                            .map(topic -> topic.topicName())
                            .collect(Collectors.toSet());
                })
                .exceptionally(failure -> {
                    if (LoopFutures.expected(failure).code() != ErrorCode.UNSUPPORTED_VERSION) {
                        throw LoopFutures.expected(failure);
                    }
                    return Set.of();
                });
    }
}
