package io.lograft.torture.scenario.operation;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.load.GroupCommits;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Every node is stopped in good order and started again, one after the other (row M32 of the matrix). */
public final class RollingRestart implements Drill {
    private static final int ROUNDS = 5;
    private static final int MEMBERS = 3;
    private static final String GROUP = Bench.GROUP_PREFIX + "rolling-restart";
    private static final long GROUP_LIMIT_MS = 60_000;
    private static final long SETTLE_MS = 3_000;

    @Override
    public String name() {
        return "rolling-restart";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M32");
    }

    @Override
    public String summary() {
        return "SIGTERM and restart of each node in turn (M32): no send fails, no member of a consumer group"
                + " loses a partition";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        List<GroupCommits> members = new ArrayList<>();
        try {
            for (int i = 0; i < MEMBERS; i++) {
                members.add(new GroupCommits(bench.newClient(), Bench.TOPIC, GROUP, bench.clock()));
            }
            awaitCommits(bench, members);
            bench.await().pass(SETTLE_MS);
            long before = taken(members);
            restartAll(bench, report);
            awaitCommits(bench, members);
            report.atMost("partitions taken from members of a group", taken(members) - before, 0);
        } finally {
            members.forEach(GroupCommits::close);
        }
    }

    private static void awaitCommits(Bench bench, List<GroupCommits> members) throws Exception {
        long now = bench.nowNs();
        for (GroupCommits member : members) {
            bench.await().until("each member commits", GROUP_LIMIT_MS, () -> member.obstacle(now));
        }
    }

    private static long taken(List<GroupCommits> members) {
        return members.stream().mapToLong(GroupCommits::taken).sum();
    }

    private static void restartAll(Bench bench, Report report) throws Exception {
        CleanRestart restart = new CleanRestart(bench, report);
        int rounds = bench.settings().roundsOr(ROUNDS);
        for (int round = 0; round < rounds; round++) {
            for (NodeProcess node : bench.cluster().nodes()) {
                restart.perform("clean restart", node.id(), bench.settings().command());
            }
        }
        restart.judge();
    }
}
