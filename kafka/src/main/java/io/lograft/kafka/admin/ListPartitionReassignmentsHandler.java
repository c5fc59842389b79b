package io.lograft.kafka.admin;

import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.ListPartitionReassignmentsRequest;
import io.lograft.proto.v1.ListPartitionReassignmentsResponse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;

/** Lists the reassignments in progress. Unknown topics and partitions are left out. */
final class ListPartitionReassignmentsHandler implements KafkaHandler<ListPartitionReassignmentsRequestData> {
    @Override
    public CompletableFuture<ListPartitionReassignmentsResponseData> handle(
            ListPartitionReassignmentsRequestData message, KafkaRequest request) {
        Map<String, Set<Integer>> wanted = new HashMap<>();
        if (message.topics() != null) {
            message.topics()
                    .forEach(topic -> wanted.computeIfAbsent(topic.name(), name -> new HashSet<>())
                            .addAll(topic.partitionIndexes()));
        }
        return AdminRequests.call(
                        request,
                        Rpc.LIST_PARTITION_REASSIGNMENTS,
                        ListPartitionReassignmentsRequest.getDefaultInstance(),
                        ListPartitionReassignmentsResponse.getDefaultInstance())
                .thenApply(listed -> {
                    Map<String, OngoingTopicReassignment> topics = new TreeMap<>();
                    for (var move : listed.getReassignmentsList()) {
                        if (message.topics() == null
                                || wanted.getOrDefault(move.getTopic(), Set.of())
                                        .contains(move.getPartition())) {
                            topics.computeIfAbsent(move.getTopic(), new OngoingTopicReassignment()::setName)
                                    .partitions()
                                    .add(new OngoingPartitionReassignment()
                                            .setPartitionIndex(move.getPartition())
                                            .setReplicas(move.getReplicasList())
                                            .setAddingReplicas(move.getAddingReplicasList())
                                            .setRemovingReplicas(move.getRemovingReplicasList()));
                        }
                    }
                    AdminError error = AdminError.ofCluster(listed.getError());
                    return new ListPartitionReassignmentsResponseData()
                            .setErrorCode(error.code(request))
                            .setErrorMessage(error.message())
                            .setTopics(List.copyOf(topics.values()));
                });
    }
}
