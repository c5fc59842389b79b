package io.lograft.kafka.admin;

import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AddPartitionsRequest;
import io.lograft.proto.v1.AddPartitionsResponse;
import io.lograft.proto.v1.ReplicaAssignment;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.Errors;

/** Adds partitions to topics. */
final class CreatePartitionsHandler implements KafkaHandler<CreatePartitionsRequestData> {
    @Override
    public CompletableFuture<CreatePartitionsResponseData> handle(
            CreatePartitionsRequestData message, KafkaRequest request) {
        return AdminRequests.each(
                        request,
                        AdminRequests.grouped(message.topics(), CreatePartitionsTopic::name),
                        named -> add(named, message.validateOnly(), request)
                                .thenApply(error -> new CreatePartitionsTopicResult()
                                        .setName(named.get(0).name())
                                        .setErrorCode(error.code(request))
                                        .setErrorMessage(error.message())))
                .thenApply(new CreatePartitionsResponseData()::setResults);
    }

    private static CompletableFuture<AdminError> add(
            List<CreatePartitionsTopic> named, boolean validateOnly, KafkaRequest request) {
        if (named.size() > 1) {
            return AdminError.invalid("the request names the topic twice; name it once")
                    .completed();
        }
        CreatePartitionsTopic topic = named.get(0);
        AddPartitionsRequest.Builder call = AddPartitionsRequest.newBuilder()
                .setName(topic.name())
                .setPartitions(Math.max(0, topic.count()))
                .setValidateOnly(validateOnly);
        if (topic.assignments() != null) {
            if (topic.assignments().isEmpty()) {
                return new AdminError(
                                Errors.INVALID_REPLICA_ASSIGNMENT,
                                "the list of assignments is empty; give one for each new partition, or null")
                        .completed();
            }
            topic.assignments()
                    .forEach(partition ->
                            call.addAssignments(ReplicaAssignment.newBuilder().addAllReplicas(partition.brokerIds())));
        }
        return AdminRequests.call(request, Rpc.ADD_PARTITIONS, call.build(), AddPartitionsResponse.getDefaultInstance())
                .thenApply(response -> AdminError.ofTopic(response.getError()));
    }
}
