package io.lograft.compat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.junit.LograftCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

/** Kafka's admin client creates topics while one of three nodes is down. */
class CreationDuringOutageIT {
    @Test
    void aTopicGetsItsFullFactorAndWaitsForTheBrokersThatItNeeds() throws Exception {
        try (LograftCluster cluster = LograftCluster.start(3, Map.of());
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            cluster.stopBroker(3);
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> admin.describeCluster().nodes().get().size() == 2);
            assertEquals(
                    3,
                    admin.createTopics(List.of(topic("orders")))
                            .replicationFactor("orders")
                            .get());

            List<NewTopic> strict = List.of(topic("ledger").configs(Map.of("min.insync.replicas", "3")));
            CreateTopicsResult impatient = admin.createTopics(strict, new CreateTopicsOptions().timeoutMs(8_000));
            CreateTopicsResult patient =
                    admin.createTopics(List.of(topic("audit").configs(Map.of("min.insync.replicas", "3"))));
            Throwable refusal =
                    assertThrows(ExecutionException.class, impatient.all()::get).getCause();
            assertInstanceOf(TimeoutException.class, refusal);
            assertTrue(refusal.getMessage().contains("brokers [3] are not; start them"), refusal::getMessage);

            cluster.startBroker(3);
            assertEquals(3, patient.replicationFactor("audit").get());
        }
    }

    private static NewTopic topic(String name) {
        return new NewTopic(name, Optional.of(1), Optional.empty());
    }
}
