package io.lograft.distribution;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DevIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Pattern REPORT = Pattern.compile(
            "\\{\"address\":\"(127.0.0.1:\\d+)\",\"clientPort\":\\d+,\"nodePort\":\\d+,\"raftPort\":\\d+,\"httpPort\":(\\d+),\"pid\":(\\d+)}\\n");

    @Test
    void twoNodesTakeFreePortsReportThemWhenReadyAndLeaveNoData(@TempDir Path directory) throws Exception {
        Shell shell = new Shell(directory);
        Path temporary = Files.createDirectory(directory.resolve("tmp"));
        String command = "export LOGRAFT_JVM_OPTS=\"$LOGRAFT_JVM_OPTS -Djava.io.tmpdir=" + temporary
                + "\"; exec $LOGRAFT dev --free-ports";
        List<Running> nodes = List.of(shell.startBash(command), shell.startBash(command));
        try {
            for (Running node : nodes) {
                await().atMost(LIMIT).until(() -> node.outSoFar().endsWith("\n"));
                Matcher report = REPORT.matcher(node.outSoFar());
                assertTrue(report.matches(), node.outSoFar());
                assertEquals(node.pid(), Long.parseLong(report.group(3)));
                shell.lograft("topic", "create", "jobs", "-b", report.group(1)).expect(0);
                shell.bash("curl -fs localhost:" + report.group(2)
                                + "/api/v1/QueueService/Pull -H 'Content-Type: application/json'"
                                + " -d '{\"queue\": \"q\", \"topic\": \"jobs\", \"waitMs\": 0}'")
                        .expect(0);
            }
        } finally {
            nodes.forEach(node -> ProcessHandle.of(node.pid()).ifPresent(ProcessHandle::destroy));
        }
        for (Running node : nodes) {
            assertTrue(REPORT.matcher(node.await(LIMIT).expect(143).out()).matches());
        }
        try (Stream<Path> left = Files.list(temporary)) {
            assertEquals(
                    List.of(),
                    left.filter(path -> path.toString().contains("lograft-dev-"))
                            .toList());
        }
    }

    @Test
    void freePortsAreRefusedWithFixedListeners(@TempDir Path directory) throws Exception {
        Result refused = new Shell(directory).bash("LOGRAFT_ADVERTISED_PORT=9092 $LOGRAFT dev --free-ports");
        assertTrue(refused.expect(2).err().contains("LOGRAFT_ADVERTISED_PORT is set"), refused.err());
    }
}
