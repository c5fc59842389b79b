package io.lograft.torture.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.real.SystemClock;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.torture.cluster.FailingSyncs;
import io.lograft.torture.load.LoadShape;
import io.lograft.torture.network.Network;
import io.lograft.torture.scenario.crash.AllNodes;
import io.lograft.torture.scenario.crash.KilledController;
import io.lograft.torture.scenario.crash.KilledLeader;
import io.lograft.torture.scenario.disk.FailedSync;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.ReportPrinter;
import io.lograft.torture.scenario.harness.Runner;
import io.lograft.torture.scenario.harness.Settings;
import io.lograft.torture.scenario.network.IsolatedLeader;
import io.lograft.torture.scenario.time.ZombieLeader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Rows of the fault matrix on real processes, one round each on one cluster of three brokers and three controllers.
 */
class FaultMatrixIT {
    private static final String REQUIRED = "LOGRAFT_FAULTS";
    private static final long GAP_LIMIT_MS = 120_000;
    private static final long FULL_ISR_LIMIT_MS = 120_000;

    private final List<Row> all = List.of(
            new Row(new KilledLeader(), null),
            new Row(new KilledController(), null),
            new Row(new ZombieLeader(), null),
            new Row(new IsolatedLeader(), Network.obstacle()),
            new Row(new FailedSync(), FailingSyncs.obstacle()),
            new Row(new AllNodes(false), null));

    /**
     * One of them.
     *
     * @param obstacle why this machine cannot do it; null if it can
     */
    private record Row(BenchScenario scenario, String obstacle) {
        boolean isPossible() {
            return obstacle == null;
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void oneRoundOfEachLosesNothingAndReordersNothing() throws Exception {
        List<Row> skipped = all.stream().filter(row -> !row.isPossible()).toList();
        skipped.forEach(
                row -> System.out.println(row.scenario().row().orElseThrow() + " is skipped: " + row.obstacle()));
        if ("required".equals(System.getenv(REQUIRED))) {
            assertEquals(List.of(), skipped, "skipped although " + REQUIRED + " says that all must run");
        }
        List<BenchScenario> rows =
                all.stream().filter(Row::isPossible).map(Row::scenario).toList();
        Settings settings = new Settings(
                NodeCommand.ofDistribution(Path.of(System.getProperty("lograft.distribution"))),
                Optional.empty(),
                Path.of("target", "torture").toAbsolutePath(),
                Settings.freeBasePort(),
                new LoadShape(6, 1_000, 100),
                1,
                0,
                2_000,
                false,
                false,
                false);

        Report report = new Runner(settings, new SystemClock(), System.out::println).run(new OneRoundOfEach(rows));
        ReportPrinter.table(report, System.out);
        assertEquals(List.of(), report.violations());
        assertTrue(report.rounds().size() >= rows.size(), report.rounds().toString());
        assertTrue(report.verdict().acknowledged() > 10_000, report.verdict().toString());
        assertTrue(report.gaps(null).worst() < GAP_LIMIT_MS, "gaps " + report.gaps(null));
        assertTrue(report.recoveries(null).worst() < FULL_ISR_LIMIT_MS, "recoveries " + report.recoveries(null));
    }

    /** All rows in turn. */
    private record OneRoundOfEach(List<BenchScenario> rows) implements BenchScenario {
        @Override
        public String name() {
            return "fault-matrix";
        }

        @Override
        public String summary() {
            return "one round of each row";
        }

        @Override
        public int controllers() {
            return 3;
        }

        @Override
        public void run(Bench bench, Report report) throws Exception {
            for (BenchScenario row : rows) {
                row.run(bench, report);
            }
        }
    }
}
