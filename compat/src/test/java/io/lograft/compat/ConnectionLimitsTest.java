package io.lograft.compat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.StatusRuntimeException;
import io.lograft.client.ConfigTarget;
import io.lograft.client.LograftClient;
import io.lograft.diagnostics.health.BrokerCheck;
import io.lograft.diagnostics.health.Finding;
import io.lograft.junit.LograftCluster;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.PublishRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node at a connection limit keeps serving its clients, says so, and can still be administered. */
@Tag("integration")
class ConnectionLimitsTest {
    private final List<WireClient> served = new ArrayList<>();

    @AfterEach
    void closeClients() throws IOException {
        for (WireClient client : served) {
            client.close();
        }
    }

    @Test
    void oneAddressHasNoLimitByDefault() throws IOException {
        try (LograftCluster cluster = LograftCluster.start()) {
            assertEquals(1_000, connect(cluster, 1_000));
            assertEquals(List.of(), findings(cluster));
        }
    }

    @ParameterizedTest
    @CsvSource({"connections.max, 20", "connections.per.ip.max, 20", "connection.state.bytes.max, 1048576"})
    void aLimitRefusesOnlyNewClientsAndIsReported(String limit, String value) throws Exception {
        try (LograftCluster cluster = LograftCluster.start(1, Map.of(limit, value))) {
            assertTrue(connect(cluster, 200) < 200);

            // This request is larger than what its connection has paid for.
            MetadataRequestData large = new MetadataRequestData().setAllowAutoTopicCreation(false);
            for (int i = 0; i < 1_000; i++) {
                large.topics().add(new MetadataRequestData.MetadataRequestTopic().setName("absent-" + i));
            }
            assertEquals(
                    1_000,
                    served.get(0)
                            .call(large, 9, MetadataResponseData.class)
                            .topics()
                            .size());
            assertEquals(List.of("broker 1 refuses new connections at " + limit + "=" + value), findings(cluster));
            assertEquals(
                    1,
                    MetricsPage.sum(
                            Integer.parseInt(cluster.httpAddress(1).replaceAll(".*:", "")),
                            "lograft_limit_reached{limit=\"" + limit + "\"}"));
        }
    }

    @Test
    void thePartitionLimitIsReportedOnceItRefusesATopic() {
        try (LograftCluster cluster = LograftCluster.start()) {
            cluster.admin()
                    .alterConfig(ConfigTarget.cluster(), Map.of("partitions.per.broker.max", "3"), List.of())
                    .join();
            cluster.createTopic("three", 3);
            assertEquals(List.of(), findings(cluster));

            assertThrows(CompletionException.class, () -> cluster.createTopic("one", 1));

            assertEquals(List.of("broker 1 refuses new partitions at partitions.per.broker.max=3"), findings(cluster));
        }
    }

    @Test
    void anAddressCanHaveItsOwnLimit() throws IOException {
        Map<String, String> options =
                Map.of("max.connections.per.ip", "20", "max.connections.per.ip.overrides", "::1:5, 127.0.0.1:60");
        try (LograftCluster cluster = LograftCluster.start(1, options)) {
            int connected = connect(cluster, 100);
            assertTrue(connected > 50 && connected <= 60, connected + " connections");
        }
    }

    @Test
    void anOperatorCanRaiseTheLimitOfAFullNodeButNotProduceToIt() throws IOException {
        try (LograftCluster cluster = LograftCluster.start(1, Map.of("connections.max", "20"))) {
            cluster.createTopic("orders", 1);
            assertTrue(connect(cluster, 30) < 30);
            try (LograftClient operator = LograftClient.connect(cluster.bootstrapServers())) {
                ManagedChannel channel = ManagedChannelBuilder.forTarget(cluster.bootstrapServers())
                        .usePlaintext()
                        .build();
                StatusRuntimeException refused = assertThrows(
                        StatusRuntimeException.class,
                        () -> MessagingServiceGrpc.newBlockingStub(channel)
                                .publish(PublishRequest.newBuilder()
                                        .setTopic("orders")
                                        .build()));
                channel.shutdownNow();
                assertTrue(refused.getMessage().contains("connections.max=20"), refused::getMessage);

                operator.admin()
                        .alterConfig(ConfigTarget.cluster(), Map.of("connections.max", "100"), List.of())
                        .join();
            }
            await().until(() -> connect(cluster, 10) == 10);
        }
    }

    /** Returns how many connections were served before the first refusal. */
    private int connect(LograftCluster cluster, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            WireClient client = new WireClient(cluster.bootstrapServers());
            try {
                client.call(new ApiVersionsRequestData(), 0, ApiVersionsResponseData.class);
            } catch (IOException refused) {
                client.close();
                return i;
            }
            served.add(client);
        }
        return count;
    }

    private static List<String> findings(LograftCluster cluster) {
        try (LograftClient operator = LograftClient.connect(cluster.bootstrapServers())) {
            return BrokerCheck.run(
                            operator.admin(), operator.admin().describeCluster().join(), Duration.ofSeconds(30))
                    .join()
                    .stream()
                    .filter(finding -> finding.kind().equals("limit-reached"))
                    .map(Finding::what)
                    .toList();
        }
    }
}
