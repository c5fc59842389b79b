package io.lograft.compat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicPartition;
import io.lograft.junit.LograftCluster;
import io.lograft.junit.LograftTest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** What Kafka's producers send to a partition that does not know them. */
@LograftTest(options = "producer.state.bytes.max=1MiB")
@Tag("integration")
class QuietProducerTest {
    private static final long TIMESTAMP_MS = System.currentTimeMillis();

    private LograftCluster cluster;
    private WireClient client;
    private String topic;

    @BeforeEach
    void createTopic(LograftCluster running, TestInfo test) throws IOException {
        cluster = running;
        topic = test.getTestMethod().orElseThrow().getName();
        cluster.createTopic(topic, 1);
        connect("apache-kafka-java");
    }

    @AfterEach
    void disconnect() throws IOException {
        client.close();
    }

    @Test
    void producersThatShareAConnectionContinueAfterOneRetry() throws IOException {
        for (Errors expected : List.of(Errors.NOT_ENOUGH_REPLICAS, Errors.NONE)) {
            assertEquals(expected, error(produce(idempotent(5, 57))));
            assertEquals(expected, error(produce(idempotent(6, 12))));
        }
    }

    @Test
    void aClientThatNamesNoSoftwareContinuesAtOnce() throws IOException {
        changeLeaderEpoch("");

        assertEquals(Errors.NONE, error(produce(idempotent(5, 57))));
        assertEquals(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, error(produce(idempotent(5, 59))));
    }

    @Test
    void aBatchDoesNotOvertakeOneThatWasSentToTheFormerLeader() throws IOException {
        changeLeaderEpoch("apache-kafka-java");

        assertTrue(error(produce(idempotent(5, 58))).exception() instanceof RetriableException);
        assertTrue(error(produce(idempotent(5, 57))).exception() instanceof RetriableException);

        assertEquals(0, produce(idempotent(5, 57)).baseOffset());
        assertEquals(1, produce(idempotent(5, 58)).baseOffset());
    }

    /** It would report the first batch as delivered after a success, and renumber all its batches after a sequence error. */
    @Test
    void librdkafkaRetriesTheBatchesThatOvertookItsFirst() throws IOException {
        changeLeaderEpoch("librdkafka");

        assertEquals(Errors.NOT_ENOUGH_REPLICAS, error(produce(idempotent(5, 1))));
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, error(produce(idempotent(5, 2))));

        for (int sequence = 0; sequence < 3; sequence++) {
            assertEquals(sequence, produce(idempotent(5, sequence)).baseOffset());
        }
    }

    @Test
    void afterALeaderChangeAGapIsReportedAtTheRetry() throws IOException {
        produce(idempotent(5, 0));
        changeLeaderEpoch("librdkafka");

        for (Errors expected : List.of(Errors.NOT_ENOUGH_REPLICAS, Errors.OUT_OF_ORDER_SEQUENCE_NUMBER)) {
            assertEquals(expected, error(produce(idempotent(5, 2))));
            assertEquals(expected, error(produce(idempotent(5, 3))));
        }
    }

    @Test
    void aTransactionalProducerOfKafka3ContinuesInARecreatedTopic() throws IOException {
        var init = new InitProducerIdRequestData().setTransactionalId(topic).setTransactionTimeoutMs(60_000);
        InitProducerIdResponseData producer = await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> client.call(init, 4, InitProducerIdResponseData.class),
                        response -> response.errorCode() == 0);
        commitRecord(producer, 0, Errors.NONE);

        cluster.admin().deleteTopic(topic).join();
        cluster.createTopic(topic, 1);
        Requests.awaitPartitions(client, topic, 1);

        commitRecord(producer, 1, Errors.NOT_ENOUGH_REPLICAS, Errors.NONE);
    }

    @Test
    void afterEvictionARetryIsRecognizedAndTheNextBatchIsWritten() throws IOException {
        for (int sequence = 0; sequence < 3; sequence++) {
            produce(idempotent(5, sequence));
        }
        produce(idempotent(6, 0));
        evictProducers();

        assertEquals(1, produce(idempotent(5, 1)).baseOffset());
        assertEquals(2, produce(idempotent(5, 2)).baseOffset());
        assertEquals(4_004, produce(idempotent(5, 3)).baseOffset());
        assertEquals(4_005, produce(idempotent(6, 1)).baseOffset());
    }

    @Test
    void afterEvictionAndDeletionARetryIsRecognizedAndTheNextBatchIsWritten() throws IOException {
        produce(idempotent(5, 0));
        produce(idempotent(6, 0));
        evictProducers();
        cluster.admin().deleteRecords(new TopicPartition(topic, 0), 2).join();

        assertEquals(0, produce(idempotent(5, 0)).baseOffset());
        assertEquals(4_002, produce(idempotent(6, 1)).baseOffset());
    }

    /** Writes 4,000 batches, and retries those that came faster than the eviction. */
    private void evictProducers() throws IOException {
        for (int other = 1_000; other < 5_000; other += 500) {
            for (int i = 0; i < 500; i++) {
                client.send(request(idempotent(other + i, 0)), 11);
            }
            List<Integer> waiting = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                if (error(result()) != Errors.NONE) {
                    waiting.add(other + i);
                }
            }
            waiting.forEach(id -> await().pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .until(() -> {
                        Errors error = error(produce(idempotent(id, 0)));
                        assertTrue(error == Errors.NONE || error == Errors.NOT_ENOUGH_REPLICAS, error::name);
                        return error == Errors.NONE;
                    }));
        }
        assertTrue(knownProducers().stream().allMatch(id -> id >= 1_000));
    }

    private void changeLeaderEpoch(String software) throws IOException {
        client.close();
        cluster.stopBroker(1);
        cluster.startBroker(1);
        connect(software);
    }

    private void connect(String software) throws IOException {
        client = new WireClient(cluster.bootstrapServers());
        client.call(
                new ApiVersionsRequestData().setClientSoftwareName(software).setClientSoftwareVersion("3.9.1"),
                software.isEmpty() ? 2 : 3,
                ApiMessage.class);
        Requests.awaitPartitions(client, topic, 1);
    }

    private void commitRecord(InitProducerIdResponseData producer, int sequence, Errors... attempts)
            throws IOException {
        long id = producer.producerId();
        short epoch = producer.producerEpoch();
        var add = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(topic)
                .setV3AndBelowProducerId(id)
                .setV3AndBelowProducerEpoch(epoch);
        add.v3AndBelowTopics()
                .add(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic()
                        .setName(topic)
                        .setPartitions(List.of(0)));
        client.call(add, 3, ApiMessage.class);
        for (Errors expected : attempts) {
            client.send(
                    request(MemoryRecords.withTransactionalRecords(
                                    Compression.NONE, id, epoch, sequence, new SimpleRecord(new byte[1])))
                            .setTransactionalId(topic),
                    11);
            assertEquals(expected, error(result()));
        }
        var end = new EndTxnRequestData()
                .setTransactionalId(topic)
                .setProducerId(id)
                .setProducerEpoch(epoch)
                .setCommitted(true);
        assertEquals(0, client.call(end, 3, EndTxnResponseData.class).errorCode());
    }

    private List<Long> knownProducers() throws IOException {
        var describe = new DescribeProducersRequestData()
                .setTopics(List.of(new DescribeProducersRequestData.TopicRequest()
                        .setName(topic)
                        .setPartitionIndexes(List.of(0))));
        return client
                .call(describe, 0, DescribeProducersResponseData.class)
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .activeProducers()
                .stream()
                .map(producer -> producer.producerId())
                .toList();
    }

    private static MemoryRecords idempotent(long producerId, int sequence) {
        return MemoryRecords.withIdempotentRecords(
                Compression.NONE,
                producerId,
                (short) 0,
                sequence,
                new SimpleRecord(TIMESTAMP_MS + sequence, new byte[1]));
    }

    private ProduceRequestData request(MemoryRecords records) {
        return Requests.produce(topic, Uuid.ZERO_UUID, 0, records);
    }

    private PartitionProduceResponse produce(MemoryRecords records) throws IOException {
        client.send(request(records), 11);
        return result();
    }

    private PartitionProduceResponse result() throws IOException {
        return client.receive(ProduceResponseData.class)
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0);
    }

    private static Errors error(PartitionProduceResponse result) {
        return Errors.forCode(result.errorCode());
    }
}
