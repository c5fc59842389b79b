package io.lograft.compat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.junit.LograftCluster;
import io.lograft.junit.LograftTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Three brokers whose disks have been below the reserve from the start, so no internal topic exists yet. */
@LograftTest(
        brokers = 3,
        topics = "orders",
        options = {"disk.reserve.bytes=1024GiB", "group.initial.rebalance.delay.ms=0"})
class FullDiskIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @Test
    void groupsAndTransactionsWorkAndCanBeDeleted(LograftCluster cluster) throws Exception {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> cluster.admin()
                        .describeStorage(1)
                        .join()
                        .directories()
                        .get(0)
                        .full());
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", cluster.bootstrapServers(), "group.id", "billing", "enable.auto.commit", false);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
                var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", cluster.bootstrapServers(), "transactional.id", "copy"),
                        new StringSerializer(),
                        new StringSerializer())) {
            consumer.subscribe(List.of("orders"));
            await().pollInSameThread()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> consumer.poll(Duration.ofMillis(100)).isEmpty()
                            && !consumer.assignment().isEmpty());
            // Completes the poll's offset fetch, whose outdated result committed() would reuse.
            consumer.position(ORDERS);
            consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(0, "plain")));
            assertEquals("plain", consumer.committed(Set.of(ORDERS)).get(ORDERS).metadata());

            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(
                    Map.of(ORDERS, new OffsetAndMetadata(0, "transactional")), consumer.groupMetadata());
            producer.commitTransaction();
            assertEquals(
                    "transactional",
                    consumer.committed(Set.of(ORDERS)).get(ORDERS).metadata());
        }

        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.deleteConsumerGroups(List.of("billing")).all().get();
            admin.deleteTopics(List.of("orders")).all().get();
            assertTrue(admin.listGroups().all().get().isEmpty());
        }
    }
}
