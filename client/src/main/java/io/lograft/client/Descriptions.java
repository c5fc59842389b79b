package io.lograft.client;

import io.lograft.base.Address;
import io.lograft.base.TopicId;
import io.lograft.client.QuorumDescription.VoterDescription;
import io.lograft.proto.v1.Broker;
import io.lograft.proto.v1.BrokerMaintenance;
import io.lograft.proto.v1.BrokerSession;
import io.lograft.proto.v1.DescribeClusterResponse;
import io.lograft.proto.v1.DescribeTopicsResponse;
import io.lograft.proto.v1.Partition;
import io.lograft.proto.v1.Quorum;
import io.lograft.proto.v1.Topic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Messages about the cluster as the application gets them. */
final class Descriptions {
    private Descriptions() {}

    static TopicDescription topic(Topic message) {
        return new TopicDescription(
                message.getName(),
                TopicId.fromBytes(message.getId().toByteArray()),
                message.getPartitionsList().stream()
                        .map(Descriptions::partition)
                        .toList(),
                message.getConfigsMap(),
                message.getInheritedConfigsMap(),
                message.getLink());
    }

    static PartitionDescription partition(Partition message) {
        return new PartitionDescription(
                message.getPartition(),
                message.getLeader(),
                message.getLeaderEpoch(),
                message.getPartitionEpoch(),
                message.getReplicasList(),
                message.getIsrList(),
                message.getElrList(),
                message.getAddingReplicasList(),
                message.getRemovingReplicasList(),
                message.getDataLost());
    }

    static List<TopicSummary> summaries(DescribeTopicsResponse reply) {
        List<TopicSummary> all = new ArrayList<>(reply.getTopicsCount());
        for (int i = 0; i < reply.getTopicsCount(); i++) {
            all.add(new TopicSummary(
                    reply.getTopics(i).getName(),
                    TopicId.fromBytes(reply.getTopics(i).getId().toByteArray()),
                    i < reply.getPartitionCountsCount() ? reply.getPartitionCounts(i) : 0,
                    i < reply.getReplicationFactorsCount() ? reply.getReplicationFactors(i) : 0));
        }
        return all;
    }

    static BrokerDescription broker(Broker message) {
        return new BrokerDescription(
                message.getId(),
                address(message.getAddress()),
                message.getRack(),
                message.getEpoch(),
                message.getFenced(),
                message.getShuttingDown(),
                message.getRegisteredAtMs(),
                maintenance(message.getMaintenance()));
    }

    /** A word of a newer version means at least that the broker is not in full service. */
    private static Maintenance maintenance(BrokerMaintenance message) {
        return switch (message) {
            case BROKER_MAINTENANCE_UNSPECIFIED -> Maintenance.NONE;
            case BROKER_MAINTENANCE_DECOMMISSIONED -> Maintenance.DECOMMISSIONED;
            case BROKER_MAINTENANCE_DRAINED, UNRECOGNIZED -> Maintenance.DRAINED;
        };
    }

    private static Address address(io.lograft.proto.v1.Address message) {
        return new Address(message.getHost(), message.getPort());
    }

    static ClusterDescription cluster(DescribeClusterResponse reply) {
        Map<Integer, SessionDescription> sessions = new HashMap<>();
        for (BrokerSession session : reply.getSessionsList()) {
            sessions.put(session.getBroker(), new SessionDescription(session.getAgeMs(), session.getSilentMs()));
        }
        return new ClusterDescription(
                reply.getClusterId(),
                reply.hasController() ? reply.getController().getId() : -1,
                reply.getController().getEpoch(),
                reply.getBrokersList().stream().map(Descriptions::broker).toList(),
                reply.getMetadataVersion(),
                reply.getVotersList(),
                reply.hasQuorum() ? Optional.of(quorum(reply.getQuorum())) : Optional.empty(),
                sessions,
                reply.getNextProducerId());
    }

    private static QuorumDescription quorum(Quorum message) {
        return new QuorumDescription(
                message.getLeader(),
                message.getTerm(),
                message.getFirstIndex(),
                message.getLastIndex(),
                message.getCommitIndex(),
                message.getVotersList().stream()
                        .map(voter -> new VoterDescription(
                                voter.getId(),
                                voter.getCommitIndex(),
                                voter.getSilentMs(),
                                voter.getNodeAddress().getPort() == 0
                                        ? Optional.empty()
                                        : Optional.of(address(voter.getNodeAddress()))))
                        .toList());
    }
}
