package io.lograft.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.cli.credentials.CertificateDirectory;
import io.lograft.cli.local.LocalCluster;
import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** An operator runs {@code lograft up --secure} and admits a restricted user. Each test continues the previous one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
final class SecurityIT {
    private static final String PASSWORD = "correct horse #1";
    private static final String ALICE = " --command-config alice.properties";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private static Path directory;

    private Shell shell;
    private Path cluster;
    private CertificateDirectory certificates;
    private Path adminConfig;
    private int port;

    @BeforeAll
    void up() throws IOException, InterruptedException {
        shell = new Shell(directory);
        cluster = shell.home().resolve(".lograft/local");
        port = FreePorts.base(2);
        Result up = run("lograft up --secure --nodes 1 --output json --base-port " + port, 0);
        Map<?, ?> security = (Map<?, ?>) JsonDocument.object(up.out()).get("security");
        certificates = new CertificateDirectory(
                Path.of((String) security.get("caFile")).getParent());
        adminConfig = Path.of((String) security.get("adminConfig"));
        assertSays(up, "acl grant");
    }

    @AfterAll
    void down() throws IOException, InterruptedException {
        shell.endNodes(cluster);
    }

    private Result run(String script, int exitCode) throws IOException, InterruptedException {
        return shell.bash("cd; PATH=$(dirname \"$LOGRAFT\"):$PATH\n" + script).expect(exitCode);
    }

    private static void assertSays(Result result, String... parts) {
        for (String part : parts) {
            assertTrue((result.out() + result.err()).contains(part), () -> "no '" + part + "' in " + result);
        }
    }

    @Test
    @Order(1)
    void aUserMayDoOnlyWhatIsGranted() throws IOException, InterruptedException {
        assertSays(
                run("""
                lograft topic create orders
                echo '%s' | lograft user create alice --password-stdin --save-config alice.properties
                lograft acl grant --user alice --topic ord --group billing --prefix --operation read,write
                echo one | lograft produce orders --command-config alice.properties
                echo two | lograft-console-producer.sh --topic orders --producer.config alice.properties
                lograft profile set alice --command-config alice.properties
                lograft consume orders --group billing --from-beginning --exit-at-end --profile alice
                lograft acl check --user alice --topic orders --operation read
                lograft acl revoke --user alice --topic ord --prefix --operation write
                """.formatted(PASSWORD), 0),
                "one\ntwo\n",
                "by the ACL: allow User:alice read on topic prefix 'ord'");
        assertSays(run("echo three | lograft produce orders" + ALICE, 4), "NOT_ALLOWED");
        assertSays(run("LOGRAFT_COMMAND_CONFIG=alice.properties lograft cluster health", 4), "NOT_ALLOWED");
        String denied = run("lograft acl check --user alice --topic orders --operation write -o json", 4)
                .out();
        assertEquals(false, JsonDocument.object(denied).get("allowed"));
        await().atMost(LIMIT)
                .until(() ->
                        Files.readString(cluster.resolve("node-1/audit.log")).contains("alice"));
    }

    @Test
    @Order(2)
    void kafkasScriptSharesQuotasAndUsers() throws IOException, InterruptedException {
        assertSays(
                run("""
                lograft quota set --user alice --produce-rate 2MiB/s --request-rate 500/s
                lograft quota delete --user alice --request-rate
                lograft-configs.sh --alter --entity-type users --entity-name bob --add-config 'SCRAM-SHA-256=[password=a,b]'
                lograft-configs.sh --describe --entity-type users
                """, 0),
                "user-principal 'alice' are producer_byte_rate=2097152.0\n",
                "'bob' are SCRAM-SHA-256=iterations=4096\n");
    }

    @Test
    @Order(3)
    void filesManageTopicsUsersAclsAndQuotas() throws IOException, InterruptedException {
        String page = String.join(
                "",
                MarkdownPage.read(shell.root().resolve("docs/how-to/cluster-as-files.md"))
                        .blocks("yaml"));
        Path file = shell.home().resolve("cluster.yaml");
        String example = page.replace("replicationFactor: 3", "replicationFactor: 1");
        Files.writeString(file, example.replace("7d", "soon"));
        assertSays(
                run("echo first > billing.password; lograft apply -f cluster.yaml", 1),
                "nothing was changed",
                "cluster.yaml, line 8: ",
                "soon");

        Files.writeString(file, example);
        String planned = run("lograft apply -f cluster.yaml --dry-run", 0).out();
        assertTrue(planned.contains("+ user billing\n"), planned);
        assertEquals(planned, run("lograft apply -f cluster.yaml", 0).out());
        assertEquals(
                "~ user billing: new password, which ends its sessions\n",
                run("""
                lograft apply -f cluster.yaml
                lograft export > all.yaml
                lograft apply -f all.yaml --prune
                echo second > billing.password
                lograft apply -f cluster.yaml
                sed 's/alice/billing/; s/%s/second/' alice.properties > billing.properties
                echo paid | lograft produce invoices --command-config billing.properties
                """.formatted(PASSWORD), 0).out());
        assertSays(run("lograft export --only topics --command-config billing.properties", 4), "describe-configs");
        assertEquals(
                "- topic invoices: with all its records\n",
                run("echo 'topics: [{name: orders}]' | lograft apply -f - --prune", 0)
                        .out());
    }

    @Test
    @Order(3)
    void doctorNamesWhatIsWrong() throws IOException, InterruptedException {
        assertSays(run("lograft doctor -b 127.0.0.1:" + port, 1), "FAIL  login", "TLS");
        assertSays(
                run("lograft doctor --command-config <(sed s/horse/mule/ alice.properties)", 1),
                "FAIL  login",
                "password");
        CertificateDirectory other = new CertificateDirectory(directory.resolve("other"));
        other.issueClient(other.createCa(), "admin", LIMIT);
        assertSays(run("lograft doctor --command-config " + other.clientConfig("admin"), 1), "not a trusted CA");
        certificates.issueClient(certificates.loadCa(), "late", Duration.ofMinutes(-1));
        assertSays(run("lograft doctor --command-config " + certificates.clientConfig("late"), 1), "expired at");
    }

    @Test
    @Order(4)
    void aRunningNodeLoadsARenewedCertificate() throws IOException, InterruptedException {
        run("lograft tls issue --node node-1 --days 5 --dir " + certificates.path(), 0);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertSays(
                        shell.lograft("doctor"),
                        "PASS  login: User:admin",
                        "WARN  node 1 certificate",
                        "PASS  node 1 version"));
    }

    @Test
    @Order(5)
    void prometheusAndTheContainersHealthCheckReachTheNode() throws IOException, InterruptedException {
        shell.bash("LOGRAFT_TLS_CERTIFICATE=set bash deploy/src/main/dist/docker/health.sh " + (port + 3))
                .expect(0);
        PrometheusProcess prometheus = new PrometheusProcess(directory, cluster.resolve("prometheus.yml"), port + 10);
        try {
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertTrue(
                            prometheus.names().stream().anyMatch(name -> name.startsWith("lograft_")),
                            prometheus::log));
        } finally {
            prometheus.stop();
        }
    }

    @Test
    @Order(6)
    void secretsAreOwnerOnlyAndInNoBundle() throws IOException, InterruptedException {
        String admin = Files.readString(adminConfig).replaceFirst("(?s).*password=\"(\\w+)\".*", "$1");
        Path keys = certificates.nodeFile("node-1");
        String key = Files.readAllLines(keys).get(2);
        run("lograft debug bundle b.zip --config alice.properties --config " + adminConfig + " --log " + keys, 0);
        try (ZipFile zip = new ZipFile(shell.home().resolve("b.zip").toFile())) {
            assertEquals(0, zip.getEntry("missing.txt").getSize());
            for (ZipEntry entry : Collections.list(zip.entries())) {
                String text = new String(zip.getInputStream(entry).readAllBytes(), UTF_8);
                assertFalse(Stream.of("horse", admin, key).anyMatch(text::contains), entry.getName());
            }
        }
        String shared = "find .lograft/local/{security,node-1/audit.log} alice.properties -perm /077";
        assertEquals("", run(shared, 0).out());
        assertEquals(
                "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(cluster.resolve("node-1"))));
    }

    @Test
    @Order(7)
    void theClusterStaysSecureUntilItIsWiped() throws IOException, InterruptedException {
        assertSays(run("""
                echo changed | lograft user password admin --password-stdin
                lograft user delete alice
                lograft user delete billing
                lograft down
                lograft up
                lograft user list
                """, 0), "admin  SCRAM-SHA-256,SCRAM-SHA-512\nbob");
        assertSays(run("lograft topic list" + ALICE, 4), "UNAUTHENTICATED");
        run("lograft down --wipe", 0);
        assertTrue(Files.notExists(cluster));
        LocalCluster.planned(cluster, 1, port).record();
        assertSays(run("lograft up --secure", 1), "was created without --secure");
    }
}
