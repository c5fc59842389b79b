package io.lograft.server.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class FileHandlesTest {
    @Test
    void connectionsLeaveDescriptorsForTheLogs() {
        assertEquals(87_500, FileHandles.forClients(100_000, 100));
        assertEquals(100_000 - 1_024 - 40_000, FileHandles.forClients(100_000, 20_000));
        assertEquals(256, FileHandles.forClients(1_024, 0));
        assertEquals(Integer.MAX_VALUE, FileHandles.forClients(Long.MAX_VALUE, 0));
    }
}
