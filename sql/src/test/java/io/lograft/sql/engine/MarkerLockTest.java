package io.lograft.sql.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MarkerLockTest {
    @TempDir
    Path directory;

    @Test
    void anotherServerWaitsUntilTheFirstHasExited() throws IOException {
        ServiceLock first = lock("first");
        ServiceLock second = lock("second");
        assertEquals(Optional.empty(), first.tryAcquire());
        assertTrue(second.tryAcquire().orElseThrow().contains("delete that file"));
        first.close();
        assertEquals(Optional.empty(), second.tryAcquire());
    }

    @Test
    void aKilledServerGetsItsLockBackAlthoughAnotherWaits() throws IOException {
        assertEquals(Optional.empty(), lock("first").tryAcquire());
        assertTrue(lock("second").tryAcquire().isPresent());
        assertEquals(Optional.empty(), lock("first").tryAcquire());
    }

    private ServiceLock lock(String server) throws IOException {
        return new MarkerLock(
                new org.apache.flink.core.fs.Path(directory.resolve("lock").toUri()),
                Files.createDirectories(directory.resolve(server)));
    }
}
