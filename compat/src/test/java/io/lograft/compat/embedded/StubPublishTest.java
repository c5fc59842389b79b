package io.lograft.compat.embedded;

import static io.lograft.proto.v1.ErrorCode.ERROR_CODE_DUPLICATE_SEQUENCE;
import static io.lograft.proto.v1.ErrorCode.ERROR_CODE_INVALID_BATCH;
import static io.lograft.proto.v1.ErrorCode.ERROR_CODE_INVALID_REQUEST;
import static io.lograft.proto.v1.ErrorCode.ERROR_CODE_OUT_OF_ORDER_SEQUENCE;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.lograft.client.ConfigTarget;
import io.lograft.client.grpc.GrpcStatus;
import io.lograft.proto.v1.ErrorCode;
import io.lograft.proto.v1.Header;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.OpenProducerRequest;
import io.lograft.proto.v1.OpenProducerResponse;
import io.lograft.proto.v1.ProducerState;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.PublishResponse;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Publish with a producer confirms only what is stored, and writes nothing of a request that has an invalid record. */
class StubPublishTest extends TransactionFixture {
    private final List<ManagedChannel> channels = new ArrayList<>();

    @BeforeAll
    void connect() {
        for (String node : cluster.bootstrapServers().split(",", -1)) {
            channels.add(ManagedChannelBuilder.forTarget(node)
                    .intercept(MetadataUtils.newAttachHeadersInterceptor(GrpcStatus.inBand(new Metadata())))
                    .usePlaintext()
                    .build());
        }
    }

    @AfterAll
    void disconnect() {
        channels.forEach(ManagedChannel::shutdownNow);
    }

    @Test
    void aUsedStateRefusesOtherRecordsThroughAnyNodeAndAfterAFailover() {
        configure(Map.of("compression.type", "zstd"));
        ProducerState state = open();
        PublishRecord.Builder order = record(0, "order").setTimestampMs(System.currentTimeMillis());
        PublishResponse written = publish(0, state, order);
        assertTrue(written.hasProducer(), written::toString);

        for (int node = 0; node < channels.size(); node++) {
            assertOnlyARetryPasses(node, state, order, written);
        }
        // One of them is the partition's leader, and one the coordinator.
        for (int broker = 1; broker <= channels.size(); broker++) {
            cluster.stopBroker(broker);
            try {
                assertOnlyARetryPasses(broker % channels.size(), state, order, written);
            } finally {
                cluster.startBroker(broker);
                channels.get(broker - 1).resetConnectBackoff();
            }
        }
        assertEquals(List.of("order"), read(topic, readCommitted()));
    }

    private void assertOnlyARetryPasses(
            int node, ProducerState state, PublishRecord.Builder order, PublishResponse written) {
        for (PublishRecord.Builder other : List.of(
                order.clone().setValue(ByteString.copyFromUtf8("other")),
                order.clone().setKey(ByteString.EMPTY),
                order.clone().addHeaders(Header.newBuilder().setName("h")),
                order.clone().setTimestampMs(order.getTimestampMs() + 1))) {
            assertRefused(publish(node, state, other), ERROR_CODE_OUT_OF_ORDER_SEQUENCE);
        }
        assertRefused(publish(node, state, record(1, "elsewhere")), ERROR_CODE_OUT_OF_ORDER_SEQUENCE);
        assertRefused(
                publish(node, state, order, record(1, "more")),
                ERROR_CODE_OUT_OF_ORDER_SEQUENCE,
                ERROR_CODE_OUT_OF_ORDER_SEQUENCE);
        assertEquals(written, publish(node, state, order));
    }

    @Test
    void aUsedStateWhoseRecordsAreDeletedConfirmsNothing() {
        ProducerState state = open();
        ProducerState next = publish(0, state, record(0, "first")).getProducer();
        assertTrue(publish(0, next, record(0, "second")).hasProducer());
        cluster.admin().deleteRecords(first, 1).join();
        assertRefused(publish(1, state, record(0, "first")), ERROR_CODE_DUPLICATE_SEQUENCE);
        assertRefused(publish(1, state, record(0, "other")), ERROR_CODE_OUT_OF_ORDER_SEQUENCE);
    }

    @Test
    void aRecordThatBreaksItsSchemaKeepsTheOtherPartitionsUnwritten() {
        int id = cluster.admin()
                .schemas()
                .register(
                        topic + "-value",
                        Schema.newBuilder()
                                .setType(SchemaType.SCHEMA_TYPE_JSON)
                                .setText("{\"type\":\"integer\"}")
                                .build())
                .join()
                .getRegistered()
                .getId();
        configure(Map.of("value.schema.validation", "content"));
        ByteString frame = ByteString.copyFrom(ByteBuffer.allocate(5).putInt(1, id));
        PublishRecord.Builder valid = record(0, "").setValue(frame.concat(ByteString.copyFromUtf8("5")));
        PublishRecord.Builder invalid = record(1, "").setValue(frame.concat(ByteString.copyFromUtf8("true")));

        assertRefused(publish(0, open(), valid, invalid), ERROR_CODE_INVALID_REQUEST, ERROR_CODE_INVALID_BATCH);
        assertEquals(List.of(), read(topic, readCommitted()));
        assertTrue(publish(0, open(), valid, valid.clone().setPartition(1)).hasProducer());
    }

    @Test
    void aRecordThatBreaksATopicRuleKeepsTheOtherPartitionsUnwritten() {
        configure(Map.of("cleanup.policy", "compact"));
        PublishRecord.Builder valid = record(0, "a").setKey(ByteString.EMPTY);
        Header badDelay = Header.newBuilder()
                .setName("lograft-delay-ms")
                .setValue(ByteString.copyFromUtf8("soon"))
                .build();
        for (PublishRecord.Builder invalid :
                List.of(record(1, "no key"), valid.clone().setPartition(1).addHeaders(badDelay))) {
            assertRefused(publish(0, open(), valid, invalid), ERROR_CODE_INVALID_REQUEST, ERROR_CODE_INVALID_BATCH);
        }
        assertEquals(List.of(), read(topic, readCommitted()));
    }

    @Test
    void aRetryIsConfirmedAlthoughTheTopicWouldRefuseItsRecordsByNow() {
        ProducerState state = open();
        PublishResponse written = publish(0, state, record(0, "a"), record(1, "b"));
        assertTrue(written.hasProducer());
        configure(Map.of("cleanup.policy", "compact"));
        assertEquals(written, publish(1, state, record(0, "a"), record(1, "b")));
    }

    private void configure(Map<String, String> settings) {
        cluster.admin()
                .alterConfig(ConfigTarget.topic(topic), settings, List.of())
                .join();
    }

    private static void assertRefused(PublishResponse response, ErrorCode... codes) {
        assertEquals(
                List.of(codes),
                response.getStatusesList().stream()
                        .map(status -> status.getError().getCode())
                        .toList(),
                response::toString);
        assertFalse(response.hasProducer());
    }

    private ProducerState open() {
        OpenProducerRequest request =
                OpenProducerRequest.newBuilder().setTopic(topic).build();
        return await().atMost(LIMIT)
                .until(() -> stub(0).openProducer(request), OpenProducerResponse::hasProducer)
                .getProducer();
    }

    private PublishResponse publish(int node, ProducerState state, PublishRecord.Builder... records) {
        PublishRequest.Builder request =
                PublishRequest.newBuilder().setTopic(topic).setProducer(state);
        Stream.of(records).forEach(request::addRecords);
        return await().pollDelay(Duration.ZERO)
                .atMost(LIMIT)
                .until(
                        () -> stub(node).publish(request.build()),
                        response -> response.getStatusesList().stream()
                                .noneMatch(status -> status.getError().getRetriable()));
    }

    private MessagingServiceGrpc.MessagingServiceBlockingStub stub(int node) {
        return MessagingServiceGrpc.newBlockingStub(channels.get(node)).withWaitForReady();
    }

    private static PublishRecord.Builder record(int partition, String value) {
        return PublishRecord.newBuilder().setPartition(partition).setValue(ByteString.copyFromUtf8(value));
    }
}
