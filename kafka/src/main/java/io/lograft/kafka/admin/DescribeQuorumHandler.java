package io.lograft.kafka.admin;

import io.lograft.broker.request.RequestKind;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.BrokerSession;
import io.lograft.proto.v1.DescribeClusterRequest;
import io.lograft.proto.v1.DescribeClusterResponse;
import io.lograft.proto.v1.Quorum;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Listener;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Node;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.DescribeQuorumResponseData.TopicData;
import org.apache.kafka.common.protocol.Errors;

/** Describes the metadata quorum as Kafka's metadata partition. Offsets are Raft indexes plus one. */
final class DescribeQuorumHandler implements KafkaHandler<DescribeQuorumRequestData> {
    private static final String TOPIC = "__cluster_metadata";

    @Override
    public CompletableFuture<DescribeQuorumResponseData> handle(
            DescribeQuorumRequestData message, KafkaRequest request) {
        if (Access.deniesCluster(request, RequestKind.DESCRIBE_CLUSTER)) {
            return CompletableFuture.completedFuture(
                    new DescribeQuorumResponseData().setErrorCode(request.error(Errors.CLUSTER_AUTHORIZATION_FAILED)));
        }
        return AdminRequests.call(
                        request,
                        Rpc.DESCRIBE_CLUSTER,
                        DescribeClusterRequest.getDefaultInstance(),
                        DescribeClusterResponse.getDefaultInstance())
                .thenApply(cluster -> {
                    AdminError error = cluster.hasError() || cluster.hasQuorum()
                            ? AdminError.ofCluster(cluster.getError())
                            : new AdminError(
                                    Errors.REQUEST_TIMED_OUT,
                                    "no controller responded; check that a majority of the voters runs");
                    if (error.failed()) {
                        return new DescribeQuorumResponseData()
                                .setErrorCode(error.code(request))
                                .setErrorMessage(error.message());
                    }
                    return namesMetadataPartition(message)
                            ? describe(
                                    cluster,
                                    request.version(),
                                    request.loop().clock().wallMs())
                            : unknown(message, request);
                });
    }

    private static boolean namesMetadataPartition(DescribeQuorumRequestData message) {
        return message.topics().size() == 1
                && message.topics().get(0).topicName().equals(TOPIC)
                && message.topics().get(0).partitions().size() == 1
                && message.topics().get(0).partitions().get(0).partitionIndex() == 0;
    }

    private static DescribeQuorumResponseData unknown(DescribeQuorumRequestData message, KafkaRequest request) {
        DescribeQuorumResponseData response = new DescribeQuorumResponseData();
        for (var topic : message.topics()) {
            response.topics()
                    .add(new TopicData()
                            .setTopicName(topic.topicName())
                            .setPartitions(topic.partitions().stream()
                                    .map(partition -> new PartitionData()
                                            .setPartitionIndex(partition.partitionIndex())
                                            .setErrorCode(request.error(Errors.UNKNOWN_TOPIC_OR_PARTITION)))
                                    .toList()));
        }
        return response;
    }

    static DescribeQuorumResponseData describe(DescribeClusterResponse cluster, int version, long nowMs) {
        Quorum quorum = cluster.getQuorum();
        PartitionData partition = new PartitionData()
                .setLeaderId(quorum.getLeader())
                .setLeaderEpoch((int) quorum.getTerm())
                .setHighWatermark(quorum.getCommitIndex() + 1);
        DescribeQuorumResponseData response = new DescribeQuorumResponseData()
                .setTopics(List.of(new TopicData().setTopicName(TOPIC).setPartitions(List.of(partition))));
        for (var voter : quorum.getVotersList()) {
            long heardMs = nowMs - voter.getSilentMs();
            partition
                    .currentVoters()
                    .add(new ReplicaState()
                            .setReplicaId(voter.getId())
                            .setLogEndOffset(voter.getCommitIndex() + 1)
                            .setLastFetchTimestamp(heardMs)
                            .setLastCaughtUpTimestamp(
                                    voter.getCommitIndex() >= quorum.getCommitIndex() ? heardMs : -1));
            if (version >= 2) {
                Node node = new Node().setNodeId(voter.getId());
                node.listeners()
                        .add(new Listener()
                                .setName("CONTROLLER")
                                .setHost(voter.getNodeAddress().getHost())
                                .setPort(voter.getNodeAddress().getPort()));
                response.nodes().add(node);
            }
        }
        for (BrokerSession session : cluster.getSessionsList()) {
            if (quorum.getVotersList().stream().noneMatch(voter -> voter.getId() == session.getBroker())) {
                partition.observers().add(observer(session, cluster, nowMs));
            }
        }
        return response;
    }

    /** Raft's own entries change no metadata, so a broker with the newest metadata has no lag. */
    private static ReplicaState observer(BrokerSession session, DescribeClusterResponse cluster, long nowMs) {
        long version = session.getMetadataVersion();
        boolean caughtUp = version >= cluster.getMetadataVersion();
        long heardMs = nowMs - session.getSilentMs();
        long position = caughtUp ? cluster.getQuorum().getCommitIndex() : version;
        return new ReplicaState()
                .setReplicaId(session.getBroker())
                .setLogEndOffset(version == 0 ? -1 : position + 1)
                .setLastFetchTimestamp(heardMs)
                .setLastCaughtUpTimestamp(caughtUp ? heardMs : -1);
    }
}
