package io.lograft.torture.scenario.crash;

import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Distribution;
import io.lograft.torture.scenario.harness.NodeDeath;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Victim;

/** A node dies and comes back, again and again: a leader, the controller, a follower in turn. */
public final class Kills implements RepeatedFault {
    private static final long DOWN_MS = 3_000;
    private static final long FULL_ISR_LIMIT_MS = 15_000;
    private static final long GAP_P50_LIMIT_MS = 300;
    private static final long GAP_P99_LIMIT_MS = 1_000;
    private static final long GAP_WORST_LIMIT_MS = 2_500;

    @Override
    public String name() {
        return "kills";
    }

    @Override
    public String summary() {
        return "kill -9 and restart of a leader, the controller, a follower in turn: nothing lost, none twice, order"
                + " kept, full ISR within 15 s, gap p50 0.3 s, p99 1 s, worst 2.5 s";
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

    @Override
    public void judge(Bench bench, Report report) {
        Distribution gaps = report.gaps(null);
        report.limit("gap p50, ms", gaps.percentile(50), GAP_P50_LIMIT_MS);
        report.limit("gap p99, ms", gaps.percentile(99), GAP_P99_LIMIT_MS);
        report.limit("worst gap, ms", gaps.worst(), GAP_WORST_LIMIT_MS);
        report.limit("slowest full ISR, ms", report.recoveries(null).worst(), FULL_ISR_LIMIT_MS);
    }
}
