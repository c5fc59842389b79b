package io.lograft.torture.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.real.SystemClock;
import io.lograft.testkit.cluster.Hosts;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.torture.load.LoadShape;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.ReportPrinter;
import io.lograft.torture.scenario.harness.Runner;
import io.lograft.torture.scenario.harness.Settings;
import io.lograft.torture.scenario.harness.Stage;
import io.lograft.torture.scenario.operation.CertificateRotation;
import io.lograft.torture.scenario.operation.RollingTls;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code rolling-tls} and one round of {@code certificate-rotation} on one cluster. */
@Tag("long")
class TlsDrillsIT {
    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void noSendFailsWhileTlsIsTurnedOnAndItsCertificatesAreReplaced() throws Exception {
        Settings settings = new Settings(
                NodeCommand.ofDistribution(Path.of(System.getProperty("lograft.distribution"))),
                Optional.empty(),
                Path.of("target", "torture").toAbsolutePath(),
                Settings.freeBasePort(),
                new LoadShape(6, 100, 100),
                1,
                0,
                0,
                false,
                false,
                false);

        Report report = new Runner(settings, new SystemClock(), System.out::println).run(new BothDrills());

        ReportPrinter.table(report, System.out);
        assertEquals(List.of(), report.violations());
        assertTrue(report.verdict().acknowledged() > 0, report.verdict().toString());
    }

    private static final class BothDrills implements BenchScenario {
        @Override
        public String name() {
            return "tls-drills";
        }

        @Override
        public String summary() {
            return "from plaintext to TLS, then new certificates and a new CA";
        }

        @Override
        public Hosts hosts(Stage stage) {
            return Hosts.LOOPBACK;
        }

        @Override
        public void run(Bench bench, Report report) throws Exception {
            new RollingTls().run(bench, report);
            new CertificateRotation().run(bench, report);
        }
    }
}
