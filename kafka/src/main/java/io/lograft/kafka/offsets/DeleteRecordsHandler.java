package io.lograft.kafka.offsets;

import io.lograft.base.ErrorCode;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.RequestKind;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.PartitionErrors;
import io.lograft.kafka.request.TopicRef;
import io.lograft.proto.v1.DeleteRecordsPartition;
import io.lograft.proto.v1.DeleteRecordsResult;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.Errors;

/** Advances the start offsets of partitions. */
final class DeleteRecordsHandler implements KafkaHandler<DeleteRecordsRequestData> {
    @Override
    public CompletableFuture<DeleteRecordsResponseData> handle(DeleteRecordsRequestData message, KafkaRequest request) {
        DeleteRecordsResponseData response = new DeleteRecordsResponseData();
        var deletions = PartitionCalls.deleteRecords(request);
        for (var topic : message.topics()) {
            DeleteRecordsTopicResult results = new DeleteRecordsTopicResult().setName(topic.name());
            response.topics().add(results);
            boolean denied = Access.deniesTopic(request, RequestKind.DELETE_RECORDS, topic.name());
            for (var wanted : topic.partitions()) {
                DeleteRecordsPartitionResult result = new DeleteRecordsPartitionResult()
                        .setPartitionIndex(wanted.partitionIndex())
                        .setLowWatermark(-1);
                results.partitions().add(result);
                TopicRef.Partition partition =
                        TopicRef.named(topic.name()).find(request.image(), wanted.partitionIndex());
                if (denied) {
                    result.setErrorCode(request.error(Errors.TOPIC_AUTHORIZATION_FAILED));
                } else if (partition == null) {
                    result.setErrorCode(request.error(Errors.UNKNOWN_TOPIC_OR_PARTITION));
                } else if (TopicRef.isInternal(topic.name())) {
                    result.setErrorCode(request.error(Errors.INVALID_TOPIC_EXCEPTION));
                } else if (!partition
                        .topic()
                        .configs()
                        .getOrDefault("cleanup.policy", "delete")
                        .contains("delete")) {
                    result.setErrorCode(request.error(Errors.POLICY_VIOLATION));
                } else {
                    deletions.add(deletion(partition, wanted.offset()), deleted -> fill(result, deleted, request));
                }
            }
        }
        return deletions.run(response);
    }

    private static DeleteRecordsPartition deletion(TopicRef.Partition partition, long beforeOffset) {
        return DeleteRecordsPartition.newBuilder()
                .setTopicId(Messages.bytes(partition.id().topicId()))
                .setPartition(partition.id().partition())
                .setLeaderEpoch(partition.leaderEpoch(-1))
                .setBeforeOffset(beforeOffset)
                .build();
    }

    private static void fill(DeleteRecordsPartitionResult result, DeleteRecordsResult deleted, KafkaRequest request) {
        ErrorCode code = Messages.code(deleted.getError());
        result.setErrorCode(request.error(
                        code == ErrorCode.UNKNOWN_OUTCOME
                                ? Errors.REQUEST_TIMED_OUT
                                : PartitionErrors.ofRead(code, -1)))
                .setLowWatermark(deleted.hasError() ? -1 : deleted.getLogStartOffset());
    }
}
