package io.lograft.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.server.EmbeddedNode;
import io.lograft.server.NodeFailure;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FreePortsTest {
    @Test
    void portsAreDistinctAndBelowTheEphemeralRange() throws Exception {
        List<Integer> ports = FreePorts.find(36);

        assertEquals(36, Set.copyOf(ports).size());
        assertTrue(ports.stream().allMatch(port -> port < 32_768), ports::toString);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void everyPortThatIsInUseIsAReasonToRetry(int taken, @TempDir Path directory) throws Exception {
        List<Integer> ports = FreePorts.find(4);
        Map<String, String> options = Map.of(
                "node.id", "1",
                "quorum.voters", "1@127.0.0.1:" + ports.get(0) + "/" + ports.get(1),
                "data.dir", directory.toString(),
                "disk.reserve.bytes", "0",
                "raft.port", ports.get(0).toString(),
                "node.port", ports.get(1).toString(),
                "client.port", ports.get(2).toString(),
                "http.port", ports.get(3).toString());

        try (ServerSocket other = new ServerSocket(ports.get(taken), 1, InetAddress.getLoopbackAddress());
                EmbeddedNode node = EmbeddedNode.of(options)) {
            NodeFailure failure = assertThrows(NodeFailure.class, node::start);

            assertTrue(FreePorts.wasTaken(failure), () -> other + ": " + failure);
        }
    }

    @Test
    void otherFailuresAreNotRetried() {
        assertFalse(FreePorts.wasTaken(new NodeFailure("disk", new IllegalStateException("full"))));
    }
}
