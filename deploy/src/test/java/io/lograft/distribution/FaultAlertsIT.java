package io.lograft.distribution;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects each fault of the tables into a real cluster that a real Prometheus watches, and then repairs it. It needs root.
 * {@code -Dlograft.faults=REGEX} selects faults by name.
 */
@Tag("exclusive")
@Tag("long")
final class FaultAlertsIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int UNREACHABLE = 3;

    @TempDir
    private Path directory;

    private Shell shell;
    private String preamble;
    private PrometheusProcess prometheus;

    @TestFactory
    Stream<DynamicTest> nodes() throws IOException, InterruptedException {
        return watch(NodeFaults.SETUP, 3, NodeFaults.all());
    }

    @TestFactory
    Stream<DynamicTest> features() throws IOException, InterruptedException {
        return watch(FeatureFaults.SETUP, 3, FeatureFaults.all());
    }

    @TestFactory
    Stream<DynamicTest> services() throws IOException, InterruptedException {
        return watch(ServiceFaults.SETUP, 1, ServiceFaults.all());
    }

    private Stream<DynamicTest> watch(String setup, int failingNode, Stream<Fault> faults)
            throws IOException, InterruptedException {
        shell = new Shell(directory);
        int port = FreePorts.base(5);
        preamble = "WORK='%s' PORT=%d SOURCE_PORT=%d FAILING=%d\n. deploy/src/test/faults/functions.sh\n"
                .formatted(directory, port, port + 30, failingNode);
        run(setup);
        prometheus = new PrometheusProcess(
                Files.createDirectories(directory.resolve("prometheus")),
                shell.home().resolve(".lograft/local/prometheus.yml"),
                port + 40);
        return faults.filter(fault -> fault.name().matches(System.getProperty("lograft.faults", ".*")))
                .map(fault -> DynamicTest.dynamicTest(fault.name(), () -> isReportedUntilItIsRepaired(fault)));
    }

    @AfterEach
    void end() throws IOException, InterruptedException {
        if (prometheus != null) {
            prometheus.stop();
        }
        shell.endNodes(shell.home().resolve(".lograft/local"), directory.resolve("source/.lograft/local"));
    }

    private void isReportedUntilItIsRepaired(Fault fault) throws IOException, InterruptedException {
        awaitAllClear(fault);
        try {
            run(fault.inject());
            patiently(fault).untilAsserted(() -> {
                Set<String> firing = prometheus.firing();
                assertTrue(firing.containsAll(fault.alertNames()), firing::toString);
            });
            patiently(fault).untilAsserted(() -> assertHealth(fault));
        } finally {
            run("end_background\n" + fault.repair());
        }
        awaitAllClear(fault);
    }

    private void assertHealth(Fault fault) throws IOException, InterruptedException {
        Result health = shell.lograft("cluster", "health", "--for-restart", "-o", "json");
        if (fault.verdict().equals(Fault.NO_ANSWER)) {
            assertEquals(UNREACHABLE, health.exitCode(), health::toString);
            return;
        }
        assertEquals(fault.safe() ? 0 : 1, health.exitCode(), health::toString);
        Map<String, Object> shown = JsonDocument.object(health.out());
        assertEquals(fault.verdict(), shown.get("verdict"), health::toString);
        assertTrue(fault.kind().isEmpty() || kinds(shown).contains(fault.kind()), health::toString);
        assertEquals(fault.safe(), shown.get("safeToRestart"), health::toString);
    }

    private void awaitAllClear(Fault fault) {
        patiently(fault).untilAsserted(() -> {
            assertTrue(prometheus.hasData("min(up) == 1"), "all targets are scraped");
            Set<String> firing = prometheus.firing();
            assertTrue(Collections.disjoint(firing, fault.alertNames()), firing::toString);
        });
        patiently(fault).untilAsserted(() -> {
            Result health = shell.lograft("cluster", "health", "-o", "json").expect(0);
            assertFalse(kinds(JsonDocument.object(health.out())).contains(fault.kind()), health::toString);
        });
    }

    private static List<Object> kinds(Map<String, Object> health) {
        return JsonDocument.objects(health, "findings").stream()
                .map(finding -> finding.get("kind"))
                .toList();
    }

    private static ConditionFactory patiently(Fault fault) {
        return await(fault.name())
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .atMost(LIMIT);
    }

    private void run(String script) throws IOException, InterruptedException {
        shell.bash(preamble + script, LIMIT).expect(0);
    }
}
