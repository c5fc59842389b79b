package io.lograft.torture.scenario.harness;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Whom a fault hits, by what the node does at that moment. */
public enum Victim {
    /** Leads more partitions than any other that is not the controller. */
    LEADER,
    /** The active controller, whatever else it does. */
    CONTROLLER,
    /** Leads fewer partitions than any other that is neither the controller nor the {@link #LEADER}. */
    FOLLOWER;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public NodeProcess choose(Bench bench, ClusterState state) {
        List<NodeProcess> others = bench.cluster().nodes().stream()
                .filter(node -> node.id() != state.controller())
                .toList();
        Comparator<NodeProcess> byLeaderships = Comparator.comparingLong(node -> state.ledBy(node.id(), Bench.TOPIC));
        return switch (this) {
            case CONTROLLER -> bench.cluster().node(state.controller());
            case LEADER -> others.stream().max(byLeaderships).orElseThrow();
            case FOLLOWER -> {
                NodeProcess leader = LEADER.choose(bench, state);
                yield others.stream()
                        .filter(node -> node != leader)
                        .min(byLeaderships)
                        .orElseThrow();
            }
        };
    }
}
