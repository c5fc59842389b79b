package io.lograft.kafka.group;

import io.lograft.broker.request.Messages;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.TopicRef;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.DeleteGroupRequest;
import io.lograft.proto.v1.DeleteGroupResponse;
import io.lograft.proto.v1.DeleteOffsetsRequest;
import io.lograft.proto.v1.DeleteOffsetsResponse;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** Deletes groups and offsets. */
final class DeleteHandlers {
    private DeleteHandlers() {}

    static CompletableFuture<DeleteGroupsResponseData> groups(DeleteGroupsRequestData message, KafkaRequest request) {
        DeleteGroupsResponseData response = new DeleteGroupsResponseData();
        return request.forEach(
                message.groupsNames(), response, id -> delete(id, request).thenAccept(response.results()::add));
    }

    private static CompletableFuture<DeletableGroupResult> delete(String id, KafkaRequest request) {
        return request.call(
                        Rpc.DELETE_GROUP,
                        DeleteGroupRequest.newBuilder().setGroup(id).build(),
                        error ->
                                DeleteGroupResponse.newBuilder().setError(error).build())
                .thenApply(deleted -> new DeletableGroupResult()
                        .setGroupId(id)
                        .setErrorCode(request.error(GroupAnswer.error(Messages.code(deleted.getError())))));
    }

    /** The broker deletes all offsets or none, so those of subscribed topics are refused here first. */
    static CompletableFuture<OffsetDeleteResponseData> offsets(OffsetDeleteRequestData message, KafkaRequest request) {
        if (Access.deniesGroup(request, RequestKind.DELETE_OFFSETS, message.groupId())) {
            return CompletableFuture.completedFuture(failed(Errors.GROUP_AUTHORIZATION_FAILED, request));
        }
        if (message.groupId().isEmpty()) {
            return CompletableFuture.completedFuture(failed(Errors.INVALID_GROUP_ID, request));
        }
        return CoordinatorCalls.describe(request, message.groupId()).thenCompose(answer -> {
            GroupDescription group = answer.value();
            if (group != null && group.type() == GroupType.SHARE) {
                return CompletableFuture.completedFuture(failed(Errors.GROUP_ID_NOT_FOUND, request));
            }
            return group == null
                    ? CompletableFuture.completedFuture(failed(answer.error(), request))
                    : deleteUnsubscribed(message, subscribed(group, request.image()), request);
        });
    }

    private static CompletableFuture<OffsetDeleteResponseData> deleteUnsubscribed(
            OffsetDeleteRequestData message, Set<String> subscribed, KafkaRequest request) {
        OffsetDeleteResponseData response = new OffsetDeleteResponseData();
        DeleteOffsetsRequest.Builder deletion =
                DeleteOffsetsRequest.newBuilder().setGroup(message.groupId());
        for (var topic : message.topics()) {
            var results = new OffsetDeleteResponseTopic().setName(topic.name());
            response.topics().add(results);
            boolean denied = Access.deniesTopic(request, RequestKind.DELETE_OFFSETS, topic.name());
            for (var sent : topic.partitions()) {
                var result = new OffsetDeleteResponsePartition().setPartitionIndex(sent.partitionIndex());
                results.partitions().add(result);
                TopicRef.Partition partition =
                        TopicRef.named(topic.name()).find(request.image(), sent.partitionIndex());
                if (denied) {
                    result.setErrorCode(request.error(Errors.TOPIC_AUTHORIZATION_FAILED));
                } else if (partition == null) {
                    result.setErrorCode(request.error(Errors.UNKNOWN_TOPIC_OR_PARTITION));
                } else if (subscribed.contains(topic.name())) {
                    result.setErrorCode(request.error(Errors.GROUP_SUBSCRIBED_TO_TOPIC));
                } else {
                    deletion.addPartitionsBuilder()
                            .setTopicId(Messages.bytes(partition.id().topicId()))
                            .addPartitions(sent.partitionIndex());
                }
            }
        }
        if (deletion.getPartitionsCount() == 0) {
            return CompletableFuture.completedFuture(response);
        }
        return request.call(
                        Rpc.DELETE_OFFSETS,
                        deletion.build(),
                        error -> DeleteOffsetsResponse.newBuilder()
                                .setError(error)
                                .build())
                .thenApply(deleted -> deleted.hasError()
                        ? failed(GroupAnswer.error(Messages.code(deleted.getError())), request)
                        : response);
    }

    /** The topics that members name, and those assigned to them through a pattern. */
    private static Set<String> subscribed(GroupDescription group, ClusterImage image) {
        Set<String> names = new HashSet<>();
        for (GroupDescription.Member member : group.members()) {
            names.addAll(member.start().subscription().topics());
            member.target().stream()
                    .map(id -> image.topic(id.topicId()))
                    .filter(Objects::nonNull)
                    .forEach(topic -> names.add(topic.name()));
        }
        return names;
    }

    private static OffsetDeleteResponseData failed(Errors error, KafkaRequest request) {
        return new OffsetDeleteResponseData().setErrorCode(request.error(error));
    }
}
