package io.lograft.compat.security;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.compat.Requests;
import io.lograft.compat.WireClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InternalTopicAccessIT {
    @Test
    void readingTheOffsetsTopicNeedsReadOnIt(@TempDir Path directory) throws Exception {
        try (SecureCluster cluster = new SecureCluster(1, directory);
                WireClient admin = new WireClient(cluster.nodes.bootstrapServers(), cluster.withCertificate("admin"));
                WireClient monitor =
                        new WireClient(cluster.nodes.bootstrapServers(), cluster.withCertificate("monitor"))) {
            admin.call(new FindCoordinatorRequestData().setKey("billing"), 3, ApiMessage.class);
            await().atMost(Duration.ofMinutes(1)).until(() -> fetch(admin) == Errors.NONE);

            cluster.grant("monitor", "Describe topic __consumer_offsets", "Read group billing");
            assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED, fetch(monitor));

            cluster.grant("monitor", "Read topic __consumer_offsets");
            await().atMost(Duration.ofMinutes(1)).until(() -> fetch(monitor) == Errors.NONE);
        }
    }

    @Test
    void reservingAProducersStateNeedsWriteOnItsTopicAndNothingElse(@TempDir Path directory) throws Exception {
        try (SecureCluster cluster = new SecureCluster(1, directory);
                GrpcProbe writer = new GrpcProbe(cluster.nodes.bootstrapServers(), cluster.withCertificate("writer"));
                GrpcProbe reader = new GrpcProbe(cluster.nodes.bootstrapServers(), cluster.withCertificate("reader"))) {
            cluster.nodes.createTopic("orders", 2);
            cluster.grant("writer", "Write topic orders");
            cluster.grant("reader", "Read topic orders");
            String request = call(writer, "OpenProducer", "topic: 'orders'") + " topic: 'orders' records ";

            String denied = call(reader, "Publish", request + "{ value: 'of the reader' }");
            assertTrue(GrpcProbe.isDenial(denied), denied);
            String written = call(writer, "Publish", request + "{ value: 'of the writer' }");
            assertTrue(written.contains("sequence: 1"), written);
        }
    }

    private static String call(GrpcProbe caller, String method, String request) throws Exception {
        try (var call = caller.start("MessagingService/" + method, request)) {
            return call.next(answer -> true);
        }
    }

    private static Errors fetch(WireClient client) throws IOException {
        var response = client.call(
                Requests.fetch("__consumer_offsets", Uuid.ZERO_UUID, Requests.at(0, 0)), 12, FetchResponseData.class);
        return Errors.forCode(response.responses().get(0).partitions().get(0).errorCode());
    }
}
