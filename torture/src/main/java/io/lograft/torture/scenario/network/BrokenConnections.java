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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Connections are reset all the time, or end for one side alone (row M16 of the matrix). */
public final class BrokenConnections implements NetworkFault {
    private static final long STORM_MS = 10_000;

    private static final int RESETS_PERCENT = 10;

    private static final int HALF_OPEN_TIMES = 5;
    private static final long HALF_OPEN_EVERY_MS = 2_000;

    @Override
    public String name() {
        return "broken-connections";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M16");
    }

    @Override
    public String summary() {
        return "one packet of ten between nodes and clients resets its connection; in the next round all"
                + " connections of a leader end without the other side hearing of it (M16): all replicas are in sync"
                + " afterwards; needs root";
    }

    @Override
    public int rounds() {
        return 10;
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        return round % 2 == 0 ? resetStorm(bench) : halfOpen(bench);
    }

    private static Round resetStorm(Bench bench) throws Exception {
        return NetworkFault.during(bench, "reset storm", "all nodes and the clients", network -> {
            List<Host> all = new ArrayList<>(List.of(network.harness()));
            bench.cluster().processes().stream().map(NodeProcess::host).forEach(all::add);
            network.reset(RESETS_PERCENT, Traffic.among(all));
            bench.await().pass(STORM_MS);
        });
    }

    private static Round halfOpen(Bench bench) throws Exception {
        ClusterState before = bench.describe();
        NodeProcess leader = Victim.LEADER.choose(bench, before);
        return NetworkFault.during(bench, "half-open", NodeDeath.detail(before, leader), network -> {
            for (int i = 0; i < HALF_OPEN_TIMES; i++) {
                network.forgetConnections(leader.host());
                bench.await().pass(HALF_OPEN_EVERY_MS);
            }
        });
    }
}
