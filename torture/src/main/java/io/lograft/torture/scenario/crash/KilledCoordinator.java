package io.lograft.torture.scenario.crash;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.load.GroupCommits;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.NodeDeath;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Victim;
import java.io.IOException;
import java.util.Optional;

/** The node dies that is controller, leader and coordinator of a consumer group at once (row M04 of the matrix). */
public final class KilledCoordinator implements RepeatedFault {
    private static final long GIVE_UP_MS = 60_000;
    private static final int GROUPS_MAX = 1_000;

    @Override
    public String name() {
        return "killed-coordinator";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M04");
    }

    @Override
    public String summary() {
        return "kill -9 of the node that is controller, leader and group coordinator, restart after 10 s (M04):"
                + " writes and the group's commits resume";
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        ClusterState before = bench.describe();
        NodeProcess node = Victim.CONTROLLER.choose(bench, before);
        String group = groupOf(bench, node, round);
        try (GroupCommits commits = new GroupCommits(bench.newClient(), Bench.TOPIC, group, bench.clock())) {
            long begunAt = bench.nowNs();
            bench.await().until("the group commits", GIVE_UP_MS, () -> commits.obstacle(begunAt));
            return new NodeDeath("controller, leader and coordinator killed", NodeDeath.LONG_MS)
                    .suffer(bench, before, node, killedAt -> {
                        bench.await().until("the group commits again", GIVE_UP_MS, () -> commits.obstacle(killedAt));
                        long resumedMs = commits.msUntilConfirmed(killedAt);
                        report.figure("commits resumed in round " + (round + 1) + ", ms after the death", resumedMs);
                        report.time("commits resume after the death, ms", resumedMs);
                    });
        }
    }

    /** A group that this node coordinates. */
    private static String groupOf(Bench bench, NodeProcess node, int round) throws IOException {
        for (int i = 0; i < GROUPS_MAX; i++) {
            String group = Bench.GROUP_PREFIX + "commits-" + round + "-" + i;
            if (bench.nodeView().coordinator(node, group) == node.id()) {
                return group;
            }
        }
        throw new IOException("node " + node.id() + " coordinates none of " + GROUPS_MAX + " groups");
    }
}
