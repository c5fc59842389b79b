package io.lograft.kafka.transaction;

import io.lograft.broker.request.Messages;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.PartitionErrors;
import io.lograft.kafka.request.ResponseBudget;
import io.lograft.kafka.request.TopicRef;
import io.lograft.kafka.request.TransactionCalls;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AbortTransactionRequest;
import io.lograft.proto.v1.DescribeProducersRequest;
import io.lograft.proto.v1.DescribeProducersResponse;
import io.lograft.proto.v1.HangingTransaction;
import io.lograft.proto.v1.PartitionProducers;
import io.lograft.proto.v1.TopicPartitions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import org.apache.kafka.common.protocol.Errors;

/** What {@code kafka-transactions} uses to find and abort a hanging transaction. */
final class PartitionHandlers {
    private PartitionHandlers() {}

    static CompletableFuture<DescribeProducersResponseData> describeProducers(
            DescribeProducersRequestData message, KafkaRequest request) {
        var response = new DescribeProducersResponseData();
        ResponseBudget budget = request.responseBudget();
        return request.forEach(message.topics(), response, topic -> {
            TopicResponse ofTopic = new TopicResponse().setName(topic.name());
            return request.forEach(
                            topic.partitionIndexes(),
                            ofTopic,
                            index -> producers(topic.name(), index, request).thenAccept(result -> {
                                if (!budget.admits(result)) {
                                    result.setActiveProducers(List.of())
                                            .setErrorCode(request.error(Errors.NOT_LEADER_OR_FOLLOWER));
                                }
                                ofTopic.partitions().add(result);
                            }))
                    .thenAccept(response.topics()::add);
        });
    }

    private static CompletableFuture<PartitionResponse> producers(String topic, int index, KafkaRequest request) {
        PartitionResponse result = new PartitionResponse().setPartitionIndex(index);
        TopicRef.Partition partition = TopicRef.named(topic).find(request.image(), index);
        if (partition == null) {
            return CompletableFuture.completedFuture(result.setErrorCode(
                    request.error(TopicRef.named(topic).missing(request, RequestKind.DESCRIBE_PRODUCERS))));
        }
        var query = DescribeProducersRequest.newBuilder()
                .addPartitions(TopicPartitions.newBuilder()
                        .setTopicId(Messages.bytes(partition.id().topicId()))
                        .addPartitions(index))
                .build();
        return request.call(
                        Rpc.DESCRIBE_PRODUCERS,
                        query,
                        error -> DescribeProducersResponse.newBuilder()
                                .addPartitions(PartitionProducers.newBuilder().setError(error))
                                .build())
                .thenApply(found -> found.getPartitions(0))
                .thenApply(found -> result.setErrorCode(
                                request.error(PartitionErrors.ofRead(Messages.code(found.getError()), -1)))
                        .setActiveProducers(found.getProducersList().stream()
                                .map(one -> new ProducerState()
                                        .setProducerId(one.getProducerId())
                                        .setProducerEpoch(one.getProducerEpoch())
                                        .setLastSequence(one.getLastSequence())
                                        .setLastTimestamp(one.getLastWriteMs())
                                        .setCoordinatorEpoch(one.getTransactionNumber())
                                        .setCurrentTxnStartOffset(one.getTransactionStartOffset()))
                                .toList()));
    }

    /** Serves only aborts: coordinators do not use this API. */
    static CompletableFuture<WriteTxnMarkersResponseData> abort(
            WriteTxnMarkersRequestData message, KafkaRequest request) {
        var response = new WriteTxnMarkersResponseData();
        return request.forEach(message.markers(), response, marker -> {
            var ofMarker = new WritableTxnMarkerResult().setProducerId(marker.producerId());
            return request.forEach(marker.topics(), ofMarker, topic -> {
                        var ofTopic = new WritableTxnMarkerTopicResult().setName(topic.name());
                        return request.forEach(
                                        topic.partitionIndexes(),
                                        ofTopic,
                                        index -> abortIn(topic.name(), index, marker, request)
                                                .thenAccept(error -> ofTopic.partitions()
                                                        .add(new WritableTxnMarkerPartitionResult()
                                                                .setPartitionIndex(index)
                                                                .setErrorCode(request.error(error)))))
                                .thenAccept(ofMarker.topics()::add);
                    })
                    .thenAccept(response.markers()::add);
        });
    }

    private static CompletableFuture<Errors> abortIn(
            String topic, int index, WritableTxnMarker marker, KafkaRequest request) {
        if (Access.deniesCluster(request, RequestKind.ABORT_TRANSACTION)) {
            return CompletableFuture.completedFuture(Errors.CLUSTER_AUTHORIZATION_FAILED);
        }
        TopicRef.Partition partition = TopicRef.named(topic).find(request.image(), index);
        if (partition == null || marker.transactionResult()) {
            return CompletableFuture.completedFuture(
                    partition == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.INVALID_REQUEST);
        }
        var hanging = HangingTransaction.newBuilder()
                .setTopicId(Messages.bytes(partition.id().topicId()))
                .setPartition(index)
                .setProducerId(marker.producerId())
                .setProducerEpoch(marker.producerEpoch());
        return TransactionCalls.call(
                        request,
                        Rpc.ABORT_TRANSACTION,
                        AbortTransactionRequest.newBuilder().setHanging(hanging).build())
                .thenApply(TransactionResponses::code)
                .thenApply(code -> switch (code) {
                    case INVALID_TRANSACTION_STATE -> Errors.INVALID_PRODUCER_EPOCH;
                    case NOT_ALLOWED -> Errors.CLUSTER_AUTHORIZATION_FAILED;
                    default -> PartitionErrors.ofRead(code, -1);
                });
    }
}
