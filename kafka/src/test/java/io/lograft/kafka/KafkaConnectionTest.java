package io.lograft.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.metadata.image.FeatureLevel;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaConnectionTest {
    private final ScriptedBroker broker = new ScriptedBroker();
    private final ScriptedClient client = broker.connect();

    private static ProduceRequestData produce(int partition, int acks) {
        var topic = new ProduceRequestData.TopicProduceData().setName(ScriptedBroker.TOPIC);
        topic.partitionData()
                .add(new ProduceRequestData.PartitionProduceData()
                        .setIndex(partition)
                        .setRecords(MemoryRecords.readableRecords(ScriptedLogs.batch(10))));
        var request = new ProduceRequestData().setAcks((short) acks).setTimeoutMs(1_000);
        request.topicData().add(topic);
        return request;
    }

    private ProduceReply nextAppend() {
        return broker.next("produce").argument(ProduceReply.class);
    }

    private ProduceResponseData.PartitionProduceResponse produced() {
        return client.response(new ProduceResponseData())
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0);
    }

    @Test
    void produceRequestsRunTogetherAndAreAnsweredInOrder() {
        client.request(produce(0, -1), 11);
        client.request(produce(1, -1), 11);
        ProduceReply first = nextAppend();
        ProduceReply second = nextAppend();

        broker.run(() -> second.onAppended(20));
        assertFalse(client.hasResponse());
        broker.run(() -> first.onAppended(10));

        assertEquals(10, produced().baseOffset());
        assertEquals(20, produced().baseOffset());
    }

    @Test
    void anotherRequestWaitsForTheProduceRequestsBeforeItAndEndsPipelining() {
        client.request(produce(0, -1), 11);
        client.request(new HeartbeatRequestData().setGroupId("billing"), 4);
        ProduceReply append = nextAppend();
        assertEquals(List.of(), broker.pendingCalls());
        assertFalse(client.isRead());

        broker.run(() -> append.onAppended(0));

        assertEquals(0, produced().baseOffset());
        assertEquals(
                "billing", broker.next("serve").argument(MemberRequest.class).group());
    }

    @Test
    void aFailureWithoutAcksClosesTheConnectionAndASuccessSendsNothing() {
        client.request(produce(0, 0), 11);
        broker.run(() -> nextAppend().onAppended(0));
        assertNull(client.closed());

        client.request(produce(0, 0), 11);
        broker.run(() -> nextAppend().onError(ErrorCode.NOT_LEADER, "moved", LeaderHint.UNKNOWN));

        assertFalse(client.hasResponse());
        assertTrue(
                client.closed().message().contains("NOT_LEADER_OR_FOLLOWER"),
                client.closed().message());
    }

    @ParameterizedTest
    @CsvSource({
        "UNKNOWN_OUTCOME, 11, REQUEST_TIMED_OUT",
        "THROTTLED, 11, NOT_ENOUGH_REPLICAS",
        "DUPLICATE_SEQUENCE, 11, OUT_OF_ORDER_SEQUENCE_NUMBER",
        "CORRUPT_BATCH, 11, INVALID_RECORD",
        "DISK_FULL, 4, KAFKA_STORAGE_ERROR",
        "DISK_FULL, 3, NOT_LEADER_OR_FOLLOWER",
        "SHUTTING_DOWN, 11, NOT_LEADER_OR_FOLLOWER"
    })
    void aFailedAppendGetsAnErrorThatTheProducerCanActOn(ErrorCode failure, int version, Errors expected) {
        client.request(produce(0, -1), version);
        broker.run(() -> nextAppend().onError(failure, "why", LeaderHint.UNKNOWN));

        assertEquals(expected, Errors.forCode(produced().errorCode()));
    }

    @Test
    void invalidAcksAppendNothing() {
        client.request(produce(0, 2), 11);

        assertEquals(Errors.INVALID_REQUIRED_ACKS.code(), produced().errorCode());
        assertEquals(List.of(), broker.pendingCalls());
    }

    @Test
    void aClientFromTheFutureLearnsTheVersionsFromAResponseOfVersionZero() {
        client.sendFrame(header(ApiKeys.API_VERSIONS, 99));

        ByteBuffer frame = client.frame();
        assertEquals(7, frame.getInt());
        var response = new ApiVersionsResponseData(new ByteBufferAccessor(frame), (short) 0);
        assertEquals(Errors.UNSUPPORTED_VERSION.code(), response.errorCode());
        assertNotNull(response.apiKeys().find(ApiKeys.API_VERSIONS.id));
        assertNull(client.closed());
    }

    @ParameterizedTest
    @CsvSource({"METADATA, 99, UNSUPPORTED_VERSION", "VOTE, 0, UNSUPPORTED_VERSION", "JOIN_GROUP, 5, INVALID_REQUEST"})
    void aRequestThatCannotBeParsedClosesOnlyItsConnection(ApiKeys api, int version, ErrorCode reason) {
        ScriptedClient other = broker.connect();
        client.sendFrame(header(api, version));

        assertEquals(reason, client.closed().code());
        assertEquals(
                0,
                other.call(new ApiVersionsRequestData(), 2, new ApiVersionsResponseData())
                        .errorCode());
    }

    private static ByteBuffer header(ApiKeys api, int version) {
        return ByteBuffer.allocate(10)
                .putShort(api.id)
                .putShort((short) version)
                .putInt(7)
                .putShort((short) -1)
                .flip();
    }

    @Test
    void aClusterBelowTheFeatureLevelNamesTheUpgrade() {
        ScriptedClient early = new ScriptedBroker(FeatureLevel.KAFKA_PROTOCOL - 1).connect();
        early.request(new ApiVersionsRequestData(), 2);

        assertTrue(
                early.closed().message().contains("lograft feature upgrade"),
                early.closed().message());
    }

    @Test
    void aDisconnectWithRequestsInProgressReleasesTheirMemory() {
        client.request(produce(0, -1), 11);
        client.request(new HeartbeatRequestData().setGroupId("billing"), 4);
        assertTrue(broker.memory.produce().usedBytes() > 0);

        client.disconnect();
        broker.run(() -> nextAppend().onAppended(0));

        assertEquals(0, broker.memory.produce().usedBytes());
        assertEquals(0, broker.memory.connections().bytesInFlight());
        assertEquals(List.of(), broker.pendingCalls());
        assertFalse(client.hasResponse());
    }
}
