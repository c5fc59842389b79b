package io.lograft.torture.scenario.crash;

import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.NodeDeath;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Victim;
import java.util.Optional;

/** A node that leads partitions dies (row M01 of the matrix). */
public final class KilledLeader implements RepeatedFault {

    @Override
    public String name() {
        return "killed-leader";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M01");
    }

    @Override
    public boolean breaksAnyBroker() {
        return true;
    }

    @Override
    public String summary() {
        return "kill -9 of a leader that is not the controller, restart after 10 s (M01): writes resume, and the"
                + " node rejoins the ISR";
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        ClusterState before = bench.describe();
        return new NodeDeath("leader killed", NodeDeath.LONG_MS)
                .suffer(bench, before, Victim.LEADER.choose(bench, before), at -> {});
    }
}
