package io.lograft.distribution;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Files and values as people write them, through the scripts, on a node started from Kafka's stock configuration. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class EverydayInputIT {
    @TempDir
    private static Path directory;

    private Shell shell;
    private int port;

    @BeforeAll
    void start() throws Exception {
        shell = new Shell(directory);
        port = FreePorts.base(1);
        String stock = Files.readString(shell.root().resolve("server/src/test/resources/kafka/kraft.properties"));
        Files.writeString(
                directory.resolve("server.properties"),
                stock.replace("9092", Integer.toString(port))
                        .replace("/tmp/kraft-combined-logs", "\"my data:1\" # the big disk"));
        run("lograft-server-start.sh -daemon server.properties").expect(0);
        Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> log().contains(" is ready"));
    }

    @AfterAll
    void stop() throws Exception {
        run("lograft-server-stop.sh");
    }

    @Test
    void theNodeUsesAPathWithABlankAndAColon() {
        assertTrue(Files.isDirectory(directory.resolve("my data:1/metadata")));
    }

    @Test
    void oneNoticeListsTheKeysWithoutEffect() throws IOException {
        assertEquals(
                1,
                log().lines()
                        .filter(line -> line.contains("log.retention.check.interval.ms"))
                        .count());
    }

    @Test
    void aDaemonThatCannotStartSaysSo() throws Exception {
        assertSays(
                run("LOG_DIR=other lograft-server-start.sh -daemon missing.properties")
                        .expect(2),
                "no such file");
    }

    @Test
    void aGroupSkipsNothingBetweenItsRuns() throws Exception {
        Result result = run("""
                lograft topic create runs --partitions 1 >&2
                echo earlier | lograft produce runs
                lograft consume runs --group runs --exit-at-end
                printf 'deleted\\nbetween\\n' | lograft produce runs
                lograft topic delete-records runs --partition 0 --before-offset 2 >&2
                lograft topic add-partitions runs --partitions 2 >&2
                echo added | lograft produce runs --partition 1
                lograft group lag runs >&2
                lograft consume runs --group runs --exit-at-end | sort
                """).expect(0);
        assertEquals("earlier\nadded\nbetween\n", result.out());
        assertSays(result, "runs-0: records deleted before they were read: 1");
        assertSays(result, "2 records behind");
    }

    @Test
    void offsetsOfSeveralGroupsRoundTripAndChangesAreLogged() throws Exception {
        String offsets = "ga,orders,0,10\n\"g,/b\",orders,0,1500\n";
        Files.writeString(directory.resolve("offsets.csv"), offsets, UTF_16);
        Result result = run("""
                lograft topic create orders --partitions 1 --config retention.ms=7d >&2
                seq 2000 | lograft produce orders
                reset() { lograft-consumer-groups.sh --reset-offsets --group ga --group g,/b "$@"; }
                reset --from-file offsets.csv --execute >&2
                reset --all-topics --to-current --export
                lograft shell get /consumers/g,%2Fb/offsets/orders/0 | grep -c 1500
                lograft group delete-offsets ga --topic orders >&2
                lograft group delete ga >&2
                """).expect(0);
        assertEquals(offsets + "1\n", result.out());
        for (String line : List.of(
                "reset offsets of group 'ga': orders-0=10",
                "deleted offsets of group 'ga': orders-0",
                "deleted group 'ga'")) {
            assertTrue(log().contains(line), log());
        }
    }

    @Test
    void producersReadFilesFromWindows() throws Exception {
        Files.writeString(
                directory.resolve("client"),
                "# für\r\nCompression.Type=GZIP\r\nacks=all \r\nlinger.ms=0s\r\nsecurity.protocol=PLAINTEXT \r\n"
                        + "bootstrap.servers=PLAINTEXT://localhost:" + port,
                ISO_8859_1);
        Files.writeString(directory.resolve("reader"), "\uFEFFparse.key=TRUE\r\nkey.separator=,\r\n");
        Files.writeString(directory.resolve("keyed"), "LHR,a\r\nLHR,b\r\n", UTF_16);
        Files.writeString(directory.resolve("rows"), "\uFEFF{\"key\":\"LHR\",\"value\":\"c\"}\r\n");
        Result result = run("""
                LOGRAFT_BOOTSTRAP_SERVER=unused lograft-console-producer.sh --topic k \\
                  --command-config <(cat client) --reader-config reader < keyed
                lograft produce k --format json-each-row --file rows
                lograft consume k --from-beginning --exit-at-end --timeout-ms 1m --print-key
                lograft produce k --file rows
                """).expect(0);
        assertEquals("LHR\ta\nLHR\tb\nLHR\tc\n", result.out());
        assertSays(result, "byte order mark");
    }

    @Test
    void noConnectionSettingIsIgnoredSilently() throws Exception {
        Files.writeString(directory.resolve("ssl"), "\uFEFFsecurity_protocol=SSL\r\n");
        assertSays(
                run("lograft-topics.sh --list --command-config ssl").expect(1),
                "ssl, line 1: security_protocol is not a client property");
        assertSays(
                run("lograft-topics.sh --list --command-config <(echo sasl.mechanism=PLAIN)")
                        .expect(0),
                "sasl.mechanism");
        assertSays(run("lograft-zookeeper-shell.sh localhost:2181 ls /").expect(0), "'localhost:2181' is ignored");
        run("""
                lograft profile set own -b "$LOGRAFT_BOOTSTRAP_SERVER"
                LOGRAFT_BOOTSTRAP_SERVER= LOGRAFT_PROFILE=own lograft-topics.sh --list
                """).expect(0);
    }

    private static void assertSays(Result result, String text) {
        assertTrue(result.err().contains(text), result::toString);
    }

    private static String log() throws IOException {
        return Files.readString(directory.resolve("lograft-server.out"));
    }

    private Result run(String script) throws IOException, InterruptedException {
        return shell.bash("cd '" + directory
                + "'\nexport PATH=\"${LOGRAFT%/*}:$PATH\" LOG_DIR=. LOGRAFT_BOOTSTRAP_SERVER=localhost:" + port + "\n"
                + script);
    }
}
