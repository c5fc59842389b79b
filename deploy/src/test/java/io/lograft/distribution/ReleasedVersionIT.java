package io.lograft.distribution;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The data of each release opens whole, its client works, and a rollback is possible. */
@Tag("long")
final class ReleasedVersionIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String WRITE = """
        for topic in plain gzip trimmed; do $cli topic create $topic --partitions 1 --config segment.bytes=1048576; done
        $cli topic create keyed --partitions 3 --config cleanup.policy=compact
        seq -f '%0500g' 5000 | $cli produce plain
        seq 100 | $cli produce gzip --compression gzip
        seq 300 | sed 's/.*/&:&/' | $cli produce keyed --key-separator : --compression zstd --header h=v
        seq 10 | $cli produce trimmed
        $cli topic delete-records trimmed --partition 0 --before-offset 8
        $cli consume gzip --group g --from-beginning --max-messages 40
        """;
    private static final String READ = """
        for topic in %s; do $cli consume $topic --from-beginning --exit-at-end --format json-each-row | sort; done
        """;

    private static final String WRITE_SERVICES = """
        cd ~
        echo a-long-secret | $cli user create ann --password-stdin --save-config ann.properties
        $cli acl grant --user ann --topic lines --operation read
        $cli topic create lines --partitions 1
        echo one >lines.txt
        printf '%s\\n' name=lines connector.class=FileStreamSource file=$HOME/lines.txt topic=lines \\
          value.converter=org.apache.kafka.connect.storage.StringConverter >source.properties
        $cli connect create source.properties
        $cli sql -e "CREATE STREAM clicks (page INT) WITH (partitions = 1); INSERT INTO clicks VALUES (1); INSERT INTO clicks VALUES (1);
          SET 'auto.offset.reset' = 'earliest'; CREATE TABLE counts AS SELECT page, COUNT(*) AS n FROM clicks GROUP BY page;
          CREATE TABLE hops AS SELECT page, COUNT(*) AS n FROM clicks WINDOW HOPPING (SIZE 2 HOURS, ADVANCE BY 1 HOUR) GROUP BY page;"
        """;

    private static final String CONTINUE_SERVICES = """
        echo two >>~/lines.txt
        $cli sql -e "INSERT INTO clicks VALUES (1); CREATE OR REPLACE TABLE hops AS
          SELECT page, COUNT(*) AS n FROM clicks WINDOW HOPPING (SIZE 2 HOURS, ADVANCE BY 1 HOUR) WHERE page > 0 GROUP BY page;"
        """;

    private static final String COUNT = "$cli sql --output json -e 'SELECT n FROM counts WHERE page = 1;'";

    /** As a user who needs her password and her ACL. */
    private static final String READ_LINES =
            "$cli consume lines --from-beginning --exit-at-end --isolation-level read_committed --command-config ~/ann.properties";

    /** The link's source is a cluster of its own. Uploads are due at once, so that the test need not wait for them. */
    private static final String WRITE_FEATURES = """
        cd ~
        $cli up --nodes 1 --data ~/source --base-port $source_port
        LOGRAFT_REMOTE_UPLOAD_INTERVAL_MS=1000 $cli up --tiered --nodes 1 --base-port $port
        $cli topic create archive --partitions 1 --config segment.bytes=1048576 \\
          --config remote.storage.enable=true --config local.retention.ms=1
        seq -f '%0500g' 5000 | $cli produce archive
        $cli topic create parcels --partitions 1 -b $source
        seq 3 | $cli produce parcels -b $source
        $cli link create from-source --from $source
        echo '{"type": "record", "name": "Payment", "fields": [{"name": "id", "type": "long"}]}' >payment.avsc
        $cli schema register payments-value payment.avsc
        $cli topic create payments --partitions 1 --config value.schema.validation=content
        echo '{"id": 7}' | $cli produce payments --schema payments-value
        $cli topic create jobs --partitions 1
        $cli queue config mailer --dead-letter-topic jobs-dead
        seq 10 | $cli produce jobs
        $cli consume jobs --queue mailer --max-messages 4
        """;

    private static final String READ_FEATURES = """
        $cli consume archive --from-beginning --exit-at-end | cmp - <(seq -f '%0500g' 5000)
        $cli consume payments --decode --from-beginning --exit-at-end | grep -q '"id": *7'
        if echo plain | $cli produce payments; then exit 1; fi
        $cli queue config mailer | grep -q jobs-dead
        $cli consume jobs --queue mailer --max-messages 2
        """;

    private static final String READ_MIRROR = "$cli consume parcels --from-beginning --exit-at-end | paste -sd,";

    @TempDir
    private Path directory;

    @Test
    void anUpgradeAndARollbackLoseNothing() throws IOException, InterruptedException {
        Shell shell = new Shell(directory);
        String old = release(shell, 1);
        String current = "cli=$LOGRAFT\n";
        String readAll = READ.formatted("plain gzip keyed trimmed");
        try {
            shell.bash(old + "$cli up --base-port " + FreePorts.base(3) + "\n" + WRITE, LIMIT)
                    .expect(0);
            String written = output(shell, old + readAll + "$cli down >&2");
            assertEquals(5_000 + 100 + 300 + 2, written.lines().count());

            assertEquals(written, output(shell, current + "$cli up >&2\n" + readAll));
            assertEquals(written, output(shell, old + readAll));
            assertEquals("41\n", output(shell, old + "$cli consume gzip --group g --max-messages 1"));

            String extended = output(
                    shell, old + "seq -f '%0500g' 5000 | $cli produce plain\n" + current + readAll + "$cli down >&2");
            assertEquals(10_000 + 100 + 300 + 2, extended.lines().count());
            assertEquals(extended, output(shell, old + "$cli up >&2\n" + readAll));

            // Last, because the released version cannot read its own checkpoint once that names this topic.
            output(shell, old + "$cli topic create ..x; echo dots | $cli produce ..x; $cli down");
            assertEquals(extended, output(shell, current + "$cli up >&2\n" + readAll));
            assertEquals("dots\n", output(shell, current + "$cli consume ..x --from-beginning --exit-at-end"));
            assertEquals("", output(shell, "grep -r --include=node.log LOSSY ~/.lograft || true"));

            String setting = "$cli topic config set plain message.timestamp.type=LogAppendTime\n";
            assertTrue(shell.bash(current + setting).expect(1).err().contains("lograft feature upgrade"));
            String transaction = current + "$cli transaction describe nobody";
            assertTrue(shell.bash(transaction).expect(1).err().contains("transactions need feature level 6"));

            output(shell, current + "$cli feature upgrade\n" + setting);
            assertTrue(shell.bash(transaction).expect(5).err().contains("nobody"));
            assertEquals(extended, output(shell, old + readAll));
        } finally {
            shell.wipe(shell.home().resolve(".lograft/local"));
        }
    }

    @Test
    void everyKindOfStateSurvivesACrashOfTheSecondRelease() throws Exception {
        Shell shell = new Shell(directory);
        String old = release(shell, 2);
        String current = "cli=$LOGRAFT\n";
        Path local = shell.home().resolve(".lograft/local");
        int port = FreePorts.base(1);
        try {
            output(
                    shell,
                    old + "$cli up --secure --nodes 1 --with connect,sql --base-port " + port + "\n" + WRITE_SERVICES);
            awaitOutput(shell, old + COUNT, "{\"n\":2}\n");
            awaitOutput(shell, old + READ_LINES, "one\n");
            String acls = output(shell, old + "$cli acl list");
            try (KafkaState kafka = new KafkaState(local, port)) {
                kafka.write();
                kafka.writeIntoTheJournal();
                shell.endNodes(local);
                kafka.loseSegmentWrites();

                output(shell, current + "$cli up --with connect,sql");
                kafka.assertWhole();
                kafka.commitOpenTransaction();
                assertEquals(acls, output(shell, current + "$cli acl list"));
                String worker = current + "$cli consume lines --queue q --max-messages 1";
                assertTrue(shell.bash(worker).expect(1).err().contains("queues need feature level 9"));
                output(shell, current + CONTINUE_SERVICES);
                awaitOutput(shell, current + COUNT, "{\"n\":3}\n");
                awaitOutput(shell, old + READ_LINES, "one\ntwo\n");

                output(shell, current + "$cli down\n" + old + "$cli up");
                kafka.assertWhole();

                output(shell, old + "$cli down\n" + current + "$cli up\n$cli feature upgrade");
                kafka.assertWhole();
                assertEquals("one\ntwo\n", output(shell, old + READ_LINES));
            }
        } finally {
            shell.wipe(local);
        }
    }

    @Test
    void schemasALinkAQueueAndATieredTopicSurviveACrashOfTheThirdRelease() throws Exception {
        Shell shell = new Shell(directory);
        int port = FreePorts.base(2);
        String ports = "set -e -o pipefail; port=%d source_port=%d source=127.0.0.1:%2$d\n".formatted(port, port + 10);
        String old = release(shell, 3) + ports;
        String current = "cli=$LOGRAFT\n" + ports;
        Path local = shell.home().resolve(".lograft/local");
        try {
            output(shell, old + WRITE_FEATURES);
            awaitOutput(shell, old + READ_MIRROR, "1,2,3\n");
            // From then on, the first records are only in the object store.
            awaitOutput(shell, "ls ~/.lograft/local/node-1/data/archive-*/ | grep -c '^0*[.]log$' || true", "0\n");
            shell.endNodes(local);

            assertEquals("5\n6\n", output(shell, current + "$cli up >&2\n" + READ_FEATURES));
            output(shell, current + "echo 4 | $cli produce parcels -b $source");
            awaitOutput(shell, current + READ_MIRROR, "1,2,3,4\n");

            assertEquals("7\n8\n", output(shell, current + "$cli down >&2\n" + old + "$cli up >&2\n" + READ_FEATURES));

            String upgrade = old + "$cli down >&2\n" + current + "$cli up >&2\n$cli feature upgrade >&2\n";
            assertEquals("9\n10\n", output(shell, upgrade + READ_FEATURES));
            output(shell, current + "$cli link promote from-source; echo 5 | $cli produce parcels");
            assertEquals("1,2,3,4,5\n", output(shell, old + READ_MIRROR));
        } finally {
            shell.wipe(local);
            shell.wipe(shell.home().resolve("source"));
        }
    }

    /** The start of a script in which {@code $cli} is the launcher of a release, counted from 1 in {@code .ci/releases}. */
    private static String release(Shell shell, int number) throws IOException, InterruptedException {
        assumeTrue(
                System.getenv("LOGRAFT_RELEASES") != null,
                "set LOGRAFT_RELEASES=required to build and test the releases");
        String commit = Files.readAllLines(shell.root().resolve(".ci/releases")).get(number - 1);
        // The release was built with the user's Maven repository, not with this test's empty home.
        String build = "HOME='" + System.getProperty("user.home") + "' torture/release " + commit;
        return "cli='"
                + shell.bash(build, LIMIT.multipliedBy(3)).expect(0).out().strip() + "/bin/lograft'\n";
    }

    private static void awaitOutput(Shell shell, String script, String expected) {
        await().atMost(LIMIT)
                .pollInSameThread()
                .untilAsserted(
                        () -> assertEquals(expected, shell.bash(script, LIMIT).out()));
    }

    private static String output(Shell shell, String script) throws IOException, InterruptedException {
        return shell.bash(script, LIMIT).expect(0).out();
    }
}
