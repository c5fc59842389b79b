package io.lograft.compat.limits;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import io.lograft.compat.service.Workspace;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.PublishResponse;
import io.lograft.testkit.cluster.LocalCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records of the largest size pass through three nodes with the smallest heap that allows them. */
@Tag("long")
class LargeRecordsIT {
    private static final int BATCH_BYTES = 64 << 20;
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private static Path directory;

    private static LocalCluster nodes;
    private static LograftClient client;

    @BeforeAll
    static void start() throws IOException {
        nodes = ServerProcesses.prepare(
                directory, 3, "export LOGRAFT_HEAP_OPTS=-Xmx1g; ", Map.of("session.timeout.ms", "5000"));
        nodes.bringUp();
        client = LograftClient.connect(nodes.bootstrapServers());
    }

    @AfterAll
    static void stop() throws IOException {
        try (LocalCluster closed = nodes) {
            client.close();
            ServerProcesses.assertAlive(closed);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Test
    void bothProtocolsWriteAndReadThem() throws Exception {
        create("plain", Map.of());
        byte[] value = new byte[BATCH_BYTES - 200];
        new Random(1).nextBytes(value);

        sendWithKafka("plain", "none", "kafka", value);
        ProducerConfig config = ProducerConfig.defaults()
                .with(ProducerConfig.MAX_REQUEST_SIZE, BATCH_BYTES)
                .with(ProducerConfig.BUFFER_MEMORY, 2 * BATCH_BYTES);
        try (Producer producer = client.producer(config)) {
            producer.send(new ProducerRecord("plain", value)).join();
        }
        ManagedChannel channel = ManagedChannelBuilder.forTarget(
                        nodes.node(1).addresses().client().toString())
                .usePlaintext()
                .build();
        PublishResponse published = MessagingServiceGrpc.newBlockingStub(channel)
                .publish(PublishRequest.newBuilder()
                        .setTopic("plain")
                        .addRecords(PublishRecord.newBuilder().setValue(ByteString.copyFrom(value)))
                        .build());
        channel.shutdownNow();
        assertFalse(published.toString().contains("error"), published::toString);

        assertEquals(
                3,
                read("plain", record -> assertArrayEquals(value, record.value()))
                        .size());
        assertEquals(3, readInConsole("plain", value.length));
        Workspace commands = new Workspace(Files.createDirectory(directory.resolve("commands")));
        String copy =
                "./lograft consume plain -b %s --from-beginning --max-messages 1 | wc -c; head -c 60000000 /dev/zero | tr '\\0' x | ./lograft produce plain -b %1$s";
        assertTrue(
                commands.run(copy.formatted(nodes.bootstrapServers())).output().startsWith(value.length + 1 + "\n"));
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", nodes.bootstrapServers(), "auto.offset.reset", "earliest"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(new org.apache.kafka.common.TopicPartition("plain", 0)));
            assertArrayEquals(value, consumer.poll(LIMIT).iterator().next().value());
        }
    }

    @Test
    void aCompactedTopicConvertsAndCompactsThem() throws Exception {
        create(
                "compacted",
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "compression.type",
                        "zstd",
                        "segment.bytes",
                        "1MiB",
                        "min.cleanable.dirty.ratio",
                        "0",
                        "segment.ms",
                        "100"));
        byte[] value = new byte[BATCH_BYTES / 100 * 99];
        byte[] noise = new byte[value.length / 2];
        new Random(2).nextBytes(noise);
        System.arraycopy(noise, 0, value, 0, noise.length);

        sendWithKafka("compacted", "none", "photo", value);
        assertEquals(1, readInConsole("compacted", value.length));
        sendWithKafka("compacted", "lz4", "photo", value);

        Workspace.eventually()
                .failFast(() -> ServerProcesses.assertAlive(nodes))
                .untilAsserted(() -> {
                    sendWithKafka("compacted", "none", "rolls the segment", new byte[1]);
                    assertEquals(
                            1,
                            read(
                                            "compacted",
                                            record -> assertTrue(
                                                    record.value().length == 1 || Arrays.equals(value, record.value())))
                                    .get(0));
                });
    }

    private static void create(String topic, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("max.message.bytes", Integer.toString(BATCH_BYTES));
        client.admin().createTopic(new NewTopic(topic, 1, 3, all)).join();
    }

    private static void sendWithKafka(String topic, String codec, String key, byte[] value) throws Exception {
        Map<String, Object> properties = Map.of(
                "bootstrap.servers",
                nodes.bootstrapServers(),
                "max.request.size",
                2 * BATCH_BYTES,
                "buffer.memory",
                2 * BATCH_BYTES,
                "compression.type",
                codec,
                "delivery.timeout.ms",
                60_000);
        try (var producer = new KafkaProducer<>(properties, new StringSerializer(), new ByteArraySerializer())) {
            producer.send(new org.apache.kafka.clients.producer.ProducerRecord<>(topic, key, value))
                    .get();
        }
    }

    /** Counts the records of at least this size. The console reads with MessagingService's Subscribe. */
    private static long readInConsole(String topic, int bytes) throws Exception {
        URI search = URI.create(
                "http://" + nodes.node(1).addresses().http() + "/api/v1/records?from=earliest&topic=" + topic);
        String lines = HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(search).build(), HttpResponse.BodyHandlers.ofString())
                .body();
        assertTrue(lines.contains("{\"done\":"), () -> lines.substring(Math.max(0, lines.length() - 500)));
        return Pattern.compile("\"bytes\":(\\d+)")
                .matcher(lines)
                .results()
                .filter(size -> Integer.parseInt(size.group(1)) >= bytes)
                .count();
    }

    /** Returns the offsets. */
    private static List<Long> read(String topic, java.util.function.Consumer<ConsumerRecord> check) {
        List<Long> offsets = new ArrayList<>();
        TopicPartition partition = new TopicPartition(topic, 0);
        try (Consumer consumer = client.consumer()) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                List<ConsumerRecord> records = consumer.poll(LIMIT);
                assertFalse(records.isEmpty());
                records.forEach(check.andThen(record -> offsets.add(record.offset())));
            }
        }
        return offsets;
    }
}
