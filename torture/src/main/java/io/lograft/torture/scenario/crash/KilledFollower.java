package io.lograft.torture.scenario.crash;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.NodeDeath;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Victim;
import java.util.Optional;
import java.util.Set;

/** A node dies; the partitions that it only followed are looked at (row M02 of the matrix). */
public final class KilledFollower implements RepeatedFault {

    @Override
    public String name() {
        return "killed-follower";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M02");
    }

    @Override
    public boolean breaksAnyBroker() {
        return true;
    }

    @Override
    public String summary() {
        return "kill -9 of a follower, restart after 10 s (M02): partitions that it did not lead continue";
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        ClusterState before = bench.describe();
        NodeProcess follower = Victim.FOLLOWER.choose(bench, before);
        Set<Integer> followed = before.notLedBy(follower.id(), Bench.TOPIC);
        long killedAt = bench.nowNs();
        Round all = new NodeDeath("follower killed", NodeDeath.LONG_MS).suffer(bench, before, follower, at -> {});
        return new Round(all.kind(), all.detail(), bench.gapMsSince(killedAt, followed), all.recoveredMs());
    }
}
