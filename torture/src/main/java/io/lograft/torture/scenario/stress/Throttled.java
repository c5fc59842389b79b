package io.lograft.torture.scenario.stress;

import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ControlGroup;
import io.lograft.torture.cluster.CpuQuotas;
import io.lograft.torture.cluster.UnsupportedMachineException;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Settings;
import io.lograft.torture.scenario.harness.Stage;
import java.io.Closeable;
import java.io.IOException;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Every node has half a core from its start, as in a container with a CPU limit. Nothing fails, so nothing may be taken for failed. */
@NullMarked
public final class Throttled implements BenchScenario {
    private static final int PROCESSOR_PERCENT = 50;
    private static final int MINUTES = 10;
    private static final long METRICS_LIMIT_MS = 30_000;

    @Override
    public String name() {
        return "throttled";
    }

    @Override
    public String summary() {
        return "each node has half a core from its start, for 10 minutes: no failed send, no fenced broker, and no election"
                + " after the first; needs root, cgroup v1";
    }

    @Override
    public Closeable ground(Stage stage) throws IOException {
        String blocker = ControlGroup.obstacle();
        if (blocker != null) {
            throw new UnsupportedMachineException("the scenario cannot be performed here: " + blocker);
        }
        return new CpuQuotas();
    }

    @Override
    public NodeCommand firstCommand(Settings settings) {
        return CpuQuotas.limit(settings.command(), PROCESSOR_PERCENT);
    }

    @Override
    public long warmUpMs() {
        return 0;
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        long fromNs = bench.nowNs();
        bench.await().pass(TimeUnit.MINUTES.toMillis(bench.settings().minutesOr(MINUTES)));
        report.time("longest gap, ms", bench.gapMsSince(fromNs));
        report.figure(
                "latency p99, ms",
                TimeUnit.NANOSECONDS.toMillis(bench.workload().latencyPercentileNanos(99, fromNs)));
        report.figure(
                "ISR shrinks", ofAllNodes(bench, "lograft_isr_shrinks_total").getSum());
        for (NodeProcess node : bench.cluster().nodes()) {
            long periods = CpuQuotas.throttledPeriods(node.pid());
            report.figure("throttled periods of node " + node.id(), periods);
            report.atMost("node " + node.id() + " was never throttled", periods == 0 ? 1 : 0, 0);
        }
        report.atMost("failed sends", bench.workload().failed(), 0);
        report.atMost(
                "brokers fenced",
                ofAllNodes(bench, "lograft_controller_fencings_total").getSum(),
                0);
        report.atMost("elections", ofAllNodes(bench, "lograft_raft_term").getMax(), 1);
    }

    private static LongSummaryStatistics ofAllNodes(Bench bench, String metric) throws NotInTimeException {
        LongSummaryStatistics all = new LongSummaryStatistics();
        for (NodeProcess node : bench.cluster().nodes()) {
            bench.await().until("node " + node.id() + " reports " + metric, METRICS_LIMIT_MS, () -> {
                all.accept(Math.round(node.figure(metric)));
                return null;
            });
        }
        return all;
    }
}
