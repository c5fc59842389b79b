package io.lograft.kafka.admin;

import io.lograft.broker.request.RequestKind;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterPartitionReassignmentsRequest;
import io.lograft.proto.v1.AlterPartitionReassignmentsResponse;
import io.lograft.proto.v1.PartitionReassignmentChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignableTopicResponse;
import org.apache.kafka.common.protocol.Errors;

/** Starts or cancels reassignments. As in Kafka, each partition succeeds or fails separately. */
final class AlterPartitionReassignmentsHandler implements KafkaHandler<AlterPartitionReassignmentsRequestData> {
    @Override
    public CompletableFuture<AlterPartitionReassignmentsResponseData> handle(
            AlterPartitionReassignmentsRequestData message, KafkaRequest request) {
        AlterPartitionReassignmentsResponseData response = new AlterPartitionReassignmentsResponseData()
                .setAllowReplicationFactorChange(message.allowReplicationFactorChange())
                .setErrorMessage(null);
        if (Access.deniesCluster(request, RequestKind.ALTER_PARTITION_REASSIGNMENTS)) {
            return CompletableFuture.completedFuture(
                    response.setErrorCode(request.error(Errors.CLUSTER_AUTHORIZATION_FAILED)));
        }
        List<Change> changes = new ArrayList<>();
        for (ReassignableTopic topic : message.topics()) {
            ReassignableTopicResponse results = new ReassignableTopicResponse().setName(topic.name());
            response.responses().add(results);
            topic.partitions().forEach(partition -> changes.add(new Change(partition, results)));
        }
        return AdminRequests.each(
                        request, changes, change -> change.apply(message.allowReplicationFactorChange(), request))
                .thenApply(done -> response);
    }

    private record Change(ReassignablePartition partition, ReassignableTopicResponse topic) {
        CompletableFuture<ReassignablePartitionResponse> apply(boolean factorMayChange, KafkaRequest request) {
            ReassignablePartitionResponse result =
                    new ReassignablePartitionResponse().setPartitionIndex(partition.partitionIndex());
            topic.partitions().add(result);
            var change = PartitionReassignmentChange.newBuilder()
                    .setTopic(topic.name())
                    .setPartition(partition.partitionIndex())
                    .setCancel(partition.replicas() == null)
                    .addAllReplicas(Objects.requireNonNullElse(partition.replicas(), List.of()))
                    .setKeepReplicationFactor(!factorMayChange);
            return AdminRequests.call(
                            request,
                            Rpc.ALTER_PARTITION_REASSIGNMENTS,
                            AlterPartitionReassignmentsRequest.newBuilder()
                                    .addChanges(change)
                                    .build(),
                            AlterPartitionReassignmentsResponse.getDefaultInstance())
                    .thenApply(answer -> AdminError.ofCluster(answer.getError())
                            .replacing(Errors.BROKER_ID_NOT_REGISTERED, Errors.INVALID_REPLICA_ASSIGNMENT))
                    .thenApply(error -> result.setErrorCode(error.code(request)).setErrorMessage(error.message()));
        }
    }
}
