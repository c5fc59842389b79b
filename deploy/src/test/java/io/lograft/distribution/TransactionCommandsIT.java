package io.lograft.distribution;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.ProducerConfig;
import io.lograft.client.Serdes;
import io.lograft.client.TypedProducer;
import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator finds and aborts a transaction that holds consumers back. */
final class TransactionCommandsIT {
    private static final String CONSUME = "consume orders --from-beginning --exit-at-end";
    private static final String READ_COMMITTED = CONSUME + " --isolation-level read_committed";

    @TempDir
    private Path directory;

    private Shell shell;
    private Path cluster;
    private int port;

    @BeforeEach
    void up() throws IOException, InterruptedException {
        shell = new Shell(directory);
        cluster = directory.resolve("cluster");
        port = FreePorts.base(1);
        shell.lograft("up", "--nodes", "1", "--data", cluster.toString(), "--base-port", Integer.toString(port))
                .expect(0);
    }

    @AfterEach
    void down() throws IOException, InterruptedException {
        shell.endNodes(cluster);
    }

    @Test
    void anOpenTransactionIsReportedAndAborted() throws IOException, InterruptedException {
        long producerId = commitOneAndLeaveOneOpen();
        assertEquals(
                "committed\nopen\n",
                run(CONSUME + " --isolation-level read_uncommitted", 0).out());
        assertEquals("committed\n", run(CONSUME, 0).out());
        assertContains(
                "an open transaction holds them back: 1", run(READ_COMMITTED, 0).err());
        assertEquals("committed\n", run(READ_COMMITTED + " --group readers", 0).out());
        assertContains("billing", run("transaction list --open", 0).out());
        assertContains(
                "open at the coordinator of 'billing'",
                run("transaction abort --topic orders --partition 0 --producer-id " + producerId, 1)
                        .err());
        run("transaction abort billing --topic orders", 2);
        run("transaction describe nobody", 5);
        run("transaction abort billing --dry-run", 0);
        Map<String, Object> described = JsonDocument.object(
                run("transaction describe billing --output json", 0).out());
        assertEquals("ongoing", described.get("state"));
        assertEquals(List.of(Map.of("topic", "orders", "partition", 0L)), described.get("partitions"));
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertContains(
                        "transaction 'billing' has held back",
                        shell.lograft("cluster", "health").out()));

        assertEquals(
                true,
                JsonDocument.object(run("transaction abort billing --output json", 0)
                                .out())
                        .get("aborted"));
        run("transaction abort billing", 1);
        assertEquals("", run(READ_COMMITTED + " --group readers", 0).out());
        String dump = shell.bash("\"$LOGRAFT\" log dump $(find '" + cluster + "' -type d -name 'orders*')")
                .out();
        assertContains("marker commit", dump);
        assertContains("marker abort", dump);
    }

    private long commitOneAndLeaveOneOpen() {
        try (LograftClient client = LograftClient.connect("localhost:" + port);
                TypedProducer<String, String> producer = client.producer(
                        ProducerConfig.of(Map.of("transactional.id", "billing", "transaction.timeout.ms", "600000")),
                        Serdes.string(),
                        Serdes.string())) {
            client.admin().createTopic(new NewTopic("orders", 1, 1)).join();
            producer.initTransactions();
            producer.beginTransaction();
            producer.send("orders", null, "committed").join();
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send("orders", null, "open").join();
            return producer.prepareTransaction().producerId();
        }
    }

    private Result run(String command, int exitCode) throws IOException, InterruptedException {
        return shell.lograft(command.split(" ")).expect(exitCode);
    }

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), text);
    }
}
