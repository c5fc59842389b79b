package io.lograft.torture.scenario.network;

import io.lograft.testkit.cluster.Host;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.network.Traffic;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.NodeDeath;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Victim;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A leader is cut from the controllers, and not from its followers nor from the clients (row M11 of the matrix). The controllers
 * are nodes of their own, since a node has one port for the controller's calls and for replication.
 */
public final class LostController implements NetworkFault {
    private static final long CUT_MS = 20_000;

    /** At most one in 10 s: the cut is one reason, its end may be another. */
    private static final int CHANGES_LIMIT = 2;

    @Override
    public String name() {
        return "lost-controller";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M11");
    }

    @Override
    public String summary() {
        return "a leader is partitioned from three dedicated controllers, not from its followers, for 20 s (M11):"
                + " no partition changes its leader more than once in 10 s; needs root";
    }

    @Override
    public int controllers() {
        return 3;
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        ClusterState before = bench.describe();
        NodeProcess leader = Victim.LEADER.choose(bench, before);
        List<Host> controllers = bench.cluster().processes().stream()
                .filter(node -> !bench.cluster().nodes().contains(node))
                .map(NodeProcess::host)
                .toList();
        Round result = NetworkFault.during(bench, "no controller", NodeDeath.detail(before, leader), network -> {
            network.cut(Traffic.between(leader.host(), controllers));
            bench.await().pass(CUT_MS);
        });
        Map<Integer, Integer> epochs = epochs(before);
        epochs(bench.describe())
                .forEach((partition, epoch) -> report.atMost(
                        "most leader changes of a partition in a round", epoch - epochs.get(partition), CHANGES_LIMIT));
        return result;
    }

    private static Map<Integer, Integer> epochs(ClusterState state) {
        return state.partitions(Bench.TOPIC).stream()
                .collect(Collectors.toMap(ClusterState.Partition::partition, ClusterState.Partition::leaderEpoch));
    }
}
