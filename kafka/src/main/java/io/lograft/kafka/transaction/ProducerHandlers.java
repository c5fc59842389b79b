package io.lograft.kafka.transaction;

import io.lograft.base.ErrorCode;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.TopicRef;
import io.lograft.kafka.request.TransactionCalls;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AddToTransactionRequest;
import io.lograft.proto.v1.EndTransactionRequest;
import io.lograft.proto.v1.InitTransactionsRequest;
import io.lograft.proto.v1.TopicPartitions;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;

/** What a transactional producer asks of its coordinator. */
public final class ProducerHandlers {
    private static final int FIRST_BUMPING_END_VERSION = 5;

    private ProducerHandlers() {}

    public static CompletableFuture<InitProducerIdResponseData> init(
            InitProducerIdRequestData message, KafkaRequest request) {
        var init = InitTransactionsRequest.newBuilder()
                .setTransactionalId(message.transactionalId())
                .setTimeoutMs(message.transactionTimeoutMs());
        if (message.producerId() != -1) {
            init.setCurrent(TransactionCalls.producer(
                    message.transactionalId(), message.producerId(), message.producerEpoch()));
        }
        return TransactionCalls.call(request, Rpc.INIT_TRANSACTIONS, init.build())
                .thenApply(result -> result.hasError()
                        ? new InitProducerIdResponseData()
                                .setProducerEpoch((short) -1)
                                .setErrorCode(request.error(TransactionCalls.error(result, request.version() >= 4)))
                        : new InitProducerIdResponseData()
                                .setProducerId(result.getProducer().getProducerId())
                                .setProducerEpoch((short) result.getProducer().getProducerEpoch()));
    }

    /** Adds all partitions or none. */
    static CompletableFuture<AddPartitionsToTxnResponseData> addPartitions(
            AddPartitionsToTxnRequestData message, KafkaRequest request) {
        var response = new AddPartitionsToTxnResponseData();
        var add = AddToTransactionRequest.newBuilder()
                .setProducer(TransactionCalls.producer(
                        message.v3AndBelowTransactionalId(),
                        message.v3AndBelowProducerId(),
                        message.v3AndBelowProducerEpoch()));
        List<AddPartitionsToTxnPartitionResult> valid = new ArrayList<>();
        boolean idDenied = Access.deniesTransactionalId(
                request, RequestKind.ADD_TO_TRANSACTION, message.v3AndBelowTransactionalId());
        for (var topic : message.v3AndBelowTopics()) {
            var ofTopic = new AddPartitionsToTxnTopicResult().setName(topic.name());
            response.resultsByTopicV3AndBelow().add(ofTopic);
            boolean denied = !idDenied && Access.deniesTopic(request, RequestKind.ADD_TO_TRANSACTION, topic.name());
            for (int index : new LinkedHashSet<>(topic.partitions())) {
                var result = new AddPartitionsToTxnPartitionResult().setPartitionIndex(index);
                ofTopic.resultsByPartition().add(result);
                TopicRef.Partition partition = TopicRef.named(topic.name()).find(request.image(), index);
                if (idDenied) {
                    result.setPartitionErrorCode(request.error(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED));
                } else if (denied || TopicRef.isInternal(topic.name())) {
                    result.setPartitionErrorCode(request.error(Errors.TOPIC_AUTHORIZATION_FAILED));
                } else if (partition == null) {
                    result.setPartitionErrorCode(request.error(Errors.UNKNOWN_TOPIC_OR_PARTITION));
                } else {
                    add.addPartitions(TopicPartitions.newBuilder()
                            .setTopicId(Messages.bytes(partition.id().topicId()))
                            .addPartitions(index));
                    valid.add(result);
                }
            }
        }
        CompletableFuture<Errors> outcome = request.firstError() == Errors.NONE
                ? add(add, request)
                : CompletableFuture.completedFuture(Errors.OPERATION_NOT_ATTEMPTED);
        return outcome.thenApply(error -> {
            valid.forEach(result -> result.setPartitionErrorCode(request.error(error)));
            return response;
        });
    }

    static CompletableFuture<AddOffsetsToTxnResponseData> addGroup(
            AddOffsetsToTxnRequestData message, KafkaRequest request) {
        Errors denied = TransactionCalls.authorize(request, message.transactionalId(), message.groupId());
        if (denied != Errors.NONE) {
            return CompletableFuture.completedFuture(
                    new AddOffsetsToTxnResponseData().setErrorCode(request.error(denied)));
        }
        return add(
                        AddToTransactionRequest.newBuilder()
                                .setProducer(TransactionCalls.producer(
                                        message.transactionalId(), message.producerId(), message.producerEpoch()))
                                .addGroups(message.groupId()),
                        request)
                .thenApply(error -> new AddOffsetsToTxnResponseData().setErrorCode(request.error(error)));
    }

    private static CompletableFuture<Errors> add(AddToTransactionRequest.Builder add, KafkaRequest request) {
        return TransactionCalls.call(request, Rpc.ADD_TO_TRANSACTION, add.build())
                .thenApply(result -> TransactionCalls.error(result, request.version() >= 2));
    }

    static CompletableFuture<EndTxnResponseData> end(EndTxnRequestData message, KafkaRequest request) {
        boolean bumps = request.version() >= FIRST_BUMPING_END_VERSION;
        var end = EndTransactionRequest.newBuilder()
                .setProducer(TransactionCalls.producer(
                        message.transactionalId(), message.producerId(), message.producerEpoch()))
                .setCommit(message.committed())
                .setKeepEpoch(!bumps)
                .build();
        return TransactionCalls.call(request, Rpc.END_TRANSACTION, end).thenApply(result -> {
            if (!result.hasError()) {
                return new EndTxnResponseData()
                        .setProducerId(result.getProducer().getProducerId())
                        .setProducerEpoch((short) result.getProducer().getProducerEpoch());
            }
            boolean aborted = bumps && TransactionResponses.code(result) == ErrorCode.TRANSACTION_ABORTED;
            return new EndTxnResponseData()
                    .setErrorCode(request.error(
                            aborted
                                    ? Errors.INVALID_TXN_STATE
                                    : TransactionCalls.error(result, request.version() >= 2)));
        });
    }
}
