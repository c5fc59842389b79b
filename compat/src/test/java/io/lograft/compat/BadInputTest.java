package io.lograft.compat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicId;
import io.lograft.junit.LograftCluster;
import io.lograft.kafka.wire.Frame;
import io.lograft.kafka.wire.KafkaApi;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.BatchSizes;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Bad input costs at most its own connection, and leaves no memory reserved. */
@Tag("integration")
class BadInputTest {
    private static final long SEED = Long.getLong("lograft.seed", 1);
    private static final int ROUNDS = Integer.getInteger("lograft.rounds", 4);
    private static final String TOPIC = "fuzz";

    private final Random random = new Random(SEED);
    private int httpPort;
    private LograftCluster cluster;
    private WireClient bystander;

    @BeforeEach
    void start() throws IOException {

        cluster = LograftCluster.start(
                1,
                Map.of(
                        "unfinished.bytes.max",
                        "8MiB",
                        "response.bytes.max",
                        "8MiB",
                        "group.initial.rebalance.delay.ms",
                        "0"));
        httpPort = MetricsPage.port(cluster);
        cluster.createTopic("safe", 1);
        bystander = connect();
        Requests.awaitPartitions(bystander, "safe", 1);
    }

    @AfterEach
    void theNodeStillServesAndHasItsMemoryBack() throws IOException {
        try {
            assertEquals(Errors.NONE, produce(Requests.record(1)), "seed " + SEED);
            bystander.close();
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                assertEquals(0, used("client_requests") + used("responses") + used("produce"));
                assertTrue(used("connections") < 40_000, "more than the gRPC client's state: " + used("connections"));
            });
        } finally {
            cluster.close();
        }
    }

    @Test
    void impossibleFramesCloseTheirConnection() throws IOException {
        ByteBuffer arrayBomb = ByteBuffer.allocate(1 << 20)
                .putInt((1 << 20) - 4)
                .putShort(ApiKeys.METADATA.id)
                .putShort((short) 1)
                .putInt(1)
                .putShort((short) 0)
                .putInt(500_000);
        for (byte[] frame : List.of(
                length(-1),
                length(0),
                length(Frame.bytesMax(BatchSizes.BYTES_MAX) + 1),
                arrayBomb.array(),
                WireClient.frame(new VoteRequestData(), 0, 1))) {
            try (WireClient client = connect()) {
                assertFalse(isAnswered(client, frame));
            }
        }
    }

    @Test
    void aNewerClientIsToldTheVersionsInVersionZero() throws IOException {
        bystander.write(ByteBuffer.allocate(16)
                .putInt(12)
                .putShort(ApiKeys.API_VERSIONS.id)
                .putShort((short) 99)
                .putInt(7)
                .array());
        ByteBuffer frame = bystander.readFrame();
        assertEquals(7, frame.getInt());
        ApiVersionsResponseData response = new ApiVersionsResponseData(new ByteBufferAccessor(frame), (short) 0);
        assertEquals(Errors.UNSUPPORTED_VERSION.code(), response.errorCode());
        assertEquals(4, response.apiKeys().find(ApiKeys.API_VERSIONS.id).maxVersion());
        assertEquals(
                1,
                MetricsPage.sum(
                        httpPort,
                        "lograft_kafka_request_errors_total{api=\"api_versions\",error=\"unsupported_version\"}"));
    }

    @Test
    void everyWellFormedRequestIsAnsweredAndDamagedOnesHarmNobody() throws Exception {
        TopicId id = cluster.createTopic(TOPIC, 2).id();
        RandomMessages messages =
                new RandomMessages(random, TOPIC, new Uuid(id.mostSignificantBits(), id.leastSignificantBits()));
        List<byte[]> frames = new ArrayList<>();
        List<String> unanswered = new ArrayList<>();
        for (KafkaApi api : Stream.of(KafkaApi.values())
                .sorted(Comparator.comparing(one -> one == KafkaApi.DELETE_TOPICS))
                .toList()) {
            for (int i = 0; i < ROUNDS * (api.maxVersion() - api.minVersion() + 1); i++) {
                int version = api.minVersion() + i / ROUNDS;
                ApiMessage message = messages.next(ApiKeys.forId(api.key()), version);
                byte[] frame = WireClient.frame(message, version, i);
                frames.add(frame);
                try (WireClient client = connect()) {
                    if (api == KafkaApi.JOIN_GROUP) {
                        client.write(frame); // It may wait for other members.
                    } else if (!isAnswered(client, frame)) {
                        unanswered.add("v" + version + " " + message.toString().replaceAll("\u00e4+", "<long>"));
                    }
                }
            }
        }
        assertEquals(List.of(), unanswered, "seed " + SEED);
        for (byte[] frame : frames) {
            damage(frame, 8);
            try (WireClient client = connect()) {
                client.write(frame);
            }
        }
    }

    @Test
    void aDamagedBatchIsRefusedOrReadableByKafkasConsumer() throws IOException {
        int accepted = 0;
        for (int i = 0; i < 250 * ROUNDS; i++) {
            Compression codec = Compression.of(
                            List.of("none", "gzip", "snappy", "lz4", "zstd").get(i % 5))
                    .build();
            SimpleRecord record = new SimpleRecord(
                    1_000, new byte[3], new byte[20], new Header[] {new RecordHeader("h", new byte[2])});
            byte[] batch = Utils.toArray(
                    MemoryRecords.withRecords(codec, record, record).buffer());
            damage(batch, BatchLayout.ATTRIBUTES);
            CRC32C crc = new CRC32C();
            crc.update(batch, BatchLayout.ATTRIBUTES, batch.length - BatchLayout.ATTRIBUTES);
            MemoryRecords damaged =
                    MemoryRecords.readableRecords(ByteBuffer.wrap(batch).putInt(BatchLayout.CRC, (int) crc.getValue()));
            if (produce(damaged) == Errors.NONE) {
                accepted++;
                List<Long> offsets = new ArrayList<>();
                assertDoesNotThrow(
                        () -> damaged.records().forEach(read -> offsets.add(read.offset())),
                        "seed " + SEED + ": " + HexFormat.of().formatHex(batch));
                assertEquals(List.of(0L, 1L), offsets, "seed " + SEED);
            }
        }
        assertTrue(accepted > 0 && accepted < 250 * ROUNDS, "accepted " + accepted);
    }

    @Test
    void clientsThatStallLoseTheirMemoryToThoseThatDoNot() throws IOException {
        for (int i = 0; i < 8; i++) {
            assertEquals(Errors.NONE, produce(Requests.record(1_000_000)));
        }
        FetchRequestData fetch = Requests.fetch("safe", Uuid.ZERO_UUID, Requests.at(0, 0));
        List<WireClient> stalled = new ArrayList<>();
        try {
            for (int i = 0; i < 24; i++) {
                WireClient client = connect();
                stalled.add(client);
                for (int request = 0; request < 20 && i < 12; request++) {
                    client.send(fetch, 12);
                }
                client.write(length(1_000_000));
            }
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> MetricsPage.sum(httpPort, "lograft_memory_rejections_total") > 0);
            assertEquals(Errors.NONE, produce(Requests.record(1_000_000)));
            // A fetch that does not wait is answered without records while the stalled clients still have the memory.
            int fetchedBytes = bystander
                    .call(fetch.setMaxWaitMs(20_000), 12, FetchResponseData.class)
                    .responses()
                    .get(0)
                    .partitions()
                    .get(0)
                    .records()
                    .sizeInBytes();
            assertTrue(fetchedBytes > 1_000_000, "fetched " + fetchedBytes);
            assertTrue(used("responses") <= 12 << 20);
        } finally {
            for (WireClient client : stalled) {
                client.close();
            }
        }
    }

    private void damage(byte[] bytes, int from) {
        for (int i = random.nextInt(2); i >= 0; i--) {
            bytes[from + random.nextInt(bytes.length - from)] = (byte) random.nextInt(256);
        }
    }

    private static boolean isAnswered(WireClient client, byte[] frame) throws IOException {
        try {
            client.write(frame);
            client.readFrame();
            return true;
        } catch (EOFException | SocketException closed) {
            return false;
        }
    }

    private static byte[] length(int bytes) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(bytes).array();
    }

    private Errors produce(MemoryRecords records) throws IOException {
        return Errors.forCode(bystander
                .call(Requests.produce("safe", Uuid.ZERO_UUID, 0, records), 12, ProduceResponseData.class)
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0)
                .errorCode());
    }

    private double used(String pool) throws IOException {
        return MetricsPage.sum(httpPort, "lograft_memory_pool_used_bytes{pool=\"" + pool + "\"}");
    }

    private WireClient connect() throws IOException {
        return new WireClient(cluster.bootstrapServers());
    }
}
