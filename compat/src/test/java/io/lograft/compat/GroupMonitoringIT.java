package io.lograft.compat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.client.ConsumerConfig;
import io.lograft.junit.LograftCluster;
import io.lograft.junit.LograftTest;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LograftTest(topics = "orders", options = "group.initial.rebalance.delay.ms=0")
class GroupMonitoringIT {
    @Test
    void theCommandLineAndTheMetricsShowKafkaMembersAndTheirLag(LograftCluster cluster, @TempDir Path scratch)
            throws Exception {
        try (WireClient producer = new WireClient(cluster.bootstrapServers())) {
            Requests.awaitPartitions(producer, "orders", 1);
            for (int i = 0; i < 7; i++) {
                producer.call(Requests.produce("orders", Uuid.ZERO_UUID, 0, Requests.record(1)), 12, ApiMessage.class);
            }
        }
        int port = MetricsPage.port(cluster);
        try (var classic = memberAtOffsetTwo(cluster, "classic");
                var modern = memberAtOffsetTwo(cluster, "consumer")) {
            for (var member : List.of(classic, modern)) {
                String group = member.groupMetadata().groupId();
                String output = Programs.run(
                        scratch,
                        "",
                        Programs.java(System.getProperty("java.class.path")),
                        "io.lograft.cli.Lograft",
                        "group",
                        "describe",
                        group,
                        "--bootstrap-server",
                        cluster.bootstrapServers());
                assertTrue(output.contains("billing-" + group), output);
                assertTrue(output.matches("(?s).*orders +0 +2 +7 +5\\b.*"), output);
                await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                    assertEquals(1, MetricsPage.sum(port, "lograft_group_members{group=\"" + group));
                    assertEquals(5, MetricsPage.sum(port, "lograft_group_lag_records{group=\"" + group));
                });
            }
        }
    }

    @Test
    void classicDescribeGroupsShowsGrpcMembers(LograftCluster cluster) throws Exception {
        try (var member = cluster.client().consumer(ConsumerConfig.of(Map.of(ConsumerConfig.GROUP_ID, "grpc")));
                WireClient tool = new WireClient(cluster.bootstrapServers())) {
            member.subscribe(List.of("orders"));
            var describe = new DescribeGroupsRequestData().setGroups(List.of("grpc"));
            var group = await().pollInSameThread()
                    .atMost(Duration.ofMinutes(1))
                    .until(
                            () -> {
                                member.poll(Duration.ofMillis(100));
                                return tool.call(describe, 5, DescribeGroupsResponseData.class)
                                        .groups()
                                        .get(0);
                            },
                            found -> found.groupState().equals("Stable"));

            assertEquals("consumer", group.protocolType());
            var described = group.members().get(0);
            assertEquals(
                    List.of("orders"),
                    ConsumerProtocol.deserializeSubscription(ByteBuffer.wrap(described.memberMetadata()))
                            .topics());
            assertEquals(
                    List.of(new TopicPartition("orders", 0)),
                    ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(described.memberAssignment()))
                            .partitions());
        }
    }

    /** Its group is named after its protocol. */
    private static KafkaConsumer<String, String> memberAtOffsetTwo(LograftCluster cluster, String protocol) {
        var consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "group.id",
                        protocol,
                        "group.protocol",
                        protocol,
                        "client.id",
                        "billing-" + protocol,
                        "auto.offset.reset",
                        "earliest",
                        "enable.auto.commit",
                        false),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of("orders"));
        assertTrue(consumer.poll(Duration.ofMinutes(1)).count() > 0);
        consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(2)));
        return consumer;
    }
}
