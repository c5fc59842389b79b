package io.lograft.compat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.lograft.base.Address;
import io.lograft.base.TopicPartition;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.PartitionDescription;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.junit.LograftCluster;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.Position;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeStart;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes in three racks. Each test's consumer is in rack2, and so should read from broker 2 alone. */
class FollowerFetchIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int PARTITIONS = 6;
    private static final int ROUND_RECORDS = 600;
    private static final String RACK = "rack2";
    private static final String PADDING = " ".repeat(1_000);

    private static LograftCluster cluster;

    private final List<String> sent = new ArrayList<>();
    private final List<String> received = new ArrayList<>();
    private String topic;
    private double[] before;

    @BeforeAll
    static void start() {
        cluster = LograftCluster.start(List.of(Map.of("rack", "rack1"), Map.of("rack", RACK), Map.of("rack", "rack3")));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void createTopic(TestInfo test) throws IOException {
        topic = test.getTestMethod().orElseThrow().getName();
        cluster.createTopic(topic, PARTITIONS);
        produce();
        before = bytesByBroker();
    }

    private void produce() {
        try (Producer producer = cluster.client().producer()) {
            for (int i = 0; i < ROUND_RECORDS; i++) {
                sent.add(Integer.toString(sent.size()));
                byte[] value = (sent.size() - 1 + PADDING).getBytes(UTF_8);
                var unused = producer.send(
                        new ProducerRecord(topic, i % PARTITIONS, System.currentTimeMillis(), null, value, List.of()));
            }
        }
    }

    private static double[] bytesByBroker() throws IOException {
        double[] bytes = new double[3];
        for (int id = 1; id <= 3; id++) {
            bytes[id - 1] =
                    MetricsPage.sum(Address.parse(cluster.httpAddress(id)).port(), "lograft_rack_sent_bytes_total");
        }
        return bytes;
    }

    private void assertReadInOwnRack() throws IOException {
        double[] now = bytesByBroker();
        double all = Arrays.stream(now).sum() - Arrays.stream(before).sum();
        assertTrue(
                all >= ROUND_RECORDS * PADDING.length() && now[1] - before[1] >= 0.99 * all,
                Arrays.toString(before) + " to " + Arrays.toString(now));
    }

    private void receive(byte[] value) {
        received.add(new String(value, UTF_8).strip());
    }

    private void readAll(Runnable poll) {
        await().atMost(LIMIT)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    poll.run();
                    return received.size() >= sent.size();
                });
        assertEquals(sent.stream().sorted().toList(), received.stream().sorted().toList());
    }

    /** Broker 2 stays up, so only its answer can send a consumer back to the leader. */
    private void removeReplicasFromOwnRack() {
        Map<TopicPartition, Optional<List<Integer>>> moves = new HashMap<>();
        for (PartitionDescription partition :
                cluster.admin().describeTopic(topic).join().partitions()) {
            moves.put(
                    new TopicPartition(topic, partition.partition()),
                    Optional.of(partition.replicas().stream()
                            .filter(broker -> broker != 2)
                            .toList()));
        }
        cluster.admin().alterPartitionReassignments(moves).join();
        await().atMost(LIMIT)
                .until(() -> cluster.admin().listPartitionReassignments().join().isEmpty());
    }

    private void checkConsumer(Runnable poll) throws IOException {
        readAll(poll);
        produce();
        readAll(poll);
        assertReadInOwnRack();
        removeReplicasFromOwnRack();
        produce();
        readAll(poll);
    }

    @Test
    void kafkasJavaClient() throws IOException {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "client.rack",
                RACK,
                "auto.offset.reset",
                "earliest",
                "group.id",
                topic);
        try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(topic));
            checkConsumer(() -> consumer.poll(Duration.ofMillis(50)).forEach(record -> receive(record.value())));
        }
    }

    @Test
    void lograftsJavaClient() throws IOException {
        ConsumerConfig config =
                ConsumerConfig.of(Map.of("client.rack", RACK, "auto.offset.reset", "earliest", "group.id", topic));
        try (var consumer = cluster.client().consumer(config)) {
            consumer.subscribe(List.of(topic));
            checkConsumer(() -> consumer.poll(Duration.ofMillis(50)).forEach(record -> receive(record.value())));
        }
    }

    @Test
    void aStubThroughTheGateway() throws Exception {
        ManagedChannel channel = ManagedChannelBuilder.forTarget(
                        cluster.bootstrapServers().split(",", -1)[1])
                .usePlaintext()
                .build();
        try {
            var stream = MessagingServiceGrpc.newBlockingV2Stub(channel).subscribe();
            stream.write(SubscribeRequest.newBuilder()
                    .setStart(SubscribeStart.newBuilder()
                            .setTopic(topic)
                            .setClientRack(RACK)
                            .setStart(Position.newBuilder().setEarliest(true)))
                    .build());
            checkConsumer(() -> assertDoesNotThrow(() -> stream.read(LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .getRecords()
                    .getRecordsList()
                    .forEach(record -> receive(record.getValue().toByteArray())));
        } finally {
            channel.shutdownNow();
        }
    }

    /** Debian's librdkafka stays at a follower for five minutes after an error. */
    @Test
    void librdkafka(@TempDir Path scratch) throws Exception {
        FutureTask<String> kcat = new FutureTask<>(() -> Programs.run(
                scratch,
                "",
                List.of("kcat"),
                "-C",
                "-q",
                "-b",
                cluster.bootstrapServers(),
                "-t",
                topic,
                "-X",
                "client.rack=" + RACK,
                "-c",
                Integer.toString(3 * ROUND_RECORDS)));
        new Thread(kcat).start();
        // While it moves to the follower, it can fetch from the leader once more, and is then served there.
        await().atMost(LIMIT)
                .until(() -> Arrays.stream(bytesByBroker()).sum()
                                - Arrays.stream(before).sum()
                        >= ROUND_RECORDS * PADDING.length());
        before = bytesByBroker();
        produce();
        await().atMost(LIMIT).untilAsserted(this::assertReadInOwnRack);
        removeReplicasFromOwnRack();
        produce();
        assertEquals(
                sent.stream().sorted().toList(),
                kcat.get().lines().map(String::strip).sorted().toList());
    }
}
