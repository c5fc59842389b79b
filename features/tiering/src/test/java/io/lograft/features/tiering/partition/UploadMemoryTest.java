package io.lograft.features.tiering.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class UploadMemoryTest {
    private final UploadMemory memory = new UploadMemory(100);

    @Test
    void aSmallUploadDoesNotOvertakeAndAnOversizedOneRunsAlone() {
        assertTrue(memory.acquire(60).isDone());
        CompletableFuture<Void> oversized = memory.acquire(500);
        CompletableFuture<Void> small = memory.acquire(1);
        assertFalse(oversized.isDone() || small.isDone());
        memory.release(60);
        assertTrue(oversized.isDone() && !small.isDone());
        memory.release(500);
        assertTrue(memory.acquire(99).isDone());
        assertEquals(100, memory.usedBytes());
    }
}
