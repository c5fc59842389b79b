package io.lograft.distribution;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Host names and paths that the options accept work for Raft, replication and clients, also after a restart. */
@Tag("long")
final class HostNamesIT {
    private static final long SEED = 23;
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    @Test
    void aClusterWithGeneratedNamesSurvivesARestart() throws IOException, InterruptedException {
        Random random = new Random(SEED);
        List<String> hosts = List.of(
                "stack_" + word(random, "aZ09-_"),
                "_" + word(random, "aZ09_") + ".tasks",
                "n.7" + word(random, "aZ09-") + "x");
        int base = FreePorts.base(3);
        String voters = IntStream.range(0, 3)
                .mapToObj(i -> i + "@" + hosts.get(i) + ":" + (base + 10 * i + 2))
                .collect(Collectors.joining(","));
        Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost " + String.join(" ", hosts) + "\n");
        for (int i = 0; i < 3; i++) {
            int port = base + 10 * i;
            Files.write(
                    directory.resolve(i + ".properties"),
                    List.of(
                            "node.id=" + i,
                            "advertised.host=" + hosts.get(i),
                            "quorum.voters=" + voters,
                            "data.dir=" + directory + "/a b,c:%20[" + word(random, "a?*&;+=()$'") + "]" + i,
                            "client.port=" + port,
                            "node.port=" + (port + 1),
                            "raft.port=" + (port + 2),
                            "http.port=" + (port + 3)));
        }

        String bootstrap = "export LOGRAFT_BOOTSTRAP_SERVER=" + hosts.get(0) + ":" + base + "\n";

        whileRunning(
                bootstrap + "\"$LOGRAFT\" topic create t --replication-factor 3; echo record | \"$LOGRAFT\" produce t");

        assertEquals(
                "record\n",
                whileRunning(bootstrap + "\"$LOGRAFT\" consume t --from-beginning --exit-at-end"),
                hosts::toString);
    }

    /** Starts the nodes, runs the script, stops the nodes, and returns the script's output. */
    private String whileRunning(String script) throws IOException, InterruptedException {
        Shell shell = new Shell(directory);
        String environment =
                "cd " + directory + "; export lograft_size=small LOGRAFT_JVM_OPTS+=' -Djdk.net.hosts.file=hosts'\n";
        List<Running> nodes = new ArrayList<>();
        try {
            for (int i = 0; i < 3; i++) {
                nodes.add(shell.startBash(environment + "exec \"$LOGRAFT\" server " + i + ".properties 2>&1"));
            }
            for (Running node : nodes) {
                await().atMost(LIMIT)
                        .until(() -> node.outSoFar().contains(" is ready")
                                || ProcessHandle.of(node.pid()).isEmpty());
                assertTrue(node.outSoFar().contains(" is ready"), node::outSoFar);
            }
            return shell.bash(environment + script).expect(0).out();
        } finally {
            nodes.forEach(node -> ProcessHandle.of(node.pid()).ifPresent(ProcessHandle::destroy));
            for (Running node : nodes) {
                node.await(LIMIT);
            }
        }
    }

    private static String word(Random random, String alphabet) {
        return random.ints(8, 0, alphabet.length())
                .mapToObj(i -> alphabet.substring(i, i + 1))
                .collect(Collectors.joining());
    }
}
