package io.lograft.server.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterOptionsTest {
    @TempDir
    private Path home;

    @Test
    void aValueBeyondTheHeapStopsANodeWithOrWithoutData() throws Exception {
        String refusal = assertThrows(OptionsException.class, this::read).getMessage();
        assertTrue(
                refusal.contains("message.max.bytes=33554432 is more than") && refusal.contains("-Xmx513m"), refusal);

        Files.writeString(
                Files.createDirectories(home.resolve(".lograft/server/data")).resolve("store.state"), "");
        assertEquals(refusal, assertThrows(OptionsException.class, this::read).getMessage());
    }

    private NodeOptions read() throws OptionsException {
        Machine small = new Machine(256 << 20, 256 << 20, 256 << 20, 2);
        return NodeOptions.read(null, Map.of(), List.of("message.max.bytes=32MiB", "log.retention.ms=1d"), home, small);
    }
}
