package io.lograft.torture.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.real.SystemClock;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.torture.load.LoadShape;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.ReportPrinter;
import io.lograft.torture.scenario.harness.Runner;
import io.lograft.torture.scenario.harness.Settings;
import io.lograft.torture.scenario.stress.Overload;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A short round of {@code torture/run overload}. */
@Tag("long")
class OverloadIT {
    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void smallNodesSurviveEveryCrowdAtOnce() throws Exception {
        Settings settings = new Settings(
                NodeCommand.ofDistribution(Path.of(System.getProperty("lograft.distribution"))),
                Optional.empty(),
                Path.of("target", "torture").toAbsolutePath(),
                Settings.freeBasePort(),
                new LoadShape(6, 200, 100),
                1,
                0,
                2_000,
                false,
                false,
                false);

        Report report = new Runner(settings, new SystemClock(), System.out::println).run(new Overload(10));

        ReportPrinter.table(report, System.out);
        assertEquals(List.of(), report.violations());
        assertTrue(report.verdict().acknowledged() > 0, report.verdict().toString());
    }
}
