package io.lograft.torture.scenario.operation;

import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;

/** Stops a node in good order and starts it again, perhaps from another release. */
final class CleanRestart {
    private static final long CALM_MS = 2_000;

    private final Bench bench;
    private final Report report;
    private final long calmMs;

    CleanRestart(Bench bench, Report report) {
        this(bench, report, CALM_MS);
    }

    /** Lets the load run for {@code calmMs} after each round. */
    CleanRestart(Bench bench, Report report, long calmMs) {
        this.bench = bench;
        this.report = report;
        this.calmMs = calmMs;
    }

    /**
     * One round.
     *
     * @param kind what the round is called
     * @param command from what the node starts afterwards
     */
    void perform(String kind, int id, NodeCommand command) throws Exception {
        ClusterState before = bench.describe();
        NodeProcess node = bench.cluster().node(id);
        long stopAt = bench.nowNs();
        node.terminate();
        long stoppedMs = (bench.nowNs() - stopAt) / 1_000_000;
        report.time("time to stop, ms", stoppedMs);
        node.startFrom(command);
        long recovered = bench.awaitFullIsr();
        Round result = new Round(
                kind + (before.controller() == id ? " of the controller" : ""),
                "node " + id + ", led " + before.ledBy(id, Bench.TOPIC) + ", stopped in " + stoppedMs + " ms",
                bench.gapMsSince(stopAt),
                recovered);
        report.add(result);
        bench.progress(result.kind() + " " + result.detail() + ": gap " + result.gapMs() + " ms, full ISR "
                + result.recoveredMs() + " ms after restart");
        bench.await().pass(calmMs);
    }

    /** No send may fail in any round. */
    void judge() {
        report.atMost("sends that failed", bench.workload().failed(), 0);
    }
}
