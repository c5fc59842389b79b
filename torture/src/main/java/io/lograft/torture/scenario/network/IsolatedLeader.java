package io.lograft.torture.scenario.network;

import io.lograft.testkit.Await;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.load.LoyalProducer;
import io.lograft.torture.network.Traffic;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.NodeDeath;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Victim;
import java.util.Optional;

/**
 * A leader is cut from all other nodes, while clients still reach it (row M10 of the matrix). Somebody believes it: nothing that is
 * sent to it meanwhile may be acknowledged, and nobody may wait for long to hear so.
 */
public final class IsolatedLeader implements NetworkFault {
    private static final long CUT_MS = 10_000;

    /** What was on its way when the cut came may be acknowledged yet. */
    private static final long SETTLED_MS = 200;

    @Override
    public String name() {
        return "isolated-leader";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M10");
    }

    @Override
    public String summary() {
        return "a leader is partitioned from all nodes but not from the clients for 10 s (M10): it acknowledges"
                + " nothing, and writes resume; needs root";
    }

    @Override
    public boolean breaksAnyBroker() {
        return true;
    }

    private interface Judge {
        /** Just before the leader is joined with the others again. */
        void look(long aloneAtNs);
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        ClusterState before = bench.describe();
        NodeProcess leader = Victim.LEADER.choose(bench, before);
        if (!bench.isLograft()) {
            return isolate(bench, before, leader, aloneAt -> {});
        }
        try (LoyalProducer believer = bench.loyalTo(leader, before)) {
            bench.await()
                    .until(
                            "the leader acknowledges",
                            Await.HANG_MS,
                            () -> believer.acknowledged().isEmpty() ? "nothing yet" : null);
            return isolate(bench, before, leader, aloneAt -> judge(believer, aloneAt, report));
        }
    }

    private static Round isolate(Bench bench, ClusterState before, NodeProcess leader, Judge judge) throws Exception {
        return NetworkFault.during(bench, "leader isolated", NodeDeath.detail(before, leader), network -> {
            network.cut(Traffic.between(leader.host(), NetworkFault.others(bench, leader)));
            bench.await().pass(SETTLED_MS);
            long aloneAt = bench.nowNs();
            bench.await().pass(CUT_MS - SETTLED_MS);
            judge.look(aloneAt);
        });
    }

    private static void judge(LoyalProducer believer, long aloneAt, Report report) {
        long acknowledged = believer.acknowledged().stream()
                .filter(record -> record.sentNs() > aloneAt)
                .count();
        if (acknowledged > 0) {
            report.violated("a leader without any follower acknowledged " + acknowledged + " records");
        }
        long waitedMs = believer.longestWaitNs(aloneAt) / 1_000_000;
        report.time("time until the isolated leader returns an error, ms", waitedMs);
        if (waitedMs > CUT_MS * 9 / 10) {
            report.violated("hang: the isolated leader left a request unanswered throughout the partition");
        }
    }
}
