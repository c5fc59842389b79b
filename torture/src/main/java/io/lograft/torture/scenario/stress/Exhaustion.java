package io.lograft.torture.scenario.stress;

import io.lograft.testkit.Await;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.cluster.ControlGroup;
import io.lograft.torture.cluster.FileHandleLimit;
import io.lograft.torture.cluster.UnsupportedMachineException;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Rounds;
import io.lograft.torture.scenario.harness.Settings;
import java.io.Closeable;
import java.io.IOException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The node that leads the most has no file handle, hardly any memory, or a tenth of a processor left (row M30). */
public final class Exhaustion implements BenchScenario {
    private static final long TROUBLE_MS = 10_000;

    /** By then somebody else leads what a node leads that cannot. */
    private static final long SLOW_MS = 15_000;

    private static final long SPARE_MEMORY_BYTES = 32L << 20;
    private static final int PROCESSOR_PERCENT = 10;

    private enum Kind {
        /** Whatever has to be opened fails (EMFILE). */
        NO_FILE_HANDLE,
        /** The kernel takes every page back that it can, code included. */
        LITTLE_MEMORY,
        /** Nine tenths of the time all threads stand still. */
        LITTLE_PROCESSOR
    }

    @Override
    public String name() {
        return "exhaustion";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M30");
    }

    @Override
    public String summary() {
        return "a leader has no file handle, hardly any memory, or a tenth of a processor left: no disk is marked"
                + " as failed, full ISR afterwards; needs root, cgroup v1";
    }

    /** Files have to be opened all the time. */
    @Override
    public Map<String, String> topicConfigs() {
        return Map.of("segment.ms", "2000");
    }

    /** The memory limit must cover the heap. Otherwise the kernel kills the node as soon as its heap grows. */
    @Override
    public NodeCommand firstCommand(Settings settings) {
        return settings.command().withHeap("-Xms512m -Xmx512m -XX:+AlwaysPreTouch");
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        String obstacle = ControlGroup.obstacle();
        if (obstacle != null) {
            throw new UnsupportedMachineException("the scenario cannot be performed here: " + obstacle);
        }
        Rounds.all(bench, report, Kind.values(), (kind, round) -> {
            ClusterState state = bench.describe();
            NodeProcess node = bench.cluster().nodes().stream()
                    .max(Comparator.comparingLong(each -> state.ledBy(each.id(), Bench.TOPIC)))
                    .orElseThrow();
            long servedGapMs = exhaust(bench, kind, node);
            if (kind == Kind.LITTLE_PROCESSOR) {
                report.time("gap once a leader has been slow for 15 s, ms", servedGapMs);
            }
            if (!node.isAlive()) {
                report.violated(
                        "node " + node.id() + " exited with status " + node.exitCode() + ": " + node.lastWords());
                node.start();
            }
            bench.await().until("node " + node.id() + " answers", Await.HANG_MS, () -> {
                double failed = node.figure("lograft_disks_failed");
                if (failed > 0) {
                    report.violated("node " + node.id() + " gave up a sound disk");
                }
                return null;
            });
            return new Rounds.Over(
                    node,
                    "led " + state.ledBy(node.id(), Bench.TOPIC) + ", then "
                            + bench.describe().ledBy(node.id(), Bench.TOPIC));
        });
    }

    /** The gap in the second half of the trouble. */
    private static long exhaust(Bench bench, Kind kind, NodeProcess node) throws Exception {
        Closeable limit = limit(kind, node);
        try {
            bench.await().pass(kind == Kind.LITTLE_PROCESSOR ? SLOW_MS : TROUBLE_MS);
            long from = bench.nowNs();
            bench.await().pass(TROUBLE_MS / 2);
            return TimeUnit.NANOSECONDS.toMillis(bench.workload().longestGapNanos(from, bench.nowNs()));
        } finally {
            limit.close();
        }
    }

    private static Closeable limit(Kind kind, NodeProcess node) throws IOException {
        return switch (kind) {
            case NO_FILE_HANDLE -> FileHandleLimit.reached(node.pid());
            case LITTLE_MEMORY -> ControlGroup.ofMemory(node.pid(), SPARE_MEMORY_BYTES);
            case LITTLE_PROCESSOR -> ControlGroup.ofProcessor(node.pid(), PROCESSOR_PERCENT);
        };
    }
}
