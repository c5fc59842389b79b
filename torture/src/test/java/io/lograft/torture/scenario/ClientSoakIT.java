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
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A minute of what is meant to be run for an hour. */
@Tag("long")
class ClientSoakIT {
    @Test
    void aMinuteOfFaultsReachesNoApplication() throws Exception {
        Settings settings = new Settings(
                NodeCommand.ofDistribution(Path.of(System.getProperty("lograft.distribution"))),
                Optional.empty(),
                Path.of("target", "torture").toAbsolutePath(),
                Settings.freeBasePort(),
                new LoadShape(6, 500, 100),
                0,
                1,
                0,
                false,
                false,
                false);

        Report report = new Runner(settings, new SystemClock(), line -> {})
                .run(Scenarios.find("client-soak").get(0));
        ReportPrinter.table(report, System.out);
        assertEquals(List.of(), report.violations());
        assertTrue(report.verdict().acknowledged() > 10_000, report.verdict().toString());
    }
}
