package io.lograft.metadata.ratis;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LeaderWarmUpTest {
    @TempDir
    Path directory;

    @Test
    void commitsItsEntriesAndLeavesNoFiles() {
        assertTrue(LeaderWarmUp.begin(directory).join());
        assertArrayEquals(new String[0], directory.toFile().list());
    }

    @Test
    void onlyReportsAnUnusableDirectory() {
        assertFalse(LeaderWarmUp.begin(directory.resolve("absent")).join());
    }
}
