package io.lograft.torture.scenario.network;

import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.network.Traffic;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.NodeDeath;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Victim;
import java.util.Optional;

/** Two nodes, neither of them the controller, are cut from each other and from nobody else (row M12 of the matrix). */
public final class LostFollower implements NetworkFault {

    private static final long CUT_MS = 15_000;
    private static final long GIVE_UP_MS = 60_000;

    @Override
    public String name() {
        return "lost-follower";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M12");
    }

    @Override
    public String summary() {
        return "a leader is partitioned from one follower only for 15 s (M12): it leaves the ISR and writes"
                + " continue, no leader changes; needs root";
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        ClusterState before = bench.describe();
        NodeProcess leader = Victim.LEADER.choose(bench, before);
        NodeProcess follower = Victim.FOLLOWER.choose(bench, before);
        String detail = NodeDeath.detail(before, leader) + ", cut from node " + follower.id();
        Round result = NetworkFault.during(bench, "follower lost", detail, network -> {
            long cutAt = bench.nowNs();
            network.cut(Traffic.between(leader.host(), follower.host()));
            report.time("follower out of the ISR, ms", awaitShrunkIsr(bench, leader, follower));
            bench.await().pass(CUT_MS - (bench.nowNs() - cutAt) / 1_000_000);
        });
        long changes = bench.describe().leaderEpochs(Bench.TOPIC) - before.leaderEpochs(Bench.TOPIC);
        report.atMost("changes of a leader because it lost a follower", changes, 0);
        return result;
    }

    private static long awaitShrunkIsr(Bench bench, NodeProcess leader, NodeProcess follower)
            throws NotInTimeException {
        return bench.await()
                .until(
                        "the follower leaves the ISR",
                        GIVE_UP_MS,
                        () -> bench.describe().partitions(Bench.TOPIC).stream()
                                .filter(partition -> partition.leader() == leader.id())
                                .filter(partition -> partition.isr().contains(follower.id()))
                                .map(ClusterState.Partition::toString)
                                .findFirst()
                                .orElse(null));
    }
}
