package io.lograft.kafka.group;

import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.api.group.TransactionRef;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.TopicRef;
import io.lograft.kafka.request.TransactionCalls;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AddToTransactionRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** Stores pending offsets, once the transaction coordinator has confirmed or added the group. */
final class TxnOffsetCommitHandler implements KafkaHandler<TxnOffsetCommitRequestData> {
    private static final int FIRST_ABORTABLE_VERSION = 4;
    private static final int FIRST_IMPLICIT_ADD_VERSION = 5;

    @Override
    public CompletableFuture<TxnOffsetCommitResponseData> handle(
            TxnOffsetCommitRequestData message, KafkaRequest request) {
        TxnOffsetCommitResponseData response = new TxnOffsetCommitResponseData();
        List<GroupOffset> offsets = new ArrayList<>();
        List<TxnOffsetCommitResponsePartition> results = new ArrayList<>();
        Errors denied = TransactionCalls.authorize(request, message.transactionalId(), message.groupId());
        for (var topic : message.topics()) {
            Errors refusal = denied == Errors.NONE
                            && Access.deniesTopic(request, RequestKind.ADD_OFFSETS_TO_TRANSACTION, topic.name())
                    ? Errors.TOPIC_AUTHORIZATION_FAILED
                    : denied;
            var ofTopic = new TxnOffsetCommitResponseTopic().setName(topic.name());
            response.topics().add(ofTopic);
            for (var sent : topic.partitions()) {
                var result = new TxnOffsetCommitResponsePartition().setPartitionIndex(sent.partitionIndex());
                ofTopic.partitions().add(result);
                TopicRef.Partition partition =
                        TopicRef.named(topic.name()).find(request.image(), sent.partitionIndex());
                if (refusal != Errors.NONE) {
                    result.setErrorCode(request.error(refusal));
                } else if (partition == null) {
                    result.setErrorCode(request.error(Errors.UNKNOWN_TOPIC_OR_PARTITION));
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
        return commit(message, offsets, request).thenApply(answer -> {
            Map<TopicIdPartition, Errors> refused = OffsetCommitHandler.refused(answer.value());
            Errors common = switch (answer.error()) {
                case MESSAGE_TOO_LARGE -> Errors.INVALID_COMMIT_OFFSET_SIZE;
                case GROUP_ID_NOT_FOUND, STALE_MEMBER_EPOCH -> Errors.ILLEGAL_GENERATION;
                case CONCURRENT_TRANSACTIONS -> Errors.COORDINATOR_LOAD_IN_PROGRESS;
                case INVALID_TXN_STATE ->
                    request.version() >= FIRST_ABORTABLE_VERSION
                            ? Errors.TRANSACTION_ABORTABLE
                            : Errors.INVALID_TXN_STATE;
                default -> answer.error();
            };
            for (int i = 0; i < offsets.size(); i++) {
                results.get(i)
                        .setErrorCode(request.error(
                                refused.getOrDefault(offsets.get(i).id(), common)));
            }
            return response;
        });
    }

    private static CompletableFuture<GroupAnswer<List<RefusedOffset>>> commit(
            TxnOffsetCommitRequestData message, List<GroupOffset> offsets, KafkaRequest request) {
        AddToTransactionRequest add = AddToTransactionRequest.newBuilder()
                .setProducer(TransactionCalls.producer(
                        message.transactionalId(), message.producerId(), message.producerEpoch()))
                .addGroups(message.groupId())
                .setVerifyOnly(request.version() < FIRST_IMPLICIT_ADD_VERSION)
                .build();
        return TransactionCalls.call(request, Rpc.ADD_TO_TRANSACTION, add)
                .thenCompose(added -> added.hasError()
                        ? CompletableFuture.completedFuture(
                                new GroupAnswer<>(TransactionCalls.error(added, false), null, null))
                        : CoordinatorCalls.serve(
                                request,
                                RequestKind.COMMIT_OFFSETS,
                                new MemberRequest.Commit(
                                        message.groupId(),
                                        CoordinatorCalls.identity(message.memberId(), message.groupInstanceId()),
                                        message.generationId(),
                                        true,
                                        offsets,
                                        new TransactionRef(message.producerId(), added.getTransactionNumber()))));
    }
}
