package io.lograft.kafka.group;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.ResponseBudget;
import io.lograft.kafka.request.TopicRef;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.CommitOffsetsRequest;
import io.lograft.proto.v1.CommitOffsetsResponse;
import io.lograft.proto.v1.DeleteOffsetsRequest;
import io.lograft.proto.v1.DeleteOffsetsResponse;
import io.lograft.proto.v1.DescribeGroupRequest;
import io.lograft.proto.v1.DescribeGroupResponse;
import io.lograft.proto.v1.OffsetError;
import io.lograft.proto.v1.QueuePartition;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Describes, resets and deletes the start offsets of share groups. */
final class ShareOffsets {
    private ShareOffsets() {}

    static CompletableFuture<DescribeShareGroupOffsetsResponseData> describe(
            DescribeShareGroupOffsetsRequestData message, KafkaRequest request) {
        var response = new DescribeShareGroupOffsetsResponseData();
        ResponseBudget budget = request.responseBudget();
        return request.forEach(
                message.groups(),
                response,
                wanted -> describeGroup(wanted.groupId(), request).thenAccept(found -> {
                    var entry = new DescribeShareGroupOffsetsResponseGroup().setGroupId(wanted.groupId());
                    Errors error = GroupAnswer.error(Messages.code(found.getError()));
                    // As in Kafka, a group that is no share group has no offsets.
                    if (error == Errors.NONE || error == Errors.GROUP_ID_NOT_FOUND) {
                        entry.setTopics(topics(wanted, found.getQueuePartitionsList(), request));
                    } else {
                        entry.setErrorCode(request.error(error))
                                .setErrorMessage(
                                        GroupAnswer.cut(found.getError().getMessage()));
                    }
                    if (!budget.admits(entry)) {
                        entry.setTopics(List.of()).setErrorCode(request.error(Errors.COORDINATOR_LOAD_IN_PROGRESS));
                    }
                    response.groups().add(entry);
                }));
    }

    private static CompletableFuture<DescribeGroupResponse> describeGroup(String group, KafkaRequest request) {
        return request.call(
                Rpc.DESCRIBE_GROUP,
                DescribeGroupRequest.newBuilder().setGroup(group).build(),
                error -> DescribeGroupResponse.newBuilder().setError(error).build());
    }

    private static List<DescribeShareGroupOffsetsResponseTopic> topics(
            DescribeShareGroupOffsetsRequestGroup wanted, List<QueuePartition> stored, KafkaRequest request) {
        Map<String, Map<Integer, QueuePartition>> known = new TreeMap<>();
        stored.forEach(partition -> known.computeIfAbsent(partition.getTopic(), name -> new TreeMap<>())
                .put(partition.getPartition(), partition));
        return wanted.topics() == null
                ? known.entrySet().stream()
                        .map(topic -> topic(topic.getKey(), topic.getValue().keySet(), topic.getValue(), request))
                        .toList()
                : wanted.topics().stream()
                        .map(topic -> topic(
                                topic.topicName(),
                                topic.partitions(),
                                known.getOrDefault(topic.topicName(), Map.of()),
                                request))
                        .toList();
    }

    private static DescribeShareGroupOffsetsResponseTopic topic(
            String name, Collection<Integer> indexes, Map<Integer, QueuePartition> known, KafkaRequest request) {
        boolean denied = Access.deniesTopic(request, RequestKind.FETCH_OFFSETS, name);
        var topic = new DescribeShareGroupOffsetsResponseTopic()
                .setTopicName(name)
                .setTopicId(denied ? Uuid.ZERO_UUID : topicId(name, request));
        for (int index : indexes) {
            var entry = new DescribeShareGroupOffsetsResponsePartition()
                    .setPartitionIndex(index)
                    .setStartOffset(-1);
            QueuePartition found = known.get(index);
            if (denied) {
                entry.setErrorCode(request.error(Errors.TOPIC_AUTHORIZATION_FAILED));
            } else if (found != null) {
                entry.setStartOffset(found.getStartOffset())
                        .setLeaderEpoch(found.getLeaderEpoch())
                        .setLag(
                                request.version() < 1 || found.getWaiting() < 0
                                        ? -1
                                        : found.getWaiting()
                                                + found.getInFlight()
                                                + found.getDelayed()
                                                + found.getDeadPending());
            }
            topic.partitions().add(entry);
        }
        return topic;
    }

    private static Uuid topicId(String name, KafkaRequest request) {
        TopicImage topic = request.image().topic(name);
        return topic == null ? Uuid.ZERO_UUID : TopicRef.uuid(topic.id());
    }

    static CompletableFuture<AlterShareGroupOffsetsResponseData> alter(
            AlterShareGroupOffsetsRequestData message, KafkaRequest request) {
        var response = new AlterShareGroupOffsetsResponseData();
        boolean groupDenied = Access.deniesGroup(request, RequestKind.COMMIT_OFFSETS, message.groupId());
        if (groupDenied || message.groupId().isEmpty()) {
            return CompletableFuture.completedFuture(response.setErrorCode(
                    request.error(groupDenied ? Errors.GROUP_AUTHORIZATION_FAILED : Errors.INVALID_GROUP_ID)));
        }
        CommitOffsetsRequest.Builder reset = CommitOffsetsRequest.newBuilder()
                .setGroup(message.groupId())
                .setAdministrative(true)
                .setQueue(true);
        Map<TopicIdPartition, AlterShareGroupOffsetsResponsePartition> results = new HashMap<>();
        for (var topic : message.topics()) {
            boolean denied = Access.deniesTopic(request, RequestKind.COMMIT_OFFSETS, topic.topicName());
            var ofTopic = new AlterShareGroupOffsetsResponseTopic()
                    .setTopicName(topic.topicName())
                    .setTopicId(denied ? Uuid.ZERO_UUID : topicId(topic.topicName(), request));
            response.responses().add(ofTopic);
            for (var sent : topic.partitions()) {
                var result = new AlterShareGroupOffsetsResponsePartition().setPartitionIndex(sent.partitionIndex());
                ofTopic.partitions().add(result);
                TopicRef.Partition partition =
                        TopicRef.named(topic.topicName()).find(request.image(), sent.partitionIndex());
                if (denied || partition == null) {
                    result.setErrorCode(request.error(
                            denied ? Errors.TOPIC_AUTHORIZATION_FAILED : Errors.UNKNOWN_TOPIC_OR_PARTITION));
                } else {
                    results.put(partition.id(), result);
                    reset.addOffsetsBuilder()
                            .setTopicId(Messages.bytes(partition.id().topicId()))
                            .setPartition(sent.partitionIndex())
                            .setOffset(sent.startOffset())
                            .setLeaderEpoch(-1);
                }
            }
        }
        return request.call(
                        Rpc.COMMIT_OFFSETS,
                        reset.build(),
                        error -> CommitOffsetsResponse.newBuilder()
                                .setError(error)
                                .build())
                .thenApply(done -> {
                    for (OffsetError refused : done.getRefusedList()) {
                        AdminError error = AdminError.ofTopic(refused.getError());
                        Optional.ofNullable(
                                        results.get(Messages.partition(refused.getTopicId(), refused.getPartition())))
                                .ifPresent(result ->
                                        result.setErrorCode(error.code(request)).setErrorMessage(error.message()));
                    }
                    return !done.hasError()
                            ? response
                            : new AlterShareGroupOffsetsResponseData()
                                    .setErrorCode(request.error(GroupAnswer.error(Messages.code(done.getError()))))
                                    .setErrorMessage(
                                            GroupAnswer.cut(done.getError().getMessage()));
                });
    }

    static CompletableFuture<DeleteShareGroupOffsetsResponseData> delete(
            DeleteShareGroupOffsetsRequestData message, KafkaRequest request) {
        boolean groupDenied = Access.deniesGroup(request, RequestKind.DELETE_OFFSETS, message.groupId());
        if (groupDenied || message.groupId().isEmpty()) {
            return CompletableFuture.completedFuture(notDeleted(
                    groupDenied ? Errors.GROUP_AUTHORIZATION_FAILED : Errors.INVALID_GROUP_ID, null, request));
        }
        return DescribeHandlers.describe(message.groupId(), GroupType.SHARE, request)
                .thenCompose(answer -> {
                    GroupDescription group = answer.value();
                    return group == null
                            ? CompletableFuture.completedFuture(notDeleted(answer.error(), answer.message(), request))
                            : delete(message, group, request);
                });
    }

    private static CompletableFuture<DeleteShareGroupOffsetsResponseData> delete(
            DeleteShareGroupOffsetsRequestData message, GroupDescription group, KafkaRequest request) {
        var response = new DeleteShareGroupOffsetsResponseData();
        DeleteOffsetsRequest.Builder deletion =
                DeleteOffsetsRequest.newBuilder().setGroup(message.groupId());
        Map<TopicId, List<Integer>> stored =
                CoordinatorCalls.byTopic(List.copyOf(group.claims().keySet()));
        for (var sent : message.topics()) {
            var result = new DeleteShareGroupOffsetsResponseTopic().setTopicName(sent.topicName());
            response.responses().add(result);
            TopicImage topic = request.image().topic(sent.topicName());
            List<Integer> indexes = topic == null ? null : stored.remove(topic.id());
            if (Access.deniesTopic(request, RequestKind.DELETE_OFFSETS, sent.topicName())) {
                result.setErrorCode(request.error(Errors.TOPIC_AUTHORIZATION_FAILED));
            } else if (topic == null || indexes == null) {
                result.setErrorCode(request.error(Errors.UNKNOWN_TOPIC_OR_PARTITION))
                        .setErrorMessage("the group has no offsets in such a topic");
            } else {
                result.setTopicId(TopicRef.uuid(topic.id()));
                deletion.addPartitionsBuilder()
                        .setTopicId(Messages.bytes(topic.id()))
                        .addAllPartitions(indexes);
            }
        }
        return request.call(
                        Rpc.DELETE_OFFSETS,
                        deletion.build(),
                        error -> DeleteOffsetsResponse.newBuilder()
                                .setError(error)
                                .build())
                .thenApply(done -> done.hasError()
                        ? notDeleted(
                                GroupAnswer.error(Messages.code(done.getError())),
                                GroupAnswer.cut(done.getError().getMessage()),
                                request)
                        : response);
    }

    private static DeleteShareGroupOffsetsResponseData notDeleted(
            Errors error, @Nullable String why, KafkaRequest request) {
        return new DeleteShareGroupOffsetsResponseData()
                .setErrorCode(request.error(error))
                .setErrorMessage(why);
    }
}
