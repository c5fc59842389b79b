package io.lograft.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "its launcher is a shell script")
final class NodeProcessTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir
    private Path directory;

    @Test
    void aNodeIsFoundUntilItEndsAndNoOtherProcessIsTakenForIt() throws IOException {
        LocalNode node = LocalNode.of(directory, 1, 23_000);
        NodeProcess process = NodeProcess.start(launcher(), node, false);
        try {
            assertEquals(Optional.of(process.pid()), NodeProcess.of(node).map(NodeProcess::pid));
            List<String> recorded = Files.readAllLines(node.processFile());
            Files.writeString(node.processFile(), recorded.get(0) + "\n" + recorded.get(1) + "0\n");
            assertTrue(NodeProcess.of(node).isEmpty(), "a process that began at another time");
            Files.write(node.processFile(), recorded);
        } finally {
            process.kill();
        }
        assertTrue(process.awaitEnd(LIMIT));
        assertFalse(process.isAlive());
        assertTrue(NodeProcess.of(node).isEmpty(), "an ended process");
    }

    @Test
    @DisabledOnOs(value = OS.MAC, disabledReason = "it tells only the time of day")
    void whatIsRecordedOfTheStartDoesNotMoveWithTheClock() throws IOException {
        LocalNode node = LocalNode.of(directory, 1, 23_000);
        NodeProcess process = NodeProcess.start(launcher(), node, false);
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            assertEquals(
                    stat.split(" ")[21], Files.readAllLines(node.processFile()).get(1), stat);
        } finally {
            process.kill();
        }
    }

    private Path launcher() throws IOException {
        Path script = Files.writeString(directory.resolve("launcher"), "#!/bin/sh\nexec sleep 60\n");
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }
}
