package io.lograft.cli.kubernetes;

import io.lograft.client.BrokerDescription;
import io.lograft.client.ClusterDescription;
import io.lograft.client.Maintenance;
import io.lograft.client.PartitionDescription;
import io.lograft.client.QuorumDescription.VoterDescription;
import io.lograft.client.TopicDescription;
import io.lograft.diagnostics.health.Health;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Which nodes the cluster can do without.
 *
 * @param topics is asked only when the answer depends on it
 */
record ClusterState(ClusterDescription cluster, Supplier<List<TopicDescription>> topics) {
    /** Why this node must keep running for now; empty if it may restart. */
    Optional<String> blockerOfStopping(int node) {
        if (cluster.quorum().isEmpty()) {
            return Optional.of("no controller is responding");
        }
        for (VoterDescription voter : cluster.quorum().get().voters()) {
            if (voter.id() != node && Health.isSilent(voter)) {
                return Optional.of("voter " + voter.id() + " is not responding");
            }
        }
        if (cluster.voters().size() == 2 && cluster.voters().contains(node)) {
            return Optional.of(
                    "a quorum of two voters needs both; add a third with `lograft quorum add`, or finish `lograft quorum replace`");
        }
        for (TopicDescription topic : topics.get()) {
            for (PartitionDescription partition : topic.partitions()) {
                List<Integer> behind = partition.replicas().stream()
                        .filter(replica -> replica != node
                                && !partition.isr().contains(replica)
                                && !partition.addingReplicas().contains(replica))
                        .toList();
                if (partition.replicas().contains(node) && !behind.isEmpty()) {
                    return Optional.of("replicas " + behind + " of " + topic.name() + ":" + partition.partition()
                            + " are not in sync");
                }
            }
        }
        return Optional.empty();
    }

    /** What is wrong although all of these pods are ready. */
    Optional<String> warning(int pods) {
        return topics.get().stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.replicas().stream()
                        .filter(replica -> replica >= pods && !partition.isr().contains(replica)))
                .max(Integer::compare)
                .map(node -> "node " + node + " has replicas that are not in sync, and no pod; raise replicas");
    }

    /** The fewest of these pods that include every voter, and every broker that has not been decommissioned. */
    int podsNeeded(int pods) {
        int needed = pods;
        while (needed > 0 && !isNeeded(needed - 1)) {
            needed--;
        }
        return needed;
    }

    private boolean isNeeded(int node) {
        Optional<BrokerDescription> broker =
                cluster.brokers().stream().filter(each -> each.id() == node).findFirst();
        return cluster.voters().contains(node)
                || (broker.isPresent()
                        && (broker.get().maintenance() != Maintenance.DECOMMISSIONED || hasReplicas(node)));
    }

    private boolean hasReplicas(int node) {
        return topics.get().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.replicas().contains(node));
    }
}
