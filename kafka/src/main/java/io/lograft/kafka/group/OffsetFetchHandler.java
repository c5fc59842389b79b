package io.lograft.kafka.group;

import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.kafka.metadata.MetadataAccess;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.ResponseBudget;
import io.lograft.kafka.request.TopicRef;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;

/** Fetches committed offsets. Versions before 8 name one group, and are converted to and from the batched form. */
final class OffsetFetchHandler implements KafkaHandler<OffsetFetchRequestData> {
    @Override
    public CompletableFuture<OffsetFetchResponseData> handle(OffsetFetchRequestData message, KafkaRequest request) {
        if (request.version() < 8) {
            return fetch(batched(message), message.requireStable(), request).thenApply(OffsetFetchHandler::unbatched);
        }
        OffsetFetchResponseData response = new OffsetFetchResponseData();
        ResponseBudget budget = request.responseBudget();
        return request.forEach(
                message.groups(),
                response,
                group -> fetch(group, message.requireStable(), request).thenAccept(found -> {
                    if (!budget.admits(found)) {
                        found.setTopics(List.of()).setErrorCode(request.error(Errors.COORDINATOR_LOAD_IN_PROGRESS));
                    }
                    response.groups().add(found);
                }));
    }

    private static CompletableFuture<OffsetFetchResponseGroup> fetch(
            OffsetFetchRequestGroup group, boolean requireStable, KafkaRequest request) {
        var response = new OffsetFetchResponseGroup().setGroupId(group.groupId());
        Map<TopicIdPartition, OffsetFetchResponsePartitions> wanted = new LinkedHashMap<>();
        boolean all = group.topics() == null;
        if (!all) {
            group.topics().forEach(topic -> response.topics().add(withoutOffsets(topic, wanted, request)));
        }
        var fetch = new MemberRequest.FetchOffsets(
                group.groupId(),
                group.memberId(),
                group.memberEpoch(),
                all ? null : List.copyOf(wanted.keySet()),
                requireStable);
        return CoordinatorCalls.serve(request, RequestKind.FETCH_OFFSETS, fetch).thenApply(answer -> {
            List<GroupOffset> offsets = answer.value();
            if (offsets == null) {
                return failed(response, request.error(answer.error()), request.version());
            }
            if (all) {
                return response.setTopics(byTopic(offsets, request));
            }
            offsets.forEach(offset -> fill(Objects.requireNonNull(wanted.get(offset.id())), offset));
            return response;
        });
    }

    /** The topic's response before any offset is known. Adds the entries of authorized partitions that exist to {@code wanted}, each once. */
    private static OffsetFetchResponseTopics withoutOffsets(
            OffsetFetchRequestTopics topic,
            Map<TopicIdPartition, OffsetFetchResponsePartitions> wanted,
            KafkaRequest request) {
        ClusterImage image = request.image();
        TopicRef ref = new TopicRef(topic.name(), topic.topicId(), request.version() >= 10);
        boolean denied = ref.isDenied(request, RequestKind.FETCH_OFFSETS);
        Errors unknown = ref.byId() && ref.find(image) == null ? Errors.UNKNOWN_TOPIC_ID : Errors.NONE;
        Errors error = denied ? Errors.TOPIC_AUTHORIZATION_FAILED : unknown;
        var response = new OffsetFetchResponseTopics().setName(topic.name()).setTopicId(topic.topicId());
        for (int index : topic.partitionIndexes()) {
            var entry = new OffsetFetchResponsePartitions()
                    .setPartitionIndex(index)
                    .setCommittedOffset(-1)
                    .setErrorCode(request.error(error));
            TopicRef.Partition partition = denied ? null : ref.find(image, index);
            if (partition == null || wanted.putIfAbsent(partition.id(), entry) == null) {
                response.partitions().add(entry);
            }
        }
        return response;
    }

    /** Version 1 has no error code for the group. */
    private static OffsetFetchResponseGroup failed(OffsetFetchResponseGroup response, short error, short version) {
        if (version >= 2) {
            return response.setErrorCode(error).setTopics(List.of());
        }
        response.topics().forEach(topic -> topic.partitions().forEach(partition -> partition.setErrorCode(error)));
        return response;
    }

    private static List<OffsetFetchResponseTopics> byTopic(List<GroupOffset> offsets, KafkaRequest request) {
        ClusterImage image = request.image();
        Map<String, OffsetFetchResponseTopics> topics = new TreeMap<>();
        for (GroupOffset offset : offsets) {
            TopicImage topic = image.topic(offset.id().topicId());
            if (topic != null && MetadataAccess.mayDescribe(request, topic.name())) {
                topics.computeIfAbsent(
                                topic.name(),
                                name -> new OffsetFetchResponseTopics()
                                        .setName(name)
                                        .setTopicId(TopicRef.uuid(topic.id())))
                        .partitions()
                        .add(fill(new OffsetFetchResponsePartitions(), offset));
            }
        }
        return List.copyOf(topics.values());
    }

    private static OffsetFetchResponsePartitions fill(OffsetFetchResponsePartitions entry, GroupOffset offset) {
        boolean unstable = offset.offset() == MemberRequest.FetchOffsets.UNSTABLE;
        return entry.setPartitionIndex(offset.id().partition())
                .setErrorCode((unstable ? Errors.UNSTABLE_OFFSET_COMMIT : Errors.NONE).code())
                .setCommittedOffset(unstable ? -1 : offset.offset())
                .setCommittedLeaderEpoch(offset.leaderEpoch())
                .setMetadata(offset.metadata());
    }

    private static OffsetFetchRequestGroup batched(OffsetFetchRequestData message) {
        return new OffsetFetchRequestGroup()
                .setGroupId(message.groupId())
                .setTopics(
                        message.topics() == null
                                ? null
                                : message.topics().stream()
                                        .map(topic -> new OffsetFetchRequestTopics()
                                                .setName(topic.name())
                                                .setPartitionIndexes(topic.partitionIndexes()))
                                        .toList());
    }

    private static OffsetFetchResponseData unbatched(OffsetFetchResponseGroup group) {
        OffsetFetchResponseData response = new OffsetFetchResponseData().setErrorCode(group.errorCode());
        for (var topic : group.topics()) {
            var partitions = topic.partitions().stream()
                    .map(entry -> new OffsetFetchResponsePartition()
                            .setPartitionIndex(entry.partitionIndex())
                            .setCommittedOffset(entry.committedOffset())
                            .setCommittedLeaderEpoch(entry.committedLeaderEpoch())
                            .setMetadata(entry.metadata())
                            .setErrorCode(entry.errorCode()))
                    .toList();
            response.topics()
                    .add(new OffsetFetchResponseTopic().setName(topic.name()).setPartitions(partitions));
        }
        return response;
    }
}
