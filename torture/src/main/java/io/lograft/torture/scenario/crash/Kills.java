package io.lograft.torture.scenario.crash;

import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.NodeDeath;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Victim;

/** A node dies and comes back, again and again: a leader, the controller, a follower in turn. */
public final class Kills implements RepeatedFault {
    private static final long DOWN_MS = 3_000;

    @Override
    public String name() {
        return "kills";
    }

    @Override
    public String summary() {
        return "kill -9 and restart of a leader, the controller, a follower in turn: nothing lost, none twice,"
                + " order kept";
    }

    @Override
    public int rounds() {
        return 50;
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        Victim victim = Victim.values()[round % Victim.values().length];
        ClusterState before = bench.describe();
        return new NodeDeath(victim.label(), DOWN_MS).suffer(bench, before, victim.choose(bench, before), at -> {});
    }
}
