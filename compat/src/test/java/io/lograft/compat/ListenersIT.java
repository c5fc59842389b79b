package io.lograft.compat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.client.LograftClient;
import io.lograft.server.EmbeddedNode;
import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with a second listener. */
class ListenersIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    void eachListenerAdvertisesItsOwnAddressToBothProtocols(@TempDir Path directory) throws Exception {
        List<String> ports = FreePorts.of(5).stream().map(String::valueOf).toList();
        String inside = "127.0.0.1:" + ports.get(0);
        String outside = "127.0.0.1:" + ports.get(1);
        String advertised = "localhost:" + ports.get(1);
        try (EmbeddedNode node = EmbeddedNode.of(Map.of(
                "data.dir",
                directory.toString(),
                "listeners",
                "IN://" + inside + ",OUT://" + outside,
                "advertised.listeners",
                "OUT://" + advertised,
                "node.port",
                ports.get(2),
                "raft.port",
                ports.get(3),
                "http.port",
                ports.get(4)))) {
            node.start();
            node.awaitService(LIMIT);

            await().atMost(LIMIT).until(() -> reportedToKafkaClients(outside).equals(advertised));
            assertEquals(advertised, reportedToGrpcClients(outside));
            assertEquals(inside, reportedToKafkaClients(inside));
            assertEquals(inside, reportedToGrpcClients(inside));
        }
    }

    private static String reportedToKafkaClients(String server) throws IOException {
        try (WireClient client = new WireClient(server)) {
            var broker = client.call(new MetadataRequestData(), 13, MetadataResponseData.class)
                    .brokers()
                    .find(1);
            return broker == null ? "" : broker.host() + ":" + broker.port();
        }
    }

    private static String reportedToGrpcClients(String server) {
        try (LograftClient client =
                LograftClient.builder().bootstrapServers(server).connect(LIMIT)) {
            return client.admin()
                    .describeCluster()
                    .join()
                    .brokers()
                    .get(0)
                    .address()
                    .toString();
        }
    }
}
