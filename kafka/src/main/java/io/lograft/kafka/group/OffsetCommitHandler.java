package io.lograft.kafka.group;

import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.TopicRef;
import io.lograft.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Commits offsets, for members and from outside the group. */
final class OffsetCommitHandler implements KafkaHandler<OffsetCommitRequestData> {
    @Override
    public CompletableFuture<OffsetCommitResponseData> handle(OffsetCommitRequestData message, KafkaRequest request) {
        ClusterImage image = request.image();
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        List<GroupOffset> offsets = new ArrayList<>();
        List<OffsetCommitResponsePartition> results = new ArrayList<>();
        boolean groupDenied = Access.deniesGroup(request, RequestKind.COMMIT_OFFSETS, message.groupId());
        for (var topic : message.topics()) {
            TopicRef ref = new TopicRef(topic.name(), topic.topicId(), request.version() >= 10);
            var ofTopic = new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            response.topics().add(ofTopic);
            boolean denied = groupDenied || ref.isDenied(request, RequestKind.COMMIT_OFFSETS);
            for (var sent : topic.partitions()) {
                var result = new OffsetCommitResponsePartition().setPartitionIndex(sent.partitionIndex());
                ofTopic.partitions().add(result);
                TopicRef.Partition partition = ref.find(image, sent.partitionIndex());
                if (denied) {
                    result.setErrorCode(request.error(
                            groupDenied ? Errors.GROUP_AUTHORIZATION_FAILED : Errors.TOPIC_AUTHORIZATION_FAILED));
                } else if (partition == null) {
                    result.setErrorCode(request.error(ref.missing(request, RequestKind.COMMIT_OFFSETS)));
                } else {
                    offsets.add(new GroupOffset(
                            partition.id(),
                            sent.committedOffset(),
                            sent.committedLeaderEpoch(),
                            Objects.requireNonNullElse(sent.committedMetadata(), ""),
                            0));
                    results.add(result);
                }
            }
        }
        if (offsets.isEmpty()) {
            return CompletableFuture.completedFuture(response);
        }
        var commit = new MemberRequest.Commit(
                message.groupId(),
                CoordinatorCalls.identity(message.memberId(), message.groupInstanceId()),
                message.generationIdOrMemberEpoch(),
                request.version() >= 9,
                offsets);
        return CoordinatorCalls.serve(request, RequestKind.COMMIT_OFFSETS, commit)
                .thenApply(answer -> {
                    Map<TopicIdPartition, Errors> refused = refused(answer.value());
                    Errors common = answer.error() == Errors.MESSAGE_TOO_LARGE
                            ? Errors.INVALID_COMMIT_OFFSET_SIZE
                            : answer.error();
                    for (int i = 0; i < offsets.size(); i++) {
                        results.get(i)
                                .setErrorCode(request.error(
                                        refused.getOrDefault(offsets.get(i).id(), common)));
                    }
                    return response;
                });
    }

    static Map<TopicIdPartition, Errors> refused(@Nullable List<RefusedOffset> offsets) {
        Map<TopicIdPartition, Errors> errors = new HashMap<>();
        if (offsets != null) {
            offsets.forEach(offset -> errors.put(
                    offset.id(),
                    switch (offset.error()) {
                        case INVALID_REQUEST -> Errors.OFFSET_METADATA_TOO_LARGE;
                        case THROTTLED -> Errors.COORDINATOR_NOT_AVAILABLE;
                        default -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
                    }));
        }
        return errors;
    }
}
