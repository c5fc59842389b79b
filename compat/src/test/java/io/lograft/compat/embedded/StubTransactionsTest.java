package io.lograft.compat.embedded;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.grpc.GrpcStatus;
import io.lograft.proto.v1.Acknowledgement;
import io.lograft.proto.v1.ConsumedRecords;
import io.lograft.proto.v1.ErrorCode;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.OpenTransactionalProducerRequest;
import io.lograft.proto.v1.OpenTransactionalProducerResponse;
import io.lograft.proto.v1.Position;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.PublishTransactionRequest;
import io.lograft.proto.v1.PublishTransactionResponse;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeStart;
import io.lograft.proto.v1.TopicRecords;
import io.lograft.proto.v1.TransactionalProducerState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** PublishTransaction through generated stubs, with retries on other nodes. */
class StubTransactionsTest extends TransactionFixture {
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
    void concurrentAndLateRetriesCommitOnce() throws Exception {
        cluster.createTopic("second", 3);
        TransactionalProducerState state = open(topic, "second");
        List<String> expected = new ArrayList<>();
        PublishTransactionRequest previous = null;
        for (int i = 10; i < 40; i++) {
            expected.add("v" + i);
            PublishTransactionRequest request = request(state, "v" + i)
                    .addPublish(records("second", "v" + i))
                    .addAcknowledge(consumed("", i))
                    .build();
            List<Future<PublishTransactionResponse>> attempts = List.of(start(0, request), start(1, request));
            // An attempt that is cut short, and a delayed one of the transaction before.
            List<Future<PublishTransactionResponse>> strays = List.of(
                    start(2, request.toBuilder().setTimeoutMs(1 + i % 5).build()),
                    start(2, previous == null ? request : previous));
            PublishTransactionResponse response = attempts.get(0).get();
            assertFalse(response.hasError(), response::toString);
            assertEquals(response, attempts.get(1).get());
            assertEquals(response, publish(2, request));
            for (Future<PublishTransactionResponse> stray : strays) {
                assertFalse(stray.get().hasError() && stray.get().hasProducer(), "reported as aborted");
            }
            state = response.getProducer();
            previous = request;
        }
        assertEquals(expected, committed(topic));
        assertEquals(expected, committed("second"));
        assertEquals(
                40, cluster.admin().listGroupOffsets(topic).join().get(first).offset());
    }

    @Test
    void aUsedStateRefusesAnotherRequest() {
        TransactionalProducerState state = open(topic);
        PublishTransactionResponse committed = publish(0, request(state, "a").build());
        assertFalse(committed.hasError());
        for (PublishTransactionRequest.Builder other :
                List.of(request(state, "b"), request(state, "a").addAcknowledge(consumed("", 0)))) {
            PublishTransactionResponse refused = publish(1, other.build());
            assertEquals(
                    ErrorCode.ERROR_CODE_OUT_OF_ORDER_SEQUENCE,
                    refused.getError().getCode());
            assertFalse(refused.hasProducer());
        }
        assertEquals(
                committed, publish(2, request(state, "a").setTimeoutMs(20_000).build()));
        assertFalse(publish(0, request(committed.getProducer(), "b").build()).hasError());
        assertEquals(List.of("a", "b"), committed(topic));
    }

    @Test
    void ofTwoRequestsThatRaceWithOneStateOnlyOneIsWritten() throws Exception {
        TransactionalProducerState state = open(topic);
        List<String> confirmed = new ArrayList<>();
        for (int i = 10; i < 20; i++) {
            List<Future<PublishTransactionResponse>> racing = new ArrayList<>();
            for (int partition = 0; partition < 2; partition++) {
                PublishTransactionRequest.Builder request = request(state, i + "-" + partition);
                request.getPublishBuilder(0).getRecordsBuilder(0).setPartition(partition);
                racing.add(start(partition, request.build()));
            }
            int winner = racing.get(0).get().hasError() ? 1 : 0;
            assertTrue(racing.get(1 - winner).get().hasError());
            assertFalse(racing.get(winner).get().hasError());
            confirmed.add(i + "-" + winner);
            state = racing.get(winner).get().getProducer();
        }
        assertEquals(confirmed, committed(topic));
    }

    @Test
    void anAcknowledgementIsStoredWithALeaderEpoch() {
        PublishTransactionRequest.Builder input = request(open(topic), "input");
        input.getPublishBuilder(0).getRecordsBuilder(0).setPartition(0);
        TransactionalProducerState state = publish(0, input.build()).getProducer();
        assertFalse(publish(
                        1,
                        request(state, "output").addAcknowledge(consumed("", 0)).build())
                .hasError());
        awaitMarkers();
        assertEquals(
                cluster.admin().describeTopic(topic).join().partitions().get(0).leaderEpoch(),
                cluster.admin().listGroupOffsets(topic).join().get(first).leaderEpoch());
    }

    @Test
    void aRejectedAcknowledgementAbortsEveryAttempt() {
        PublishTransactionRequest request = request(open(topic), "aborted")
                .addAcknowledge(consumed("stranger", 0))
                .build();
        PublishTransactionResponse response = publish(0, request);
        assertEquals(ErrorCode.ERROR_CODE_UNKNOWN_MEMBER, response.getError().getCode());
        PublishTransactionResponse retry = publish(1, request);
        assertEquals(ErrorCode.ERROR_CODE_TRANSACTION_ABORTED, retry.getError().getCode());
        assertEquals(response.getProducer(), retry.getProducer());
        assertFalse(publish(2, request(retry.getProducer(), "next").build()).hasError());
        assertEquals(List.of("next"), committed(topic));
    }

    @Test
    void aRetryReportsTheCommitAfterItsTopicIsDeleted() {
        PublishTransactionRequest request = request(open(topic), "a").build();
        PublishTransactionResponse response = publish(0, request);
        assertFalse(response.hasError());
        cluster.admin().deleteTopic(topic).join();
        assertEquals(response, publish(1, request));
    }

    @Test
    void misuseWritesNothing() {
        TransactionalProducerState fenced = open(topic);
        TransactionalProducerState state = open(topic);
        PublishTransactionResponse response =
                publish(0, request(fenced, "fenced").build());
        assertEquals(ErrorCode.ERROR_CODE_FENCED_PRODUCER, response.getError().getCode());
        assertFalse(response.hasProducer());
        for (PublishTransactionRequest.Builder malformed : List.of(
                request(state, "x").clearProducer(),
                request(state, "x").clearPublish(),
                request(state, "x").setTimeoutMs(-1),
                request(state, "x").addPublish(records(topic, "x")),
                request(state, "x").addPublish(records("undeclared", "x")),
                request(state, "x").addAcknowledge(consumed("", -1)))) {
            assertEquals(
                    Status.Code.INVALID_ARGUMENT,
                    assertThrows(StatusRuntimeException.class, () -> publish(0, malformed.build()))
                            .getStatus()
                            .getCode());
        }
        PublishTransactionRequest.Builder misplaced = request(state, "x");
        misplaced.getPublishBuilder(0).addRecordsBuilder().setPartition(9);
        response = publish(0, misplaced.build());
        assertEquals(ErrorCode.ERROR_CODE_UNKNOWN_PARTITION, response.getError().getCode());
        assertFalse(publish(1, request(response.getProducer(), "a").build()).hasError());
        assertEquals(List.of("a"), committed(topic));
    }

    @Test
    void abortedRecordsAreReadOnlyOnRequest() throws Exception {
        TransactionalProducerState state =
                publish(0, request(open(topic), "a").build()).getProducer();
        assertTrue(publish(
                        0,
                        request(state, "aborted")
                                .addAcknowledge(consumed("stranger", 0))
                                .build())
                .hasError());
        awaitMarkers();
        assertEquals(List.of("a"), subscribe(false));
        assertEquals(List.of("a", "aborted"), subscribe(true));
        assertEquals(List.of("a"), read(topic, ConsumerConfig.of(Map.of("auto.offset.reset", "earliest"))));
    }

    /** The values, sorted. */
    private List<String> subscribe(boolean uncommitted) throws Exception {
        var stream = MessagingServiceGrpc.newBlockingV2Stub(channels.get(1))
                .withDeadlineAfter(LIMIT)
                .subscribe();
        stream.write(SubscribeRequest.newBuilder()
                .setStart(SubscribeStart.newBuilder()
                        .setTopic(topic)
                        .setReadUncommitted(uncommitted)
                        .setStart(Position.newBuilder().setEarliest(true))
                        .setStop(Position.newBuilder().setLatest(true)))
                .build());
        assertEquals(!uncommitted, stream.read().getStarted().getReadCommitted());
        List<String> values = new ArrayList<>();
        while (stream.hasNext()) {
            stream.read()
                    .getRecords()
                    .getRecordsList()
                    .forEach(record -> values.add(record.getValue().toStringUtf8()));
        }
        return values.stream().sorted().toList();
    }

    private TransactionalProducerState open(String... topics) {
        OpenTransactionalProducerRequest request = OpenTransactionalProducerRequest.newBuilder()
                .setTransactionalId(topic)
                .addAllTopics(List.of(topics))
                .build();
        return await().atMost(LIMIT)
                .until(
                        () -> MessagingServiceGrpc.newBlockingStub(channels.get(0))
                                .openTransactionalProducer(request),
                        OpenTransactionalProducerResponse::hasProducer)
                .getProducer();
    }

    private PublishTransactionResponse publish(int node, PublishTransactionRequest request) {
        return MessagingServiceGrpc.newBlockingStub(channels.get(node)).publishTransaction(request);
    }

    private Future<PublishTransactionResponse> start(int node, PublishTransactionRequest request) {
        return MessagingServiceGrpc.newFutureStub(channels.get(node)).publishTransaction(request);
    }

    private PublishTransactionRequest.Builder request(TransactionalProducerState state, String value) {
        return PublishTransactionRequest.newBuilder().setProducer(state).addPublish(records(topic, value));
    }

    private static TopicRecords.Builder records(String name, String value) {
        return TopicRecords.newBuilder()
                .setTopic(name)
                .addRecords(PublishRecord.newBuilder().setValue(ByteString.copyFromUtf8(value)));
    }

    private ConsumedRecords.Builder consumed(String memberId, long offset) {
        return ConsumedRecords.newBuilder()
                .setGroup(topic)
                .setTopic(topic)
                .setMemberId(memberId)
                .addRecords(Acknowledgement.newBuilder().setOffset(offset));
    }
}
