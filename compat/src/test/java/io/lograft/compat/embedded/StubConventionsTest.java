package io.lograft.compat.embedded;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.protobuf.ByteString;
import com.google.rpc.ErrorInfo;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ClientStreamTracer;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.client.ConfigTarget;
import io.lograft.client.PartitionDescription;
import io.lograft.client.core.Failures;
import io.lograft.client.grpc.GrpcStatus;
import io.lograft.client.grpc.MethodTable;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.v1.AdminServiceGrpc;
import io.lograft.proto.v1.BatchLogServiceGrpc;
import io.lograft.proto.v1.ClusterServiceGrpc;
import io.lograft.proto.v1.CommitOffsetsRequest;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import io.lograft.proto.v1.DeleteGroupRequest;
import io.lograft.proto.v1.DeleteOffsetsRequest;
import io.lograft.proto.v1.DeleteRecordsPartition;
import io.lograft.proto.v1.DeleteRecordsRequest;
import io.lograft.proto.v1.DescribeGroupRequest;
import io.lograft.proto.v1.DescribeProducersRequest;
import io.lograft.proto.v1.DescribeTopicsRequest;
import io.lograft.proto.v1.FetchData;
import io.lograft.proto.v1.FetchOffsetsRequest;
import io.lograft.proto.v1.FetchRequest;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.GroupServiceGrpc;
import io.lograft.proto.v1.Header;
import io.lograft.proto.v1.ListGroupsRequest;
import io.lograft.proto.v1.ListOffsetsPartition;
import io.lograft.proto.v1.ListOffsetsRequest;
import io.lograft.proto.v1.ListOffsetsResult;
import io.lograft.proto.v1.ListTransactionsRequest;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.OpenProducerRequest;
import io.lograft.proto.v1.OpenTransactionalProducerRequest;
import io.lograft.proto.v1.PartitionProducers;
import io.lograft.proto.v1.Position;
import io.lograft.proto.v1.ProducerState;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.PublishResponse;
import io.lograft.proto.v1.PublishStatus;
import io.lograft.proto.v1.PublishStreamRequest;
import io.lograft.proto.v1.PublishTransactionRequest;
import io.lograft.proto.v1.ReceivedRecord;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeStart;
import io.lograft.proto.v1.TopicPartitions;
import io.lograft.proto.v1.TopicRecords;
import io.lograft.proto.v1.TransactionServiceGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What a program with only a generated stub can expect of any node. */
class StubConventionsTest extends TransactionFixture {
    private static final Path SERVICE_CONFIG = Path.of("../proto/src/main/protobuf/lograft/v1/service_config.json");
    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    private static final String OTHER_TRACE = "00-0af7651916cd43dd8448eb211c80319c-00f067aa0ba902b7-01";

    private final List<ManagedChannel> channels = new ArrayList<>();

    @BeforeAll
    void connect() {
        IntStream.range(0, 3).forEach(node -> open(to(node)));
    }

    @AfterAll
    void disconnect() {
        channels.forEach(ManagedChannel::shutdownNow);
    }

    @Test
    void aRequestThatFailsAsAWholeEndsWithAStatusAndDetails() throws Exception {
        assertFails(
                Status.Code.NOT_FOUND,
                ErrorCode.UNKNOWN_TOPIC,
                () -> stub(0).publish(request("a").setTopic("missing").build()));
        assertFails(
                Status.Code.NOT_FOUND,
                ErrorCode.UNKNOWN_TOPIC,
                () -> stub(1).openProducer(OpenProducerRequest.newBuilder()
                        .setTopic("missing")
                        .build()));
        assertFails(
                Status.Code.NOT_FOUND,
                ErrorCode.UNKNOWN_TOPIC,
                () -> ClusterServiceGrpc.newBlockingStub(channels.get(0))
                        .describeTopics(DescribeTopicsRequest.newBuilder()
                                .addNames("missing")
                                .build()));
        assertFails(Status.Code.ALREADY_EXISTS, ErrorCode.TOPIC_EXISTS, () -> createTopicAgain(channels.get(2)));
        assertFails(
                Status.Code.INVALID_ARGUMENT,
                ErrorCode.BATCH_TOO_LARGE,
                () -> stub(0).publish(request("x".repeat(2 << 20)).build()));

        PublishResponse partly =
                stub(0).publish(request("a", "x".repeat(2 << 20)).build());
        assertEquals(
                List.of(false, true),
                partly.getStatusesList().stream().map(PublishStatus::hasError).toList());
    }

    @Test
    void aCallerThatAsksForItAndTheJavaClientOfEarlierReleasesGetErrorsInBand() throws Exception {
        Channel asking = with(channels.get(0), "lograft-errors", "in-band");
        Channel released = open(to(0).userAgent("any-client-id").flowControlWindow(4 << 20));

        for (Channel channel : List.of(asking, released)) {
            assertEquals(
                    ErrorCode.TOPIC_EXISTS,
                    Failures.code(createTopicAgain(channel).getError()));
        }
        PublishRequest missing = request("a").setTopic("missing").build();
        assertTrue(stub(asking).publish(missing).getStatuses(0).hasError());
        assertThrows(StatusException.class, () -> stub(released).publish(missing));
    }

    @Test
    void theServiceConfigRetriesExactlyTheRetriableErrorsOfExistingCalls() throws IOException {
        Map<?, ?> method = (Map<?, ?>) ((List<?>) serviceConfig().get("methodConfig")).get(0);
        List<?> retried = (List<?>) ((Map<?, ?>) method.get("retryPolicy")).get("retryableStatusCodes");

        for (ErrorCode code : ErrorCode.values()) {
            assertEquals(code.retriable(), retried.contains(GrpcStatus.nameOf(code)), code::name);
        }
        for (Object each : (List<?>) method.get("name")) {
            Map<?, ?> name = (Map<?, ?>) each;
            assertNotNull(
                    MethodTable.ofPublicApi().call(new CallType<>(name.get("service") + "/" + name.get("method"))));
        }
    }

    @Test
    void aRetryWritesOnlyRecordsThatCannotBeDuplicated() throws Exception {
        var retry = stub(with(channels.get(0), "grpc-previous-rpc-attempts", "1"));

        com.google.rpc.Status refused = assertFails(
                Status.Code.DEADLINE_EXCEEDED,
                ErrorCode.UNKNOWN_OUTCOME,
                () -> retry.publish(request("plain").build()));
        retry.publish(identified("identified").build());
        retry.publish(request("sequenced").setProducer(producer()).build());

        assertEquals(1, refused.getDetailsCount(), "no advice to retry");
        assertEquals(List.of("identified", "sequenced"), read(topic, readCommitted()));
    }

    @Test
    void theServiceConfigRepeatsAPublishWithIdsAndShowsTheErrorOfOneWithout() throws Exception {
        cluster.admin()
                .alterConfig(ConfigTarget.topic(topic), Map.of("min.insync.replicas", "3"), List.of())
                .join();
        AtomicInteger attempts = new AtomicInteger();
        ClientStreamTracer.Factory counter = new ClientStreamTracer.Factory() {
            @Override
            public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
                attempts.set(info.getPreviousAttempts() + 1);
                return new ClientStreamTracer() {};
            }
        };
        Channel channel = open(to(0).defaultServiceConfig(serviceConfig()));
        Function<PublishRequest.Builder, Future<PublishResponse>> publish = request -> ClientCalls.futureUnaryCall(
                channel.newCall(
                        MessagingServiceGrpc.getPublishMethod(), CallOptions.DEFAULT.withStreamTracerFactory(counter)),
                request.build());

        Future<PublishResponse> repeated;
        cluster.stopBroker(3);
        try {
            assertThrows(
                    ExecutionException.class, publish.apply(request("plain").setTimeoutMs(200))::get);
            assertEquals(1, attempts.get());
            repeated = publish.apply(identified("once").setTimeoutMs(3_000));
            await().atMost(LIMIT).until(() -> attempts.get() > 1);
        } finally {
            cluster.startBroker(3);
            channels.get(2).resetConnectBackoff();
        }

        assertFalse(repeated.get().getStatuses(0).hasError());
        assertEquals(1, Collections.frequency(read(topic, readCommitted()), "once"));
    }

    @Test
    void everyNodeServesTheCallsOnGroups() throws Exception {
        for (int node = 0; node < 3; node++) {
            for (int other = 0; other < 3; other++) {
                String group = topic + node + other;
                GroupOffset.Builder offset = GroupOffset.newBuilder()
                        .setTopicId(topicId())
                        .setOffset(0)
                        .setMetadata(group);
                assertEquals(
                        0,
                        groups(node)
                                .commitOffsets(CommitOffsetsRequest.newBuilder()
                                        .setGroup(group)
                                        .addOffsets(offset)
                                        .build())
                                .getRefusedCount());
                assertEquals(
                        group,
                        groups(other)
                                .fetchOffsets(FetchOffsetsRequest.newBuilder()
                                        .setGroup(group)
                                        .build())
                                .getOffsets(0)
                                .getMetadata());
                assertEquals(
                        group,
                        groups(other)
                                .describeGroup(DescribeGroupRequest.newBuilder()
                                        .setGroup(group)
                                        .build())
                                .getGroup());
            }
        }
        for (int node = 0; node < 3; node++) {
            var stub = groups(node);
            assertEquals(
                    9 - 3 * node,
                    stub.listGroups(ListGroupsRequest.getDefaultInstance()).getGroupsList().stream()
                            .filter(group -> group.getGroup().startsWith(topic))
                            .count());
            for (int other = 0; other < 3; other++) {
                String group = topic + node + other;
                stub.deleteOffsets(DeleteOffsetsRequest.newBuilder()
                        .setGroup(group)
                        .addPartitions(TopicPartitions.newBuilder()
                                .setTopicId(topicId())
                                .addPartitions(1))
                        .build());
                stub.deleteGroup(DeleteGroupRequest.newBuilder().setGroup(group).build());
                assertFails(
                        Status.Code.NOT_FOUND,
                        ErrorCode.UNKNOWN_GROUP,
                        () -> stub.describeGroup(DescribeGroupRequest.newBuilder()
                                .setGroup(group)
                                .build()));
            }
        }
    }

    @Test
    void everyNodeServesTheCallsOnPartitionsAndTransactions() throws Exception {
        PublishRequest.Builder records = request("a", "b", "c", "d").setProducer(producer());
        records.getRecordsBuilder(3).setPartition(1);
        stub(0).publish(records.build());
        List<String> ids = IntStream.range(0, 6).mapToObj(i -> topic + i).toList();
        for (String id : ids) {
            stub(0).openTransactionalProducer(OpenTransactionalProducerRequest.newBuilder()
                    .setTransactionalId(id)
                    .build());
        }

        for (int node = 0; node < 3; node++) {
            var logs = BatchLogServiceGrpc.newBlockingStub(channels.get(node)).withWaitForReady();
            var transactions =
                    TransactionServiceGrpc.newBlockingStub(channels.get(node)).withWaitForReady();
            ListOffsetsPartition.Builder end =
                    ListOffsetsPartition.newBuilder().setTopicId(topicId()).setLatest(true);

            assertEquals(
                    List.of(1L, 3L),
                    logs
                            .listOffsets(ListOffsetsRequest.newBuilder()
                                    .addPartitions(end.setPartition(1)
                                            .setLeaderEpoch(partition(1).leaderEpoch()))
                                    .addPartitions(end.setPartition(0)
                                            .setLeaderEpoch(partition(0).leaderEpoch()))
                                    .build())
                            .getResultsList()
                            .stream()
                            .map(ListOffsetsResult::getOffset)
                            .toList());
            assertEquals(
                    node + 1,
                    logs.deleteRecords(DeleteRecordsRequest.newBuilder()
                                    .addPartitions(DeleteRecordsPartition.newBuilder()
                                            .setTopicId(topicId())
                                            .setLeaderEpoch(partition(0).leaderEpoch())
                                            .setBeforeOffset(node + 1))
                                    .build())
                            .getResults(0)
                            .getLogStartOffset());
            assertEquals(
                    List.of(1, 1),
                    transactions
                            .describeProducers(DescribeProducersRequest.newBuilder()
                                    .addPartitions(TopicPartitions.newBuilder()
                                            .setTopicId(topicId())
                                            .addPartitions(0)
                                            .addPartitions(1))
                                    .build())
                            .getPartitionsList()
                            .stream()
                            .map(PartitionProducers::getProducersCount)
                            .toList());
            assertEquals(
                    ids,
                    transactions
                            .listTransactions(ListTransactionsRequest.newBuilder()
                                    .setPattern(topic + ".*")
                                    .build())
                            .getTransactionsList()
                            .stream()
                            .map(one -> one.getProducer().getTransactionalId())
                            .toList());
        }
    }

    @Test
    void gzipWorksInBothDirectionsAndTheTopicsCodecIsStored() throws Exception {
        cluster.admin()
                .alterConfig(ConfigTarget.topic(topic), Map.of("compression.type", "zstd"), List.of())
                .join();
        byte[] noise = new byte[200_000];
        new Random(1).nextBytes(noise);
        List<String> values = List.of("a", "b".repeat(500_000), HexFormat.of().formatHex(noise));
        AtomicLong wireBytes = new AtomicLong();
        CallOptions counted = CallOptions.DEFAULT
                .withCompression("gzip")
                .withStreamTracerFactory(new ClientStreamTracer.Factory() {
                    @Override
                    public ClientStreamTracer newClientStreamTracer(
                            ClientStreamTracer.StreamInfo info, Metadata headers) {
                        return new ClientStreamTracer() {
                            @Override
                            public void inboundWireSize(long bytes) {
                                wireBytes.addAndGet(bytes);
                            }
                        };
                    }
                });

        var stream = stub(1).withCompression("gzip").publishStream();
        for (String value : values) {
            stub(0).withCompression("gzip").publish(request(value).build());
            stream.write(PublishStreamRequest.newBuilder()
                    .setTopic(topic)
                    .addRecords(record(value))
                    .build());
            assertFalse(stream.read().getStatuses(0).hasError());
        }
        stream.halfClose();

        assertEquals(
                values.stream().flatMap(value -> Stream.of(value, value)).toList(),
                subscribe(counted, SubscribeStart.newBuilder()).stream()
                        .map(record -> record.getValue().toStringUtf8())
                        .toList());
        assertTrue(wireBytes.get() < 600_000, wireBytes::toString);
        var fetch = BatchLogServiceGrpc.newBlockingV2Stub(
                        channels.get(partition(0).leader() - 1))
                .fetch();
        fetch.write(FetchRequest.newBuilder()
                .setCreditBytes(1 << 20)
                .addSubscribe(io.lograft.proto.v1.Subscribe.newBuilder()
                        .setSubscriptionId(1)
                        .setTopicId(topicId())
                        .setLeaderEpoch(partition(0).leaderEpoch())
                        .setLastEpoch(-1))
                .build());
        FetchData data = fetch.read().getData(0);
        assertFalse(data.hasError(), data::toString);
        assertEquals(
                Compression.ZSTD,
                RecordBatch.of(data.getBatches().asReadOnlyByteBuffer()).compression());
        fetch.cancel("done", null);
    }

    @Test
    void anOversizedRequestIsNotMistakenForThrottling() throws Exception {
        PublishRequest huge = request("x".repeat(70 << 20)).build();
        PublishRequest crowded = request()
                .addAllRecords(Collections.nCopies(250_001, PublishRecord.getDefaultInstance()))
                .build();

        assertFails(Status.Code.INVALID_ARGUMENT, ErrorCode.REQUEST_TOO_LARGE, () -> stub(0).publish(huge));
        assertFails(
                Status.Code.INVALID_ARGUMENT,
                ErrorCode.REQUEST_TOO_LARGE,
                () -> stub(0).withCompression("gzip").publish(huge));
        assertFails(Status.Code.INVALID_ARGUMENT, ErrorCode.REQUEST_TOO_LARGE, () -> stub(0).publish(crowded));
        assertFalse(stub(0).publish(request("a").build()).getStatuses(0).hasError());
    }

    @Test
    void theTraceContextReachesTheRecordsAndMayDifferOnARetry() throws Exception {
        var traced = stub(with(with(channels.get(0), "traceparent", TRACE), "tracestate", "a=b"));
        var retraced = stub(with(channels.get(1), "traceparent", OTHER_TRACE));
        PublishRequest sequenced = request("sequenced").setProducer(producer()).build();
        PublishTransactionRequest transaction = PublishTransactionRequest.newBuilder()
                .setProducer(stub(0).openTransactionalProducer(OpenTransactionalProducerRequest.newBuilder()
                                .setTransactionalId(topic)
                                .addTopics(topic)
                                .build())
                        .getProducer())
                .addPublish(TopicRecords.newBuilder().setTopic(topic).addRecords(record("transactional")))
                .build();

        PublishResponse written = traced.publish(sequenced);
        assertEquals(written, retraced.publish(sequenced));
        assertEquals(written, stub(2).publish(sequenced));
        assertEquals(traced.publishTransaction(transaction), retraced.publishTransaction(transaction));
        traced.publish(request()
                .addRecords(record("own")
                        .addHeaders(
                                Header.newBuilder().setName("traceparent").setValue(ByteString.copyFromUtf8("own"))))
                .build());
        stub(with(channels.get(0), "traceparent", "malformed"))
                .publish(request("untraced").build());
        var stream = retraced.publishStream();
        stream.write(PublishStreamRequest.newBuilder()
                .setTopic(topic)
                .addRecords(record("streamed"))
                .build());
        assertFalse(stream.read().getStatuses(0).hasError());
        stream.halfClose();
        awaitMarkers();

        assertEquals(
                List.of(List.of(TRACE, "a=b"), List.of(TRACE, "a=b"), List.of("own"), List.of(), List.of(OTHER_TRACE)),
                subscribe(CallOptions.DEFAULT, SubscribeStart.newBuilder()).stream()
                        .map(record -> record.getHeadersList().stream()
                                .map(header -> header.getValue().toStringUtf8())
                                .toList())
                        .toList());
    }

    private static com.google.rpc.Status assertFails(Status.Code status, ErrorCode code, Executable call)
            throws IOException {
        StatusException failed = asStatus(assertThrows(Exception.class, call));
        assertEquals(status, failed.getStatus().getCode(), failed::toString);
        com.google.rpc.Status details = StatusProto.fromThrowable(failed);
        assertEquals(failed.getStatus().getDescription(), details.getMessage());
        assertEquals(code.name(), details.getDetails(0).unpack(ErrorInfo.class).getReason());
        return details;
    }

    private static StatusException asStatus(Exception failed) {
        return Status.fromThrowable(failed).asException(Status.trailersFromThrowable(failed));
    }

    private List<ReceivedRecord> subscribe(CallOptions options, SubscribeStart.Builder start) throws Exception {
        var stream = ClientCalls.blockingBidiStreamingCall(
                channels.get(2), MessagingServiceGrpc.getSubscribeMethod(), options.withWaitForReady());
        stream.write(SubscribeRequest.newBuilder()
                .setStart(start.setTopic(topic)
                        .setStart(Position.newBuilder().setEarliest(true))
                        .setStop(Position.newBuilder().setLatest(true)))
                .build());
        List<ReceivedRecord> records = new ArrayList<>();
        while (stream.hasNext()) {
            records.addAll(stream.read().getRecords().getRecordsList());
        }
        return records;
    }

    private CreateTopicResponse createTopicAgain(Channel channel) {
        return AdminServiceGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .createTopic(CreateTopicRequest.newBuilder()
                        .setName(topic)
                        .setPartitions(1)
                        .setReplicationFactor(1)
                        .build());
    }

    private ProducerState producer() {
        return MessagingServiceGrpc.newBlockingStub(channels.get(0))
                .openProducer(OpenProducerRequest.newBuilder().setTopic(topic).build())
                .getProducer();
    }

    private PartitionDescription partition(int index) {
        return cluster.admin().describeTopic(topic).join().partitions().get(index);
    }

    private ByteString topicId() {
        return ByteString.copyFrom(
                cluster.admin().describeTopic(topic).join().id().toBytes());
    }

    private PublishRequest.Builder request(String... values) {
        return PublishRequest.newBuilder()
                .setTopic(topic)
                .addAllRecords(
                        Stream.of(values).map(value -> record(value).build()).toList());
    }

    private PublishRequest.Builder identified(String value) {
        return request().addRecords(record(value).setMessageId(value));
    }

    private static PublishRecord.Builder record(String value) {
        return PublishRecord.newBuilder().setPartition(0).setValue(ByteString.copyFromUtf8(value));
    }

    private static Map<String, ?> serviceConfig() throws IOException {
        return new Gson()
                .fromJson(
                        Files.readString(SERVICE_CONFIG),
                        new com.google.gson.reflect.TypeToken<Map<String, Object>>() {});
    }

    private GroupServiceGrpc.GroupServiceBlockingStub groups(int node) {
        return GroupServiceGrpc.newBlockingStub(channels.get(node)).withWaitForReady();
    }

    private MessagingServiceGrpc.MessagingServiceBlockingV2Stub stub(int node) {
        return stub(channels.get(node));
    }

    private static MessagingServiceGrpc.MessagingServiceBlockingV2Stub stub(Channel channel) {
        return MessagingServiceGrpc.newBlockingV2Stub(channel).withWaitForReady();
    }

    private static Channel with(Channel channel, String name, String value) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value);
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private NettyChannelBuilder to(int node) {
        return NettyChannelBuilder.forTarget(cluster.bootstrapServers().split(",", -1)[node])
                .usePlaintext();
    }

    private ManagedChannel open(NettyChannelBuilder builder) {
        ManagedChannel channel = builder.build();
        channels.add(channel);
        return channel;
    }
}
