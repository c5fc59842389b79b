package io.lograft.kafka.admin;

import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.DescribeStorageRequest;
import io.lograft.proto.v1.DescribeStorageResponse;
import io.lograft.proto.v1.TopicStorage;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.protocol.Errors;

/** Describes this broker's data directories. */
final class DescribeLogDirsHandler implements KafkaHandler<DescribeLogDirsRequestData> {
    @Override
    public CompletableFuture<DescribeLogDirsResponseData> handle(
            DescribeLogDirsRequestData message, KafkaRequest request) {
        return AdminRequests.call(
                        request,
                        Rpc.DESCRIBE_STORAGE,
                        DescribeStorageRequest.newBuilder()
                                .setBroker(request.connection().nodeId())
                                .build(),
                        DescribeStorageResponse.getDefaultInstance())
                .thenApply(storage -> {
                    DescribeLogDirsResponseData response = new DescribeLogDirsResponseData()
                            .setErrorCode(
                                    AdminError.ofCluster(storage.getError()).code(request));
                    for (var directory : storage.getDirectoriesList()) {
                        response.results()
                                .add(new DescribeLogDirsResult()
                                        .setLogDir(directory.getPath())
                                        .setErrorCode(request.error(
                                                directory.getFailure().isEmpty()
                                                        ? Errors.NONE
                                                        : Errors.KAFKA_STORAGE_ERROR))
                                        .setTotalBytes(directory.getTotalBytes())
                                        .setUsableBytes(directory.getFreeBytes()));
                    }
                    storage.getTopicsList().forEach(topic -> add(topic, wanted(topic, message), response));
                    return response;
                });
    }

    private static Set<Integer> wanted(TopicStorage topic, DescribeLogDirsRequestData message) {
        if (message.topics() == null) {
            return new HashSet<>(topic.getPartitionsList());
        }
        DescribableLogDirTopic named = message.topics().find(topic.getTopic());
        return named == null ? Set.of() : new HashSet<>(named.partitions());
    }

    private static void add(TopicStorage topic, Set<Integer> wanted, DescribeLogDirsResponseData response) {
        Map<Integer, DescribeLogDirsTopic> byDirectory = new TreeMap<>();
        for (int i = 0; i < topic.getPartitionsCount(); i++) {
            if (wanted.contains(topic.getPartitions(i))) {
                byDirectory
                        .computeIfAbsent(
                                topic.getDirectories(i),
                                directory -> new DescribeLogDirsTopic().setName(topic.getTopic()))
                        .partitions()
                        .add(new DescribeLogDirsPartition()
                                .setPartitionIndex(topic.getPartitions(i))
                                .setPartitionSize(topic.getBytes(i)));
            }
        }
        byDirectory.forEach((directory, replicas) ->
                response.results().get(directory).topics().add(replicas));
    }
}
