package io.lograft.cli.broker;

import io.lograft.cli.reassign.ReassignmentReport;
import io.lograft.client.BrokerDescription;
import io.lograft.client.ClusterDescription;
import io.lograft.client.Maintenance;
import io.lograft.client.PartitionDescription;
import io.lograft.client.TopicDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a broker has at one moment.
 *
 * @param broker the broker
 * @param replicas partitions of which it holds a copy
 * @param leaders partitions that it leads
 * @param leaving partitions whose copy on it goes once others are in sync, one clause for each that says which
 * @param unrelieved why it still leads what it leads, one clause for each partition
 * @param alone of the partitions that it leads, those without another copy: waiting does not help these
 */
record BrokerHoldings(
        BrokerDescription broker, int replicas, int leaders, List<String> leaving, List<String> unrelieved, int alone) {
    static BrokerHoldings of(ClusterDescription cluster, List<TopicDescription> topics, BrokerDescription broker) {
        Set<Integer> able = cluster.brokers().stream()
                .filter(other -> !other.fenced() && !other.shuttingDown() && other.maintenance() == Maintenance.NONE)
                .map(BrokerDescription::id)
                .collect(Collectors.toSet());
        int replicas = 0;
        List<String> leaving = new ArrayList<>();
        int alone = 0;
        List<String> unrelieved = new ArrayList<>();
        for (TopicDescription topic : topics) {
            for (PartitionDescription partition : topic.partitions()) {
                replicas += partition.replicas().contains(broker.id()) ? 1 : 0;
                String name = topic.name() + ":" + partition.partition() + " ";
                if (partition.removingReplicas().contains(broker.id())) {
                    leaving.add(
                            name + "waits for its replicas on " + ReassignmentReport.list(partition.addingReplicas()));
                }
                if (partition.leader() == broker.id()) {
                    unrelieved.add(name + why(partition, broker.id(), able));
                    alone += partition.replicas().size() == 1 ? 1 : 0;
                }
            }
        }
        return new BrokerHoldings(broker, replicas, unrelieved.size(), leaving, unrelieved, alone);
    }

    private static String why(PartitionDescription partition, int leader, Set<Integer> able) {
        List<Integer> others = partition.replicas().stream()
                .filter(replica -> replica != leader)
                .toList();
        if (others.isEmpty()) {
            return "has no other replica";
        }
        List<Integer> unable =
                others.stream().filter(replica -> !able.contains(replica)).toList();
        if (unable.size() == others.size()) {
            return "has its other replicas on brokers that are out of service or drained: "
                    + ReassignmentReport.list(unable);
        }
        List<Integer> behind = others.stream()
                .filter(replica -> able.contains(replica) && !partition.isr().contains(replica))
                .toList();
        return behind.isEmpty()
                ? "is about to get another leader"
                : "waits for replicas that are not in sync yet: " + ReassignmentReport.list(behind);
    }

    /** Why it still has replicas, though each has another place. */
    List<String> lacking() {
        int waiting = replicas - leaving.size();
        List<String> reasons = new ArrayList<>(leaving);
        if (waiting > 0) {
            reasons.add("waiting for their turn: " + ReassignmentReport.partitions(waiting));
        }
        return reasons;
    }

    /** For people: in service or not, and what an operator has asked of it. */
    String state() {
        String service = broker.fenced() ? "out of service" : broker.shuttingDown() ? "shutting down" : "in service";
        return switch (broker.maintenance()) {
            case NONE -> service;
            case DRAINED -> "drained" + (broker.fenced() ? ", " + service : "");
            case DECOMMISSIONED -> (replicas == 0 ? "empty" : "leaving") + (broker.fenced() ? ", " + service : "");
        };
    }
}
