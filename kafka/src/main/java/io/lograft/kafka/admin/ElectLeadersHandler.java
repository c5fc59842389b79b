package io.lograft.kafka.admin;

import io.lograft.broker.request.Messages;
import io.lograft.broker.request.RequestKind;
import io.lograft.kafka.metadata.MetadataAccess;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.TopicRef;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.ElectLeadersRequest;
import io.lograft.proto.v1.ElectLeadersResponse;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.protocol.Errors;

/** Runs preferred or unclean elections, and reads the result of each partition from the metadata. */
final class ElectLeadersHandler implements KafkaHandler<ElectLeadersRequestData> {
    private static final byte PREFERRED = 0;
    private static final byte UNCLEAN = 1;

    @Override
    public CompletableFuture<ElectLeadersResponseData> handle(ElectLeadersRequestData message, KafkaRequest request) {
        boolean unclean = message.electionType() == UNCLEAN;
        if (Access.deniesCluster(request, RequestKind.ELECT_LEADERS)) {
            return refuse(message, Errors.CLUSTER_AUTHORIZATION_FAILED, request);
        }
        if (!unclean && message.electionType() != PREFERRED) {
            return refuse(message, Errors.INVALID_REQUEST, request);
        }
        return MetadataAccess.current(request)
                .thenCompose(image -> {
                    Collection<TopicPartitions> topics =
                            message.topicPartitions() != null ? message.topicPartitions() : allNeeded(image, unclean);
                    return AdminRequests.each(request, topics, topic -> elect(topic, image, unclean, request));
                })
                .thenApply(new ElectLeadersResponseData()::setReplicaElectionResults);
    }

    private static CompletableFuture<ElectLeadersResponseData> refuse(
            ElectLeadersRequestData message, Errors error, KafkaRequest request) {
        ElectLeadersResponseData response =
                new ElectLeadersResponseData().setErrorCode(request.version() > 0 ? request.error(error) : 0);
        if (message.topicPartitions() != null) {
            message.topicPartitions()
                    .forEach(topic -> response.replicaElectionResults().add(result(topic, index -> error, request)));
        }
        return CompletableFuture.completedFuture(response);
    }

    private static List<TopicPartitions> allNeeded(ClusterImage image, boolean unclean) {
        return image.topicNames().stream()
                .map(name -> new TopicPartitions()
                        .setTopic(name)
                        .setPartitions(IntStream.range(
                                        0, image.topic(name).partitions().size())
                                .filter(index -> blocker(image, name, index, unclean) == Errors.NONE)
                                .boxed()
                                .toList()))
                .toList();
    }

    /** Why there is nothing to elect; {@code NONE} if there is. */
    private static Errors blocker(ClusterImage image, String name, int index, boolean unclean) {
        TopicRef.Partition found = TopicRef.named(name).find(image, index);
        if (found == null) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        PartitionImage partition = found.topic().partition(index);
        boolean elected = unclean
                ? partition.hasLeader()
                : partition.leader() == partition.replicas().get(0);
        return elected ? Errors.ELECTION_NOT_NEEDED : Errors.NONE;
    }

    private static CompletableFuture<ReplicaElectionResult> elect(
            TopicPartitions topic, ClusterImage before, boolean unclean, KafkaRequest request) {
        IntFunction<Errors> blocker = index -> blocker(before, topic.topic(), index, unclean);
        List<Integer> needed = topic.partitions().stream()
                .filter(index -> blocker.apply(index) == Errors.NONE)
                .toList();
        if (needed.isEmpty()) {
            return CompletableFuture.completedFuture(result(topic, blocker, request));
        }
        ElectLeadersRequest call = ElectLeadersRequest.newBuilder()
                .setTopic(topic.topic())
                .setTopicId(Messages.bytes(before.topic(topic.topic()).id()))
                .addAllPartitions(needed)
                .setUnclean(unclean)
                .build();
        return AdminRequests.call(request, Rpc.ELECT_LEADERS, call, ElectLeadersResponse.getDefaultInstance())
                .thenApply(response -> {
                    Errors unavailable =
                            unclean ? Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE : Errors.PREFERRED_LEADER_NOT_AVAILABLE;
                    Errors failure = response.hasError()
                            ? AdminError.ofCluster(response.getError()).error()
                            : unavailable;
                    return result(
                            topic,
                            index -> blocker.apply(index) == Errors.NONE
                                            && blocker(request.image(), topic.topic(), index, unclean)
                                                    != Errors.ELECTION_NOT_NEEDED
                                    ? failure
                                    : blocker.apply(index),
                            request);
                });
    }

    private static ReplicaElectionResult result(
            TopicPartitions topic, IntFunction<Errors> error, KafkaRequest request) {
        return new ReplicaElectionResult()
                .setTopic(topic.topic())
                .setPartitionResult(topic.partitions().stream()
                        .map(index -> new PartitionResult()
                                .setPartitionId(index)
                                .setErrorCode(request.error(error.apply(index)))
                                .setErrorMessage(null))
                        .toList());
    }
}
