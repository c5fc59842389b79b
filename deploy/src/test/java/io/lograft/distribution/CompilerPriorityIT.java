package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The nice values of a node's compiler threads, of which a large machine has several. */
@EnabledOnOs(OS.LINUX)
final class CompilerPriorityIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"'', 0, 10", "-XX:CompilerThreadPriority=5 -XX:-UseDynamicNumberOfCompilerThreads, 5, 5"})
    void onlyC2IsLoweredUnlessTheUserDecides(String options, int c1, int c2) throws IOException, InterruptedException {
        Shell shell = new Shell(directory);
        int port = FreePorts.base(1);
        Running node = shell.startBash("""
                export LOGRAFT_CLIENT_PORT=%d LOGRAFT_NODE_PORT=%d LOGRAFT_RAFT_PORT=%d LOGRAFT_HTTP_PORT=%d
                LOGRAFT_JVM_OPTS='-XX:CICompilerCount=3 %s' exec "$LOGRAFT" server
                """.formatted(port, port + 1, port + 2, port + 3, options));
        try {
            Awaitility.await().atMost(LIMIT).until(() -> (node.outSoFar() + node.errSoFar()).contains("is ready"));
            Awaitility.await()
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertEquals(expected(shell, c1, c2), compilers(shell, node)));
        } finally {
            ProcessHandle.of(node.pid()).ifPresent(ProcessHandle::destroyForcibly);
            node.await(LIMIT);
        }
    }

    /** A test that itself runs at a low priority may not be allowed a higher one. */
    private static List<String> expected(Shell shell, int c1, int c2) throws IOException, InterruptedException {
        int lowest =
                Integer.parseInt(shell.bash("nice -n -40 nice").expect(0).out().strip());
        return List.of("C1 " + Math.max(c1, lowest), "C2 " + Math.max(c2, lowest), "C2 " + Math.max(c2, lowest));
    }

    private static List<String> compilers(Shell shell, Running node) throws IOException, InterruptedException {
        // Another thread may exit while the files are read.
        return shell.bash("(cat /proc/" + node.pid()
                        + "/task/*/stat || true) | awk '$3 ~ /^Compiler/ {print substr($2, 2), $20}' | sort")
                .expect(0)
                .out()
                .lines()
                .toList();
    }
}
