package io.lograft.compat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.client.NewTopic;
import io.lograft.junit.LograftCluster;
import io.lograft.junit.LograftTest;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

@LograftTest
class ProduceAndFetchTest {
    private static final int VERSION = 12;

    private LograftCluster cluster;
    private WireClient client;
    private String topic;

    @BeforeEach
    void connect(LograftCluster running, TestInfo test) throws IOException {
        cluster = running;
        client = new WireClient(cluster.bootstrapServers());
        topic = test.getTestMethod().orElseThrow().getName();
    }

    @AfterEach
    void disconnect() throws IOException {
        client.close();
    }

    @Test
    void theEarliestOffsetHasTheLeaderEpochOfItsRecord() throws IOException {
        create(1, Map.of());
        assertEquals(Errors.NONE, outcome(Requests.record(1)));
        int first = listedEpoch(-1);
        client.close();
        cluster.stopBroker(1);
        cluster.startBroker(1);
        client = new WireClient(cluster.bootstrapServers());
        Requests.awaitPartitions(client, topic, 1);
        assertEquals(Errors.NONE, outcome(Requests.record(1)));
        int second = listedEpoch(-1);

        assertTrue(second > first);
        assertEquals(first, listedEpoch(-2));
        assertEquals(first, listedEpoch(-4));
        deleteFirstRecord();
        assertEquals(second, listedEpoch(-2));
    }

    @Test
    void otherRecordsUnderAUsedSequenceAreRefused() throws IOException {
        create(1, Map.of());
        byte[] one = {1};
        byte[] two = {2};
        assertEquals(Errors.NONE, outcome(first(Compression.NONE, new SimpleRecord(1_000, one, one))));
        for (SimpleRecord other : List.of(
                new SimpleRecord(1_000, one, two),
                new SimpleRecord(1_000, two, one),
                new SimpleRecord(1_000, null, one),
                new SimpleRecord(1_000, one, (byte[]) null))) {
            assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, outcome(first(Compression.NONE, other)));
        }

        // Sarama runs its interceptors again and takes a new timestamp when it retries.
        SimpleRecord retried = new SimpleRecord(2_000, one, one, new Header[] {new RecordHeader("trace", two)});
        assertEquals(Errors.NONE, outcome(first(Compression.gzip().build(), retried)));
        deleteFirstRecord();
        client.send(produce(0, first(Compression.NONE, retried)), VERSION);
        assertEquals(0, result().baseOffset());
    }

    private static MemoryRecords first(Compression compression, SimpleRecord record) {
        return MemoryRecords.withIdempotentRecords(compression, 5, (short) 0, 0, record);
    }

    @Test
    void aRefusedBatchNamesItsInvalidRecords() throws IOException {
        create(1, Map.of("cleanup.policy", "compact", "message.timestamp.before.max.ms", "3600000"));
        long nowMs = System.currentTimeMillis();
        byte[] key = {1};
        SimpleRecord valid = new SimpleRecord(nowMs, key, key);
        for (SimpleRecord invalid : List.of(
                new SimpleRecord(nowMs, null, key),
                new SimpleRecord(1, key, key),
                new SimpleRecord(2 * nowMs, key, key))) {
            client.send(
                    produce(0, MemoryRecords.withRecords(Compression.NONE, valid, invalid, valid, invalid)), VERSION);
            PartitionProduceResponse result = result();
            assertEquals(
                    invalid.key() == null ? Errors.INVALID_RECORD : Errors.INVALID_TIMESTAMP,
                    Errors.forCode(result.errorCode()));
            assertEquals(
                    List.of(1, 3),
                    result.recordErrors().stream()
                            .map(error -> error.batchIndex())
                            .toList());
        }
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrderAndOthersWaitForThem() throws IOException {
        create(2, Map.of());
        for (int i = 0; i < 2_000; i++) {
            client.send(produce(i % 2, Requests.record(10)), VERSION);
        }
        client.send(Requests.listOffset(topic, 1, -1, -1), 7);
        for (int i = 0; i < 2_000; i++) {
            assertEquals(i / 2, result().baseOffset());
        }
        assertEquals(
                1_000,
                client.receive(ListOffsetsResponseData.class)
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0)
                        .offset());
    }

    @Test
    void whatWasSentWithoutAcksBeforeACloseIsAppended() throws IOException {
        create(1, Map.of());
        try (WireClient hasty = new WireClient(cluster.bootstrapServers())) {
            for (int i = 0; i < 500; i++) {
                hasty.send(produce(0, Requests.record(3_000)).setAcks((short) 0), VERSION);
            }
        }
        await().atMost(Duration.ofMinutes(1))
                .until(() -> fetch(Requests.fetch(topic, Uuid.ZERO_UUID, Requests.at(0, 0)))
                                .get(0)
                                .highWatermark()
                        == 500);
    }

    @Test
    void anOversizedBatchGetsAnErrorAndKeepsItsConnection() throws IOException {
        create(1, Map.of());
        assertEquals(Errors.MESSAGE_TOO_LARGE, outcome(Requests.record(20 << 20)));
        assertEquals(Errors.NONE, outcome(Requests.record(1)));
    }

    @Test
    void aBatchDoesNotOvertakeOneThatWasRefused() throws IOException {
        assertEquals(Errors.UNKNOWN_TOPIC_OR_PARTITION, outcome(sequence(7)));
        create(1, Map.of());
        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, outcome(sequence(8)));
        assertEquals(Errors.NONE, outcome(sequence(7)));
        assertEquals(Errors.NONE, outcome(sequence(8)));
    }

    @Test
    void aProduceResponseHasTheLogStartOffset() throws IOException {
        create(1, Map.of());
        outcome(Requests.record(1));
        outcome(Requests.record(1));
        deleteFirstRecord();

        client.send(produce(0, Requests.record(1)), VERSION);

        assertEquals(1, result().logStartOffset());
    }

    @Test
    void aSessionReportsBoundsThatMovedWithoutRecordsToRead() throws IOException {
        create(1, Map.of());
        outcome(Requests.record(1));
        outcome(Requests.record(1));
        FetchRequestData full = Requests.fetch(topic, Uuid.ZERO_UUID, Requests.at(0, 2));
        int session = client.call(full.setSessionEpoch(0), VERSION, FetchResponseData.class)
                .sessionId();
        deleteFirstRecord();

        FetchRequestData unchanged = Requests.fetch(topic, Uuid.ZERO_UUID).setSessionId(session);
        List<Long> starts =
                client.call(unchanged.setSessionEpoch(1), VERSION, FetchResponseData.class).responses().stream()
                        .map(response -> response.partitions().get(0).logStartOffset())
                        .toList();

        assertEquals(List.of(1L), starts);
        assertEquals(
                List.of(),
                client.call(unchanged.setSessionEpoch(2), VERSION, FetchResponseData.class)
                        .responses());
    }

    @Test
    void theProducerLearnsTheLogAppendTime() throws IOException {
        create(1, Map.of("message.timestamp.type", "LogAppendTime"));
        client.send(produce(0, Requests.record(1)), VERSION);
        long reported = result().logAppendTimeMs();
        assertTrue(reported > 0);
        assertEquals(
                reported,
                records(fetch(Requests.fetch(topic, Uuid.ZERO_UUID, Requests.at(0, 0)))
                                .get(0))
                        .firstBatch()
                        .maxTimestamp());
    }

    @Test
    void aLongPollEndsWhenMinBytesHaveArrivedOrItsTopicIsDeleted() throws IOException {
        create(1, Map.of());
        try (WireClient consumer = new WireClient(cluster.bootstrapServers())) {
            consumer.send(
                    Requests.fetch(topic, Uuid.ZERO_UUID, Requests.at(0, 0))
                            .setMinBytes(3_000)
                            .setMaxWaitMs(600_000),
                    VERSION);
            for (int i = 0; i < 3; i++) {
                assertEquals(Errors.NONE, outcome(Requests.record(1_000)));
            }
            assertEquals(
                    3 * Requests.record(1_000).sizeInBytes(),
                    partitions(consumer).get(0).records().sizeInBytes());
            consumer.send(
                    Requests.fetch(topic, Uuid.ZERO_UUID, Requests.at(0, 3)).setMaxWaitMs(600_000), VERSION);
            cluster.admin().deleteTopic(topic).join();
            assertTrue(Set.of(Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.NOT_LEADER_OR_FOLLOWER)
                    .contains(Errors.forCode(partitions(consumer).get(0).errorCode())));
        }
    }

    @Test
    void aPartitionWithALargeBatchIsNotStarvedByABusyOne() throws IOException {
        create(2, Map.of());
        outcome(Requests.record(10));
        client.call(produce(1, Requests.record(900_000)), VERSION, ApiMessage.class);
        FetchRequestData request = Requests.fetch(
                topic, Uuid.ZERO_UUID, Requests.at(0, 0), Requests.at(1, 0).setPartitionMaxBytes(100));
        assertEquals(0, fetch(request).get(1).records().sizeInBytes());
        assertTrue(fetch(request).get(1).records().sizeInBytes() > 900_000);
    }

    @Test
    void anyLimitsDeliverEveryBatchOnceAndAreKept() throws IOException {
        long seed = Long.getLong("lograft.seed", 1);
        Random random = new Random(seed);
        create(8, Map.of("segment.bytes", "1048576"));
        long[] ends = new long[8];
        for (int i = 0; i < 300; i++) {
            int partition = random.nextInt(7);
            client.send(produce(partition, Requests.record(1 << random.nextInt(20))), VERSION);
            assertEquals(ends[partition]++, result().baseOffset());
        }
        readWithRandomLimits(ends, random, "from the cache, seed " + seed);
        client.close();
        cluster.stopBroker(1);
        cluster.startBroker(1);
        client = new WireClient(cluster.bootstrapServers());
        Requests.awaitPartitions(client, topic, 8);
        readWithRandomLimits(ends, random, "from disk, seed " + seed);
    }

    private void readWithRandomLimits(long[] ends, Random random, String what) throws IOException {
        long[] positions = new long[ends.length];
        while (!Arrays.equals(positions, ends)) {
            int partitionMax = 1 << random.nextInt(21);
            int max = 1 << random.nextInt(23);
            FetchPartition[] wanted = IntStream.range(0, ends.length)
                    .mapToObj(i -> Requests.at(i, positions[i]).setPartitionMaxBytes(partitionMax))
                    .toArray(FetchPartition[]::new);
            int batches = 0;
            int bytes = 0;
            int oversized = 0;
            for (PartitionData data : fetch(Requests.fetch(topic, Uuid.ZERO_UUID, wanted)
                    .setMaxBytes(max)
                    .setMaxWaitMs(5)
                    .setMinBytes(1 << random.nextInt(20)))) {
                assertEquals(ends[data.partitionIndex()], data.highWatermark(), what);
                for (var batch : records(data).batches()) {
                    assertEquals(positions[data.partitionIndex()]++, batch.baseOffset(), what);
                    batch.ensureValid();
                    batches++;
                }
                bytes += data.records().sizeInBytes();
                oversized += data.records().sizeInBytes() > partitionMax ? 1 : 0;
            }
            assertTrue(batches == 1 || (batches > 1 && bytes <= max && oversized <= 1), what);
        }
    }

    private void create(int partitions, Map<String, String> configs) {
        cluster.admin().createTopic(new NewTopic(topic, partitions, 1, configs)).join();
        Requests.awaitPartitions(client, topic, partitions);
    }

    private int listedEpoch(long timestamp) throws IOException {
        return client.call(Requests.listOffset(topic, 0, -1, timestamp), 8, ListOffsetsResponseData.class)
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .leaderEpoch();
    }

    private void deleteFirstRecord() throws IOException {
        var deletion = new DeleteRecordsRequestData().setTimeoutMs(30_000);
        deletion.topics()
                .add(new DeleteRecordsRequestData.DeleteRecordsTopic()
                        .setName(topic)
                        .setPartitions(List.of(new DeleteRecordsRequestData.DeleteRecordsPartition().setOffset(1))));
        client.call(deletion, 2, ApiMessage.class);
    }

    private static MemoryRecords sequence(int sequence) {
        return MemoryRecords.withIdempotentRecords(
                Compression.NONE, 5, (short) 0, sequence, new SimpleRecord(new byte[1]));
    }

    private ProduceRequestData produce(int partition, MemoryRecords records) {
        return Requests.produce(topic, Uuid.ZERO_UUID, partition, records);
    }

    private Errors outcome(MemoryRecords records) throws IOException {
        client.send(produce(0, records), VERSION);
        return Errors.forCode(result().errorCode());
    }

    private PartitionProduceResponse result() throws IOException {
        return client.receive(ProduceResponseData.class)
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0);
    }

    private List<PartitionData> fetch(FetchRequestData request) throws IOException {
        client.send(request, VERSION);
        return partitions(client);
    }

    private static List<PartitionData> partitions(WireClient from) throws IOException {
        return from.receive(FetchResponseData.class).responses().get(0).partitions();
    }

    private static MemoryRecords records(PartitionData data) {
        return (MemoryRecords) data.records();
    }
}
