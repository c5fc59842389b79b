package io.lograft.sql.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CheckpointsTest {
    private static final String RECOVERY_PATH = "execution.state-recovery.path";

    @TempDir
    Path root;

    @Test
    void aJobResumesFromTheHighestCompleteCheckpointOfAnyJob() throws IOException {
        complete("old/chk-9");
        complete("new/chk-10");
        Files.createDirectories(root.resolve("q/new/chk-11"));
        Files.createDirectories(root.resolve("q/failed/chk-12"));

        assertEquals(
                "file:" + root.resolve("q/new/chk-10"), checkpoints().resume().get(RECOVERY_PATH));
        assertTrue(Files.exists(root.resolve("q/new/chk-10/_metadata")));
        assertFalse(Files.exists(root.resolve("q/old")));
    }

    @Test
    void onlyANewQueryStartsWithoutOne() throws IOException {
        assertThrows(IOException.class, checkpoints()::resume);
        complete("of-a-wiped-cluster/chk-1");
        checkpoints().create();
        assertNull(checkpoints().resume().get(RECOVERY_PATH));
    }

    @Test
    void checkpointsBelongToTheFirstClusterUntilItsMarkerIsDeleted() throws IOException {
        complete("of-a-release/chk-1");
        assertTrue(checkpoints().claim("east").isEmpty());
        assertEquals(
                "file:" + root.resolve("q/of-a-release/chk-1"),
                checkpoints().resume().get(RECOVERY_PATH));

        Path marker = root.resolve("q/cluster-east");
        assertTrue(checkpoints().claim("west").orElseThrow().contains("delete file:" + marker));
        assertTrue(checkpoints().claim("east").isEmpty());

        Files.delete(marker);
        assertTrue(checkpoints().claim("west").isEmpty());
    }

    private Checkpoints checkpoints() {
        return new Checkpoints("file:" + root, "q");
    }

    private void complete(String checkpoint) throws IOException {
        Files.createFile(
                Files.createDirectories(root.resolve("q").resolve(checkpoint)).resolve("_metadata"));
    }
}
