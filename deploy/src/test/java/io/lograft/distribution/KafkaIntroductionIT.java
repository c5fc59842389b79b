package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The introduction of {@code docs/coming-from-kafka.md}, which every beginner with Kafka follows, with the scripts of familiar
 * names only: its own commands, on free ports.
 */
final class KafkaIntroductionIT {
    @TempDir
    private Path directory;

    private Shell shell;
    private int port;

    @BeforeEach
    void prepare() throws IOException {
        shell = new Shell(directory);
        port = FreePorts.base(2);
    }

    @AfterEach
    void stopWhatRuns() throws IOException, InterruptedException {
        run("bin/lograft-server-stop.sh || true");
    }

    @Test
    void aBeginnersStepsWorkAndPrintWhatKafkaPrints() throws IOException, InterruptedException {
        List<String> blocks = MarkdownPage.read(shell.root().resolve("docs/coming-from-kafka.md"))
                .blocks("sh introduction");
        Result result = run(onFreePorts(blocks.get(0))).expect(0);
        String said = result.out();
        List<String> lines = said.lines().toList();
        assertTrue(lines.indexOf("0") < lines.indexOf("Created topic demo1."), result::toString);
        assertTrue(lines.contains("0"), () -> "the first broker's entry: " + result);
        assertTrue(said.contains("\n\tTopic: demo1\tPartition: 0\tLeader: 0\tReplicas: 0\tIsr: 0\t"), result::toString);
        int first = lines.indexOf("id,city");
        assertEquals(List.of("id,city", "1,Oslo", "2,Lima", "tourists"), lines.subList(first, first + 4));
        assertTrue(said.matches("(?s).*\ntourists +demo1 +0 +3 +3 +0 +- +- +-\n.*"), result::toString);
        assertTrue(result.err().contains("Processed a total of 3 messages"), result::toString);

        Result killed = run(onFreePorts(blocks.get(1))).expect(0);
        List<String> brokers = killed.out().lines().toList();
        assertTrue(brokers.contains("1"), () -> "the second broker was there: " + killed);
        assertTrue(brokers.lastIndexOf("0") > brokers.lastIndexOf("1"), () -> "and only the first is left: " + killed);
    }

    private String onFreePorts(String block) {
        return block.replace("localhost:9092", "localhost:" + port)
                .replace("server-0.properties", "server-0.properties" + ports(port))
                .replace(
                        "server-1.properties",
                        "server-1.properties" + ports(port + 10) + " --override quorum.voters=0@127.0.0.1:"
                                + (port + 2))
                .replace("server-1.log", directory.resolve("server-1.log").toString())
                .replace("cities.csv", directory.resolve("cities.csv").toString());
    }

    private static String ports(int first) {
        return " --override client.port=%d --override node.port=%d --override raft.port=%d --override http.port=%d"
                .formatted(first, first + 1, first + 2, first + 3);
    }

    private Result run(String script) throws IOException, InterruptedException {
        return shell.bash("cd \"$(dirname \"$LOGRAFT\")/..\"\nexport LOG_DIR=" + directory
                + " LOGRAFT_BOOTSTRAP_SERVER=localhost:" + port + "\n" + script);
    }
}
