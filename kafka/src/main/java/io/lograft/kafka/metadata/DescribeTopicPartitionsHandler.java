package io.lograft.kafka.metadata;

import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.TopicRef;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** Describes topics in pages, sorted by name. */
final class DescribeTopicPartitionsHandler implements KafkaHandler<DescribeTopicPartitionsRequestData> {
    private static final int PAGE_PARTITIONS_MAX = 2_000;

    @Override
    public CompletableFuture<DescribeTopicPartitionsResponseData> handle(
            DescribeTopicPartitionsRequestData message, KafkaRequest request) {
        return MetadataAccess.current(request).thenApply(image -> page(message, image, request));
    }

    private static DescribeTopicPartitionsResponseData page(
            DescribeTopicPartitionsRequestData message, ClusterImage image, KafkaRequest request) {
        DescribeTopicPartitionsResponseData response = new DescribeTopicPartitionsResponseData();
        TreeSet<String> names = new TreeSet<>();
        message.topics().forEach(topic -> names.add(topic.name()));
        var cursor = Objects.requireNonNullElse(message.cursor(), new DescribeTopicPartitionsRequestData.Cursor());
        if (cursor.partitionIndex() < 0
                || (message.cursor() != null && !names.isEmpty() && !names.contains(cursor.topicName()))) {
            names.forEach(name -> response.topics()
                    .add(new DescribeTopicPartitionsResponseTopic()
                            .setName(name)
                            .setErrorCode(request.error(Errors.INVALID_REQUEST))));
            return response;
        }
        if (names.isEmpty()) {
            image.topicNames().stream()
                    .filter(name -> MetadataAccess.mayDescribe(request, name))
                    .forEach(names::add);
        }
        int space = Math.max(1, Math.min(PAGE_PARTITIONS_MAX, message.responsePartitionLimit()));
        for (String name : names.tailSet(cursor.topicName())) {
            if (space == 0) {
                return continueAt(response, name, 0);
            }
            Errors error = MetadataAccess.topicError(request, image, name);
            var described = new DescribeTopicPartitionsResponseTopic()
                    .setName(name)
                    .setErrorCode(request.error(error))
                    .setIsInternal(TopicRef.isInternal(name));
            if (error != Errors.TOPIC_AUTHORIZATION_FAILED) {
                described.setTopicAuthorizedOperations(Access.topicOperations(request, name));
            }
            response.topics().add(described);
            if (error != Errors.NONE) {
                continue;
            }
            TopicImage topic = image.topic(name);
            described.setTopicId(TopicRef.uuid(topic.id()));
            for (int index = name.equals(cursor.topicName()) ? cursor.partitionIndex() : 0;
                    index < topic.partitions().size();
                    index++) {
                if (space-- == 0) {
                    return continueAt(response, name, index);
                }
                described.partitions().add(describe(index, topic.partition(index), image));
            }
        }
        return response;
    }

    private static DescribeTopicPartitionsResponseData continueAt(
            DescribeTopicPartitionsResponseData response, String topic, int partition) {
        return response.setNextCursor(new DescribeTopicPartitionsResponseData.Cursor()
                .setTopicName(topic)
                .setPartitionIndex(partition));
    }

    private static DescribeTopicPartitionsResponsePartition describe(
            int index, PartitionImage partition, ClusterImage image) {
        return new DescribeTopicPartitionsResponsePartition()
                .setPartitionIndex(index)
                .setLeaderId(partition.leader())
                .setLeaderEpoch(partition.leaderEpoch())
                .setReplicaNodes(partition.replicas())
                .setIsrNodes(partition.isr())
                .setEligibleLeaderReplicas(partition.elr())
                .setLastKnownElr(partition.lastKnownElr())
                .setOfflineReplicas(MetadataHandler.offlineReplicas(partition, image));
    }
}
