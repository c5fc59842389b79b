package io.lograft.server.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.client.Admin;
import io.lograft.client.BalancePlan;
import io.lograft.client.BrokerDescription;
import io.lograft.client.BrokerStorage;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes: a second broker comes whose disk has no room, gets nothing, and is forgotten. */
@Tag("integration")
class FullBrokerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final TopicPartition MOVED = new TopicPartition("t", 0);
    private static final long RESERVE_BYTES = 1L << 40;

    @TempDir
    private Path temp;

    @Test
    void aBrokerWithoutRoomGetsNothingAndCanBeForgotten() {
        try (NodeProcess first = new NodeProcess(1, temp.resolve("first"));
                NodeProcess full = new NodeProcess(2, temp.resolve("full"))) {
            start(first, "");
            try (LograftClient client = LograftClient.connect(first.clientAddress())) {
                Admin admin = client.admin();
                admin.createTopic(new NewTopic("t", 2, 1)).join();
                send(client);
                start(full, first.voter(), "roles=broker", "disk.reserve.bytes=" + RESERVE_BYTES);

                BrokerStorage stored = admin.describeStorage(1).join();
                assertEquals(2, stored.replicas().size());
                assertTrue(stored.replicas().get(0).bytes() > 0, stored::toString);
                assertTrue(stored.directories().get(0).totalBytes() > 0, stored::toString);
                BalancePlan plan = admin.planBalance(List.of()).join();
                assertEquals(List.of(), plan.partitions());
                assertTrue(
                        plan.blocked().get(0).startsWith("broker 2 has too little free space for t-"), plan::toString);
                assertEquals(0, plan.brokers().get(1).roomBytes().orElseThrow());
                refused(ErrorCode.INVALID_REPLICA_ASSIGNMENT, admin.planReassignment(List.of("t"), List.of(2)));

                admin.alterPartitionReassignments(Map.of(MOVED, Optional.of(List.of(2))))
                        .join();
                await().atMost(PATIENCE)
                        .until(() -> admin.describeStorage(2)
                                .join()
                                .directories()
                                .get(0)
                                .full());
                assertEquals(1, admin.listPartitionReassignments().join().size());
                refused(ErrorCode.NOT_ALLOWED, admin.unregisterBroker(2));
                admin.alterPartitionReassignments(Map.of(MOVED, Optional.empty()))
                        .join();
                full.stop();
                await().atMost(PATIENCE)
                        .until(() -> admin.describeCluster().join().brokers().stream()
                                .anyMatch(BrokerDescription::fenced));
                refused(ErrorCode.UNKNOWN_BROKER, admin.describeStorage(2));
                admin.unregisterBroker(2).join();
                assertEquals(1, admin.describeCluster().join().brokers().size());
            }
        }
    }

    private static void refused(ErrorCode code, CompletableFuture<?> call) {
        CompletionException failed = assertThrows(CompletionException.class, call::join);
        assertEquals(code, ((LograftException) failed.getCause()).code(), failed::toString);
    }

    private static void start(NodeProcess node, String voters, String... options) {
        node.start(voters, options);
        await().atMost(PATIENCE).until(() -> node.ready() || !node.running());
        assertTrue(node.running(), node.log());
    }

    private static void send(LograftClient client) {
        try (Producer producer = client.producer()) {
            for (int partition = 0; partition < 2; partition++) {
                producer.send(new ProducerRecord("t", "value".getBytes(UTF_8)).withPartition(partition))
                        .join();
            }
        }
    }
}
