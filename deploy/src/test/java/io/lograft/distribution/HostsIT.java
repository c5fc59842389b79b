package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
 * Three nodes on three hosts, installed with the commands of docs/how-to/deploy.md and run by systemd as the shipped unit says; the
 * client is a fourth host. The tests go on where the one before stopped. Where hosts cannot be made they are skipped, with the reason,
 * unless {@code LOGRAFT_HOSTS=required}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("exclusive")
@Tag("long")
final class HostsIT {
    private static final List<String> NODES = List.of("a.example.org", "b.example.org", "c.example.org");
    private static final String CLIENT = "client.example.org";
    private static final Path PAGE = Path.of("../docs/how-to/deploy.md");

    /** A build's own test has this; it takes a minute on each host. */
    private static final String CLASS_ARCHIVE = "/opt/lograft/bin/class-archive --train";

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int RECORDS = 2_000;

    @TempDir
    private static Path directory;

    private Shell shell;
    private TestHosts hosts;
    private String lookAtIt;

    @BeforeAll
    void installAsThePageSays() throws IOException, InterruptedException {
        shell = new Shell(directory);
        String obstacle = TestHosts.obstacle(shell);
        if ("required".equals(System.getenv("LOGRAFT_HOSTS"))) {
            assertEquals("", obstacle, "LOGRAFT_HOSTS=required");
        }
        assumeTrue(obstacle.isEmpty(), obstacle);
        List<String> steps = MarkdownPage.read(PAGE).blocks("sh").stream()
                .filter(step -> !step.equals(CLASS_ARCHIVE))
                .toList();
        assertEquals(4, steps.size(), "install, create certificates, configure and start, look at it");
        hosts = TestHosts.start(
                shell, directory.resolve("hosts"), List.of(NODES.get(0), NODES.get(1), NODES.get(2), CLIENT));
        hosts.on(CLIENT, "ln -s '" + System.getProperty("lograft.distribution") + "' /opt/lograft\n" + steps.get(1))
                .expect(0);
        for (int i = 0; i < NODES.size(); i++) {
            String name = NODES.get(i);
            String files = hosts.on(CLIENT, "tar c -C tls ca.pem -C nodes " + name + ".pem | base64 -w0")
                    .expect(0)
                    .out();
            String own = steps.get(2).replace("id=1 name=" + NODES.get(0), "id=" + (i + 1) + " name=" + name);
            hosts.on(name, steps.get(0) + "\nbase64 -d <<<" + files + " | tar x\n" + own)
                    .expect(0);
        }
        lookAtIt = steps.get(3);
        for (String node : NODES) {
            awaitReady(node);
        }
    }

    @AfterAll
    void end() throws IOException, InterruptedException {
        if (hosts != null) {
            hosts.end();
        }
    }

    private void awaitReady(String node) {
        Awaitility.await(node)
                .atMost(LIMIT)
                .untilAsserted(() -> hosts.on(
                                node,
                                "curl -fsS --cacert /etc/lograft/tls/ca.pem https://" + node + ":9095/health/ready")
                        .expect(0));
    }

    private Result lograft(String arguments) throws IOException, InterruptedException {
        return hosts.on(CLIENT, "/opt/lograft/bin/lograft " + arguments + " --profile prod")
                .expect(0);
    }

    @Test
    @Order(1)
    void systemdAcceptsTheUnitAndFindsLittleExposed() throws IOException, InterruptedException {
        String unit = "/etc/systemd/system/lograft.service";
        assertEquals(
                "",
                hosts.on(NODES.get(0), "systemd-analyze verify " + unit + " 2>&1")
                        .expect(0)
                        .out());
        hosts.on(NODES.get(0), "systemd-analyze security --offline=true --threshold=12 " + unit)
                .expect(0);
    }

    @Test
    @Order(2)
    void anotherHostReachesTheNodesByName() throws IOException, InterruptedException {
        hosts.on(CLIENT, lookAtIt).expect(0);
        lograft("topic create orders --partitions 3 --replication-factor 3");
    }

    @Test
    @Order(3)
    void clientsGoOnWhenANodeIsKilledAndAnotherIsCutOff() throws IOException, InterruptedException {
        Running produce = hosts.startOn(
                CLIENT,
                "for i in $(seq " + RECORDS + "); do echo $i; sleep 0.003; done"
                        + " | /opt/lograft/bin/lograft produce orders --profile prod --bootstrap-server "
                        + String.join(":9092,", NODES) + ":9092");
        awaitEnd("orders", 100);
        String killed = NODES.get(0);
        hosts.on(killed, "systemctl kill --signal=KILL lograft").expect(0);
        awaitReady(killed);
        assertEquals(
                "1",
                hosts.on(killed, "systemctl show --property=NRestarts --value lograft")
                        .out()
                        .strip());
        hosts.cut(NODES.get(1));
        produce.await(LIMIT).expect(0);
        hosts.join(NODES.get(1));
        awaitReady(NODES.get(1));
        String expected =
                IntStream.rangeClosed(1, RECORDS).mapToObj(i -> i + "\n").collect(Collectors.joining());
        assertEquals(
                expected,
                hosts.on(
                                CLIENT,
                                "/opt/lograft/bin/lograft consume orders --from-beginning --exit-at-end --profile prod --bootstrap-server "
                                        + NODES.get(2) + ":9092 | sort -n")
                        .expect(0)
                        .out(),
                "each record once");
    }

    private void awaitEnd(String topic, int records) {
        Awaitility.await().atMost(LIMIT).until(() -> {
            try {
                return lograft("consume " + topic + " --from-beginning --exit-at-end")
                                .out()
                                .lines()
                                .count()
                        >= records;
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        });
    }

    @Test
    @Order(4)
    void aNodeStopsInGoodOrder() throws IOException, InterruptedException {
        hosts.on(NODES.get(2), "systemctl stop lograft").expect(0);
        assertEquals(
                "success",
                hosts.on(NODES.get(2), "systemctl show --property=Result --value lograft")
                        .out()
                        .strip());
        assertFalse(
                hosts.on(NODES.get(2), "ls -A /var/lib/lograft").out().isEmpty(), "its data are where the unit says");
        assertTrue(lograft("topic describe orders").out().contains("orders"));
    }
}
