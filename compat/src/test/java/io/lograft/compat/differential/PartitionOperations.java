package io.lograft.compat.differential;

import static org.awaitility.Awaitility.await;

import io.lograft.compat.Requests;
import io.lograft.kafka.wire.KafkaApi;
import io.lograft.proto.batch.BatchLayout;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Random produce, fetch and offset requests on a few small topics. */
final class PartitionOperations implements Operations {
    private static final int ROUNDS = 600;

    private final long startMs = System.currentTimeMillis();
    private final Map<String, Integer> sequences = new HashMap<>();
    private Pair pair;
    private Random random;
    private int round;

    @Override
    public void run(Pair brokers, Random seeded) throws Exception {
        pair = brokers;
        random = seeded;
        String plain = pair.createTopic("plain", 2, Map.of());
        String strict = pair.createTopic("strict", 2, Map.of("cleanup.policy", "compact", "max.message.bytes", "600"));
        String recent = pair.createTopic("recent", 2, Map.of("message.timestamp.before.max.ms", "3600000"));
        String trimmed = pair.createTopic("trimmed", 2, Map.of());
        for (round = 0; round < ROUNDS; round++) {
            String topic = rarely() ? pair.name("absent") : pick(List.of(plain, strict, recent, trimmed));
            int partition = rarely() ? pick(List.of(-1, 2)) : random.nextInt(2);
            produce(topic, partition);
            fetch(topic, partition);
            listOffset(topic, partition, topic.equals(trimmed));
            endOfEpoch(topic, partition);
            if (!topic.equals(plain) && !topic.equals(recent)) {
                deleteRecords(topic, partition);
            }
        }
        // Kafka refuses until it has fetched its first block of IDs.
        await().atMost(Duration.ofMinutes(1))
                .until(() -> pair.kafka
                                .client
                                .call(
                                        new InitProducerIdRequestData().setTransactionalId(null),
                                        0,
                                        InitProducerIdResponseData.class)
                                .errorCode()
                        == 0);
        for (int version : Pair.versions(KafkaApi.INIT_PRODUCER_ID)) {
            pair.same(version, side -> new InitProducerIdRequestData().setTransactionalId(null), "producerId");
            pair.same(version, side -> new InitProducerIdRequestData().setTransactionalId(""));
        }
        idempotence(pair.createTopic("idempotent", 1, Map.of()));
        for (int version : List.of(7, 12, 18)) {
            session(pair.createTopic("session" + version, 3, Map.of()), version);
        }
    }

    private void produce(String topic, int partition) throws Exception {
        SimpleRecord[] records = new SimpleRecord[1 + random.nextInt(4)];
        // One fault at a time: the brokers check in different orders.
        int fault = topic.endsWith("absent") || partition < 0 || partition > 1 ? -1 : random.nextInt(20);
        for (int i = 0; i < records.length; i++) {
            byte[] value = new byte[fault == 0 ? 700 : random.nextInt(50)];
            random.nextBytes(value);
            long shiftMs = fault == 1 ? 7_200_000 : fault == 2 ? -7_200_000 : random.nextInt(1_000);
            records[i] =
                    new SimpleRecord(startMs + shiftMs, fault == 3 ? null : new byte[] {1}, fault == 4 ? null : value);
        }
        String codec = fault >= 10 ? pick(List.of("none", "gzip", "snappy", "lz4", "zstd")) : "none";
        ByteBuffer batch = MemoryRecords.withRecords(Compression.of(codec).build(), records)
                .buffer();
        ByteBuffer bytes = switch (fault) {
            case 5 -> batch.put(BatchLayout.CRC, (byte) ~batch.get(BatchLayout.CRC));
            case 6 ->
                ByteBuffer.allocate(2 * batch.remaining())
                        .put(batch.duplicate())
                        .put(batch)
                        .flip();
            case 7 -> batch.putLong(0, 5);
            case 8 -> batch.limit(random.nextInt(batch.limit()));
            default -> batch;
        };
        short acks = (short) (fault == 9 ? 2 : pick(List.of(1, -1)));
        produce(version(KafkaApi.PRODUCE), topic, partition, acks, MemoryRecords.readableRecords(bytes));
    }

    private void produce(int version, String topic, int partition, short acks, MemoryRecords records) throws Exception {
        pair.same(
                version,
                side -> Requests.produce(topic, side.topicId(topic), partition, records)
                        .setAcks(acks),
                "batchIndexErrorMessage");
    }

    private void fetch(String topic, int partition) throws Exception {
        FetchPartition wanted = Requests.at(partition, random.nextInt(3 + round / 4) - 1)
                .setCurrentLeaderEpoch(epoch())
                .setPartitionMaxBytes(pick(List.of(1, 300, 1 << 20)));
        int maxBytes = pick(List.of(1, 500, 1 << 20));
        pair.same(
                version(KafkaApi.FETCH),
                side -> Requests.fetch(topic, side.topicId(topic), wanted)
                        .setMaxBytes(maxBytes)
                        .setIsolationLevel((byte) (round % 2)),
                "abortedTransactions");
    }

    private void listOffset(String topic, int partition, boolean trimmed) throws Exception {
        long time = random.nextBoolean() ? -1 - random.nextInt(7) : startMs + random.nextInt(1_100);
        int epoch = epoch();
        // Kafka's largest timestamp can be that of a deleted record.
        if (!trimmed || time != -3) {
            pair.same(version(KafkaApi.LIST_OFFSETS), side -> Requests.listOffset(topic, partition, epoch, time));
        }
    }

    private void endOfEpoch(String topic, int partition) throws Exception {
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData();
        request.topics()
                .add(new OffsetForLeaderTopic()
                        .setTopic(topic)
                        .setPartitions(List.of(new OffsetForLeaderPartition()
                                .setPartition(partition)
                                .setCurrentLeaderEpoch(epoch())
                                .setLeaderEpoch(epoch()))));
        pair.same(version(KafkaApi.OFFSET_FOR_LEADER_EPOCH), side -> request);
    }

    private void deleteRecords(String topic, int partition) throws Exception {
        DeleteRecordsPartition wanted = new DeleteRecordsPartition()
                .setPartitionIndex(partition)
                .setOffset(rarely() ? pick(List.of(-2, -1, 1_000_000)) : random.nextInt(1 + round / 8));
        pair.same(
                version(KafkaApi.DELETE_RECORDS),
                side -> new DeleteRecordsRequestData()
                        .setTimeoutMs(30_000)
                        .setTopics(
                                List.of(new DeleteRecordsTopic().setName(topic).setPartitions(List.of(wanted)))));
    }

    /** Retries, gaps, old sequences, epoch bumps and fenced epochs of three producers. */
    private void idempotence(String topic) throws Exception {
        for (round = 0; round < ROUNDS / 3; round++) {
            long producer = random.nextInt(3);
            short epoch = (short) Math.max(0, round / 50 - (rarely() ? 1 : 0));
            int next = sequences.getOrDefault(producer + "/" + epoch, 0);
            int sequence = next == 0 || random.nextBoolean() ? next : Math.max(0, next + 2 - random.nextInt(10));
            sequences.put(producer + "/" + epoch, sequence == next ? next + 1 : next);
            MemoryRecords batch = MemoryRecords.withIdempotentRecords(
                    Compression.NONE, producer, epoch, sequence, new SimpleRecord(startMs, new byte[1]));
            // For a retry, Kafka returns the batch's own timestamp as the log append time.
            pair.same(
                    version(KafkaApi.PRODUCE),
                    side -> Requests.produce(topic, side.topicId(topic), 0, batch),
                    "logAppendTimeMs");
        }
        produce(
                9,
                topic,
                0,
                (short) -1,
                MemoryRecords.withIdempotentRecords(
                        Compression.NONE, 99, (short) 0, 17, new SimpleRecord(startMs, new byte[1])));
    }

    private void session(String topic, int version) throws Exception {
        pair.same(
                ApiKeys.FETCH,
                version,
                "a new session",
                side -> {
                    FetchResponseData response = side.client.call(
                            Requests.fetch(topic, side.topicId(topic), Requests.at(0, 0), Requests.at(1, 0))
                                    .setSessionEpoch(0),
                            version,
                            FetchResponseData.class);
                    side.remember("session", new AtomicInteger(response.sessionId()));
                    return response;
                },
                "sessionId");
        incremental(topic, version, 1, List.of());
        produce(9, topic, 1, (short) -1, Requests.record(10));
        incremental(topic, version, 2, List.of());
        incremental(topic, version, 3, List.of());
        incremental(topic, version, 4, List.of(), Requests.at(1, 1), Requests.at(2, 0));
        produce(9, topic, 0, (short) -1, Requests.record(10));
        incremental(topic, version, 5, List.of(0));
        incremental(topic, version, 9, List.of());
        incremental(topic, version, -1, List.of());
        incremental(topic, version, 6, List.of());
    }

    private void incremental(String topic, int version, int epoch, List<Integer> forgotten, FetchPartition... changed)
            throws Exception {
        pair.same(
                version,
                side -> Requests.fetch(topic, side.topicId(topic), changed)
                        .setMaxWaitMs(50)
                        .setSessionId(
                                side.recall("session", AtomicInteger.class).get())
                        .setSessionEpoch(epoch)
                        .setForgottenTopicsData(List.of(new ForgottenTopic()
                                .setTopic(topic)
                                .setTopicId(side.topicId(topic))
                                .setPartitions(forgotten))),
                "sessionId");
    }

    private int version(KafkaApi api) {
        return Pair.versions(api).get(round % Pair.versions(api).size());
    }

    private int epoch() {
        return rarely() ? 1 : pick(List.of(-1, 0));
    }

    private boolean rarely() {
        return random.nextInt(12) == 0;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
