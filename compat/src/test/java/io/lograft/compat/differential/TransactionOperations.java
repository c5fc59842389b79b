package io.lograft.compat.differential;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lograft.compat.Requests;
import io.lograft.kafka.wire.KafkaApi;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.core.ConditionFactory;

/** Random transactions in versions 1 and 2, with requests out of order, stale epochs and wrong producer IDs. */
final class TransactionOperations implements Operations {
    private static final int ROUNDS = 250;
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Map<Side, Long> producerIds = new HashMap<>();
    private final Map<Side, Short> epochs = new HashMap<>();
    private final Map<List<Object>, Integer> sequences = new HashMap<>();
    private final Map<KafkaApi, Integer> turns = new HashMap<>();
    private Pair pair;
    private Random random;
    private boolean version2;
    /** The topic, the group and the transactional ID. */
    private String name;

    private int idError;
    private int epochError;

    @Override
    public void run(Pair brokers, Random seeded) throws Exception {
        pair = brokers;
        random = seeded;
        for (boolean second : List.of(false, true)) {
            version2 = second;
            name = pair.createTopic("transactions-" + second, 2, Map.of());
            awaitCoordinators();
            init(false);
            for (int round = 0; round < ROUNDS; round++) {
                step(round);
            }
            idError = 0;
            epochError = 0;
            init(false);
            pair.same(ApiKeys.FETCH, 12, "read_committed", this::committedValues);
        }
        pair.same(
                5,
                side -> new InitProducerIdRequestData()
                        .setTransactionalId(name)
                        .setTransactionTimeoutMs(Integer.MAX_VALUE));
        pair.same(2, side -> new ListTransactionsRequestData().setTransactionalIdPattern("("));
        for (int version : Pair.versions(KafkaApi.WRITE_TXN_MARKERS)) {
            produce(0, "hanging");
            pair.same(
                    version,
                    side -> new WriteTxnMarkersRequestData()
                            .setMarkers(List.of(new WritableTxnMarker()
                                    .setProducerId(id(side))
                                    .setProducerEpoch(epoch(side))
                                    .setTopics(List.of(new WritableTxnMarkerTopic()
                                            .setName(name)
                                            .setPartitionIndexes(List.of(0, 9)))))),
                    "producerId");
            inspect();
            init(false);
        }
    }

    private void step(int round) throws Exception {
        idError = random.nextInt(25) == 0 ? 1_000_000 : 0;
        epochError = idError == 0 && random.nextInt(12) == 0 && epochs.get(pair.kafka) > 0 ? 1 : 0;
        int partition = random.nextInt(2);
        switch (random.nextInt(12)) {
            case 0 -> init(idError + epochError == 0 && random.nextBoolean());
            case 1, 2, 3 -> end(random.nextInt(3) > 0);
            case 4, 5 -> commitOffset(partition, round);
            case 6 -> inspect();
            default -> {
                if (!version2 && random.nextInt(5) > 0) {
                    addPartitions(random.nextInt(10) == 0 ? List.of(partition, 9) : List.of(partition));
                }
                produce(partition, "value " + round);
            }
        }
    }

    private void init(boolean asRunningProducer) throws Exception {
        int version = asRunningProducer ? 3 + random.nextInt(3) : random.nextInt(6);
        pair.same(
                ApiKeys.INIT_PRODUCER_ID,
                version,
                name + " running " + asRunningProducer,
                side -> {
                    var request = new InitProducerIdRequestData()
                            .setTransactionalId(name)
                            .setTransactionTimeoutMs(600_000);
                    if (asRunningProducer) {
                        request.setProducerId(id(side)).setProducerEpoch(epoch(side));
                    }
                    var response = soon().until(
                                    () -> side.client.call(request, version, InitProducerIdResponseData.class),
                                    answer ->
                                            !(Errors.forCode(answer.errorCode()).exception()
                                                    instanceof RetriableException));
                    if (response.errorCode() == 0) {
                        producerIds.put(side, response.producerId());
                        epochs.put(side, response.producerEpoch());
                    }
                    return response;
                },
                "producerId");
    }

    private void addPartitions(List<Integer> partitions) throws Exception {
        pair.same(version(KafkaApi.ADD_PARTITIONS_TO_TXN, 3), side -> {
            var request = new AddPartitionsToTxnRequestData()
                    .setV3AndBelowTransactionalId(name)
                    .setV3AndBelowProducerId(id(side))
                    .setV3AndBelowProducerEpoch(epoch(side));
            request.v3AndBelowTopics()
                    .add(new AddPartitionsToTxnTopic().setName(name).setPartitions(partitions));
            return request;
        });
    }

    private void produce(int partition, String value) throws Exception {
        int version = version2 ? 12 + random.nextInt(2) : 3 + random.nextInt(9);
        pair.same(
                ApiKeys.PRODUCE, version, name + " " + value + " with errors " + idError + ", " + epochError, side -> {
                    List<Object> key = List.of(side, id(side), epoch(side), partition);
                    var records = MemoryRecords.withTransactionalRecords(
                            Compression.NONE,
                            id(side),
                            epoch(side),
                            sequences.getOrDefault(key, 0),
                            new SimpleRecord(value.getBytes(StandardCharsets.UTF_8)));
                    var result = side.client
                            .call(
                                    Requests.produce(name, side.topicId(name), partition, records)
                                            .setTransactionalId(name),
                                    version,
                                    ProduceResponseData.class)
                            .responses()
                            .iterator()
                            .next()
                            .partitionResponses()
                            .get(0);
                    sequences.merge(key, result.errorCode() == 0 ? 1 : 0, Integer::sum);
                    return result;
                });
    }

    private void commitOffset(int partition, long offset) throws Exception {
        if (!version2 && random.nextInt(5) > 0) {
            pair.same(
                    version(KafkaApi.ADD_OFFSETS_TO_TXN, 4),
                    side -> new AddOffsetsToTxnRequestData()
                            .setTransactionalId(name)
                            .setGroupId(name)
                            .setProducerId(id(side))
                            .setProducerEpoch(epoch(side)));
        }
        int version = version2 ? 5 : version(KafkaApi.TXN_OFFSET_COMMIT, 4);
        boolean stranger = version >= 3 && random.nextInt(6) == 0;
        pair.same(
                version,
                side -> new TxnOffsetCommitRequestData()
                        .setTransactionalId(name)
                        .setGroupId(name)
                        .setProducerId(id(side))
                        .setProducerEpoch(epoch(side))
                        .setMemberId(stranger ? "stranger" : "")
                        .setGenerationId(stranger ? 3 : -1)
                        .setTopics(List.of(new TxnOffsetCommitRequestTopic()
                                .setName(name)
                                .setPartitions(Stream.of(partition, 9)
                                        .map(index -> new TxnOffsetCommitRequestPartition()
                                                .setPartitionIndex(index)
                                                .setCommittedOffset(offset))
                                        .toList()))));
    }

    private void end(boolean commit) throws Exception {
        if (version2 && epochError > 0 && state(pair.kafka).equals("Ongoing")) {
            return; // Lograft still knows the previous outcome, and Kafka does not.
        }
        int version = version2 ? 5 : version(KafkaApi.END_TXN, 4);
        pair.same(
                ApiKeys.END_TXN,
                version,
                "commit " + commit + " in " + state(pair.kafka) + " with errors " + idError + ", " + epochError,
                side -> {
                    var response = side.client.call(
                            new EndTxnRequestData()
                                    .setTransactionalId(name)
                                    .setProducerId(id(side))
                                    .setProducerEpoch(epoch(side))
                                    .setCommitted(commit),
                            version,
                            EndTxnResponseData.class);
                    if (version2 && response.errorCode() == 0) {
                        epochs.put(side, response.producerEpoch());
                    }
                    soon().until(() -> !state(side).startsWith("Prepare"));
                    return response;
                },
                "producerId");
    }

    private void inspect() throws Exception {
        pair.same(
                0,
                side -> new DescribeTransactionsRequestData().setTransactionalIds(List.of(name, "unknown", "")),
                "producerId",
                "transactionStartTimeMs",
                "topics");
        List<String> states = random.nextBoolean() ? List.of() : List.of("Ongoing", "Nonsense");
        pair.same(
                version(KafkaApi.LIST_TRANSACTIONS, 2),
                side -> new ListTransactionsRequestData()
                        .setProducerIdFilters(List.of(id(side)))
                        .setStateFilters(states),
                "producerId");
        pair.same(
                0,
                side -> new DescribeProducersRequestData()
                        .setTopics(List.of(new DescribeProducersRequestData.TopicRequest()
                                .setName(name)
                                .setPartitionIndexes(List.of(0, 1, 9)))),
                "producerId",
                "lastTimestamp",
                "coordinatorEpoch");
        pair.same(7, side -> Requests.listOffset(name, 0, -1, -1).setIsolationLevel((byte) 1));
        pair.same(
                12,
                side -> Requests.fetch(name, Uuid.ZERO_UUID, Requests.at(0, 0)).setIsolationLevel((byte) 1),
                "records",
                "abortedTransactions");
        for (boolean stable : List.of(false, true)) {
            pair.same(7, side -> offsets().setRequireStable(stable));
        }
    }

    private OffsetFetchRequestData offsets() {
        return new OffsetFetchRequestData()
                .setGroupId(name)
                .setTopics(List.of(new OffsetFetchRequestTopic().setName(name).setPartitionIndexes(List.of(0, 1))));
    }

    private List<String> committedValues(Side side) {
        List<String> values = new ArrayList<>();
        List<TopicPartition> partitions = List.of(new TopicPartition(name, 0), new TopicPartition(name, 1));
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        side.servers,
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            soon().until(() -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> values.add(record.value() + "@" + record.offset()));
                return partitions.stream().allMatch(partition -> consumer.position(partition) >= ends.get(partition));
            });
        }
        assertFalse(values.isEmpty());
        return values;
    }

    private void awaitCoordinators() {
        for (Side side : List.of(pair.kafka, pair.lograft)) {
            for (byte type : new byte[] {0, 1}) {
                soon().until(() -> side.client
                                .call(
                                        new FindCoordinatorRequestData()
                                                .setKeyType(type)
                                                .setKey(name),
                                        3,
                                        FindCoordinatorResponseData.class)
                                .errorCode()
                        == 0);
            }
            soon().until(() -> side.client
                            .call(offsets(), 7, OffsetFetchResponseData.class)
                            .errorCode()
                    == 0);
        }
    }

    private String state(Side side) throws IOException {
        return side.client
                .call(
                        new DescribeTransactionsRequestData().setTransactionalIds(List.of(name)),
                        0,
                        DescribeTransactionsResponseData.class)
                .transactionStates()
                .get(0)
                .transactionState();
    }

    private long id(Side side) {
        return producerIds.get(side) + idError;
    }

    private short epoch(Side side) {
        return (short) (epochs.get(side) - epochError);
    }

    private int version(KafkaApi api, int highest) {
        return turns.merge(api, 1, Integer::sum) % (highest + 1);
    }

    private static ConditionFactory soon() {
        return await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .atMost(LIMIT);
    }
}
