package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real Prometheus watches a real cluster, which then gets into trouble; the tests go on where the one before stopped. Without
 * Prometheus on the machine they are skipped, unless {@code LOGRAFT_PROMETHEUS=required}, as CI sets it.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("exclusive")
final class MonitoringIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int NODES = 3;

    @TempDir
    private static Path directory;

    private Shell shell;
    private Path cluster;
    private Path monitoring;
    private PrometheusProcess prometheus;

    @BeforeAll
    void watch() throws IOException, InterruptedException {
        shell = new Shell(directory);
        requirePrometheus();
        cluster = directory.resolve("cluster");
        monitoring = shell.launcher().resolve("../../monitoring").normalize();
        int basePort = FreePorts.base(NODES + 1);
        up(basePort);
        fillDiskOf(NODES);
        up(basePort);
        prometheus = new PrometheusProcess(
                Files.createDirectories(directory.resolve("prometheus")),
                cluster.resolve("prometheus.yml"),
                basePort + 10 * NODES);
        shell.lograft("topic", "create", "orders", "--partitions", "3", "--replication-factor", "3")
                .expect(0);
        shell.lograft("topic", "create", "orders").expect(1);
        shell.bash("seq 1 100 | \"$LOGRAFT\" produce orders").expect(0);
        shell.lograft("consume", "orders", "--group", "billing", "--from-beginning", "--max-messages", "10")
                .expect(0);
    }

    private void up(int basePort) throws IOException, InterruptedException {
        shell.lograft("up", "--nodes", "" + NODES, "--data", cluster.toString(), "--base-port", "" + basePort)
                .expect(0);
    }

    /** From its next start on, the node has room for a twentieth of the disk only; the rest is in use, or reserved. */
    private void fillDiskOf(int node) throws IOException, InterruptedException {
        FileStore disk = Files.getFileStore(directory);
        long reserve = Math.max(0, disk.getUsableSpace() - disk.getTotalSpace() / 20);
        Files.writeString(
                cluster.resolve("node-" + node).resolve("node.properties"),
                "disk.reserve.bytes=" + reserve + "\n",
                StandardOpenOption.APPEND);
        kill(node);
    }

    private void requirePrometheus() throws IOException, InterruptedException {
        boolean there =
                shell.bash("command -v prometheus && command -v promtool").exitCode() == 0;
        if ("required".equals(System.getenv("LOGRAFT_PROMETHEUS"))) {
            assertTrue(there, "Prometheus is missing; install it, or run without LOGRAFT_PROMETHEUS=required");
        }
        assumeTrue(there, "Prometheus is missing");
    }

    @AfterAll
    void end() throws IOException, InterruptedException {
        if (prometheus != null) {
            prometheus.stop();
        }
        if (cluster != null) {
            shell.endNodes(cluster);
        }
    }

    @Test
    @Order(1)
    void eachAlertFiresInItsTestAndKeepsQuietInTheOther() throws IOException, InterruptedException {
        shell.bash("promtool test rules deploy/src/test/prometheus/alerts_test.yml")
                .expect(0);
    }

    @Test
    @Order(2)
    void everyMetricOfDashboardsAndRulesIsFound() throws IOException, InterruptedException {
        shell.lograft("topic", "create", "jobs").expect(0);
        shell.lograft("queue", "reset", "workers", "--topic", "jobs", "--to-earliest")
                .expect(0);
        Set<String> wanted = WatchedMetrics.ofRules(monitoring);
        for (Path dashboard : WatchedMetrics.dashboards(monitoring)) {
            wanted.addAll(WatchedMetrics.ofDashboard(dashboard));
        }
        // This cluster has no TLS; SecureNodesTest finds those on a node's page.
        wanted.removeIf(name -> name.startsWith("lograft_tls_"));
        // Nor has it a link; LinkAdminIT finds those.
        wanted.removeIf(name -> name.startsWith("lograft_link_"));
        awaitAll(wanted, prometheus::names);
    }

    @Test
    @Order(2)
    void everyDashboardQueryReturnsData() throws IOException {
        Set<String> queries = new TreeSet<>();
        for (Path dashboard : WatchedMetrics.dashboards(monitoring)) {
            WatchedMetrics.queries(dashboard).forEach(query -> queries.add(asGrafanaSends(query)));
        }
        awaitAll(queries, () -> queries.stream().filter(prometheus::hasData).collect(Collectors.toSet()));
    }

    private static String asGrafanaSends(String query) {
        return query.replaceFirst("^label_values\\((.*), (\\w+)\\)$", "count by ($2) ($1)")
                .replace("$job", "lograft")
                .replace("$__rate_interval", "1m")
                .replaceAll("\\$(instance|group|topic)", ".*");
    }

    @Test
    @Order(3)
    void aDiskThatIsNearlyFullAndAGroupThatFallsBehindAreReported() throws IOException {
        Running produce = shell.startLograft("produce", "orders");
        try (OutputStream lines = produce.in()) {
            awaitAlerts(() -> write(lines), "LograftDiskNearlyFull", "LograftGroupLagGrowing");
        }
    }

    private static void write(OutputStream lines) {
        try {
            lines.write("one more\n".repeat(100).getBytes(StandardCharsets.US_ASCII));
            lines.flush();
        } catch (IOException ended) {
            throw new AssertionError("produce does not read on", ended);
        }
    }

    @Test
    @Order(4)
    void aNodeThatDiesIsReportedWithWhatItLeaves() throws IOException, InterruptedException {
        kill(NODES);
        awaitAlerts(() -> {}, "LograftNodeDown", "LograftUnderReplicated");
        Awaitility.await("two of three voters are left")
                .atMost(LIMIT)
                .until(() -> !prometheus.firing().contains("LograftNoController"));
    }

    @Test
    @Order(5)
    void aLostMajorityIsReported() throws IOException, InterruptedException {
        kill(NODES - 1);
        awaitAlerts(() -> {}, "LograftNoController");
    }

    private void kill(int node) throws IOException, InterruptedException {
        shell.bash("kill -9 $(head -n 1 " + cluster.resolve("node-" + node).resolve("process") + ")")
                .expect(0);
    }

    private void awaitAlerts(Runnable meanwhile, String... names) {
        awaitAll(Set.of(names), () -> {
            meanwhile.run();
            return prometheus.firing();
        });
    }

    private void awaitAll(Set<String> wanted, Supplier<Set<String>> found) {
        Awaitility.await().atMost(LIMIT).pollInterval(Duration.ofMillis(300)).untilAsserted(() -> {
            Set<String> missing = new TreeSet<>(wanted);
            missing.removeAll(found.get());
            assertEquals(Set.of(), missing, () -> "missing; Prometheus says:\n" + prometheus.log());
        });
    }
}
