package io.lograft.kafka.offsets;

import io.lograft.broker.request.Messages;
import io.lograft.broker.request.RequestKind;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.PartitionErrors;
import io.lograft.kafka.request.TopicRef;
import io.lograft.proto.v1.ListOffsetsResult;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.Errors;

/** OffsetForLeaderEpoch, with which consumers detect truncation after a leader change (KIP-320). */
final class EpochEndHandler implements KafkaHandler<OffsetForLeaderEpochRequestData> {
    @Override
    public CompletableFuture<OffsetForLeaderEpochResponseData> handle(
            OffsetForLeaderEpochRequestData message, KafkaRequest request) {
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        var lookups = PartitionCalls.listOffsets(request, false);
        for (var topic : message.topics()) {
            OffsetForLeaderTopicResult results = new OffsetForLeaderTopicResult().setTopic(topic.topic());
            response.topics().add(results);
            boolean denied = Access.deniesTopic(request, RequestKind.LIST_OFFSETS, topic.topic());
            for (var wanted : topic.partitions()) {
                EpochEndOffset result = new EpochEndOffset().setPartition(wanted.partition());
                results.partitions().add(result);
                TopicRef.Partition partition = TopicRef.named(topic.topic()).find(request.image(), wanted.partition());
                if (denied) {
                    result.setErrorCode(request.error(Errors.TOPIC_AUTHORIZATION_FAILED));
                } else if (partition == null) {
                    result.setErrorCode(request.error(Errors.UNKNOWN_TOPIC_OR_PARTITION));
                } else {
                    lookups.add(
                            PartitionCalls.lookup(partition, wanted.currentLeaderEpoch())
                                    .setEndOfEpoch(wanted.leaderEpoch())
                                    .build(),
                            found -> fill(result, found, wanted.currentLeaderEpoch(), request));
                }
            }
        }
        return lookups.run(response);
    }

    private static void fill(EpochEndOffset result, ListOffsetsResult found, int sentEpoch, KafkaRequest request) {
        if (found.hasError()) {
            result.setErrorCode(request.error(PartitionErrors.ofRead(Messages.code(found.getError()), sentEpoch)));
        } else {
            result.setLeaderEpoch(found.getLeaderEpoch()).setEndOffset(found.getOffset());
        }
    }
}
