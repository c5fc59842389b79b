package io.lograft.compat.embedded;

import static io.lograft.proto.v1.ErrorCode.ERROR_CODE_BATCH_TOO_LARGE;
import static io.lograft.proto.v1.ErrorCode.ERROR_CODE_CONFLICT;
import static io.lograft.proto.v1.ErrorCode.ERROR_CODE_INVALID_REQUEST;
import static io.lograft.proto.v1.ErrorCode.ERROR_CODE_MESSAGE_ID_REUSED;
import static io.lograft.proto.v1.ErrorCode.ERROR_CODE_TRANSACTION_PENDING;
import static io.lograft.proto.v1.ErrorCode.ERROR_CODE_UNKNOWN_SCHEMA;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.lograft.client.ConfigTarget;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import io.lograft.client.PublishException;
import io.lograft.client.grpc.GrpcStatus;
import io.lograft.proto.v1.Header;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.PublishStatus;
import io.lograft.proto.v1.PublishStreamRequest;
import io.lograft.proto.v1.PublishStreamResponse;
import io.lograft.proto.v1.ReadKeyRequest;
import io.lograft.proto.v1.ReadKeyResponse;
import io.lograft.proto.v1.ReceivedRecord;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Message IDs, conditions, reads by key and schema IDs, as a stub and the Java client use them. */
class StubKeysTest extends TransactionFixture {
    private final List<ManagedChannel> channels = new ArrayList<>();

    @BeforeAll
    void connect() {
        for (String node : cluster.bootstrapServers().split(",", -1)) {
            channels.add(ManagedChannelBuilder.forTarget(node).usePlaintext().build());
        }
    }

    @AfterAll
    void disconnect() {
        channels.forEach(ManagedChannel::shutdownNow);
    }

    @Test
    void aRepeatIsRecognizedThroughAnyNodeAfterAllHaveRestarted() {
        configure("compression.type", "zstd");
        PublishRecord.Builder[] records = {keyless("a"), keyless("b"), keyless("c"), keyless("d")};
        List<PublishStatus> first = publish(0, records);
        for (int broker = 1; broker <= 3; broker++) {
            cluster.stopBroker(broker);
            cluster.startBroker(broker);
            channels.get(broker - 1).resetConnectBackoff();
        }
        for (int node = 0; node < 3; node++) {
            assertEquals(
                    first.stream()
                            .map(status -> status.toBuilder().setDuplicate(true).build())
                            .toList(),
                    publish(node, records));
        }
        assertEquals(
                ERROR_CODE_MESSAGE_ID_REUSED,
                publish(1, keyless("other").setMessageId("a")).get(0).getError().getCode());
        assertEquals(List.of("a", "b", "c", "d"), read(topic, readCommitted()));
    }

    @Test
    void gRpcMayRetryOnlyARequestWhoseRecordsAllHaveIds() {
        Metadata retry = new Metadata();
        retry.put(Metadata.Key.of("grpc-previous-rpc-attempts", Metadata.ASCII_STRING_MARSHALLER), "1");
        var stub = MessagingServiceGrpc.newBlockingStub(channels.get(0))
                .withWaitForReady()
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(retry));
        PublishRequest request = PublishRequest.newBuilder()
                .setTopic(topic)
                .addRecords(event("a"))
                .build();

        assertEquals(0, stub.publish(request).getStatuses(0).getOffset());
        assertTrue(stub.publish(request).getStatuses(0).getDuplicate());
        assertThrows(
                StatusRuntimeException.class,
                () -> stub.publish(request.toBuilder()
                        .addRecords(event("b").clearMessageId())
                        .build()));
        assertEquals(List.of("a"), read(topic, readCommitted()));
    }

    @Test
    void repeatsAmongNewRecordsTakeNoOffsets() {
        configure("compression.type", "gzip");
        publish(0, event("a"));

        List<PublishStatus> statuses = publish(1, event("b"), event("a"), event("c"), event("b"));

        assertEquals(
                List.of(1L, 0L, 2L, 1L),
                statuses.stream().map(PublishStatus::getOffset).toList());
        assertEquals(
                List.of(false, true, false, true),
                statuses.stream().map(PublishStatus::getDuplicate).toList());
        assertEquals(List.of("a", "b", "c"), read(topic, readCommitted()));
    }

    @Test
    void aCopiedHeaderIsNoMessageId() {
        PublishRecord.Builder copy = event("a")
                .clearMessageId()
                .addHeaders(Header.newBuilder().setName("lograft-message-id").setValue(ByteString.copyFromUtf8("a")));
        publish(0, copy);
        publish(0, event("a"), copy);

        assertEquals(List.of("a", "a", "a"), read(topic, readCommitted()));
    }

    @Test
    void aRepeatIsRecognizedAfterPartitionsWereAdded() {
        PublishRecord.Builder[] records =
                IntStream.range(0, 20).mapToObj(i -> keyless("m" + i)).toArray(PublishRecord.Builder[]::new);
        List<PublishStatus> first = publish(0, records);
        cluster.admin().addPartitions(topic, 5).join();

        List<PublishStatus> again = messaging(records);

        assertEquals(
                first.stream()
                        .map(status -> status.toBuilder().setDuplicate(true).build())
                        .toList(),
                again);
        assertFalse(messaging(keyless("new")).get(0).getDuplicate());
        assertEquals(21, read(topic, readCommitted()).size());
        String refusal = assertThrows(CompletionException.class, () -> configure("key.index.enable", "true"))
                .getMessage();
        assertTrue(refusal.contains("has got more partitions"), refusal);
    }

    @Test
    void ofWritersThatExpectTheSameOffsetOneSucceeds() {
        configure("key.index.enable", "true");
        List<CompletableFuture<List<PublishStatus>>> attempts = IntStream.range(0, 12)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> publish(i % 3, event("w" + i).setExpectedKeyOffset(-1), event("second " + i)),
                        task -> new Thread(task).start()))
                .toList();

        Map<Boolean, List<List<PublishStatus>>> refused = attempts.stream()
                .map(CompletableFuture::join)
                .collect(Collectors.partitioningBy(statuses -> statuses.get(0).hasError()));

        assertEquals(1, refused.get(false).size());
        for (List<PublishStatus> statuses : refused.get(true)) {
            assertEquals(
                    List.of(ERROR_CODE_CONFLICT, ERROR_CODE_CONFLICT),
                    statuses.stream().map(status -> status.getError().getCode()).toList());
            assertEquals(1, statuses.get(0).getActualOffset());
        }
        assertEquals(2, read(topic, readCommitted()).size());
    }

    @Test
    void theJavaClientReportsTheActualOffset() {
        messaging(event("a").setExpectedEndOffset(0));

        CompletionException failed = assertThrows(
                CompletionException.class, () -> messaging(event("b").setExpectedEndOffset(5)));

        assertEquals(
                OptionalLong.of(1),
                assertInstanceOf(PublishException.class, failed.getCause()).actualOffset());
    }

    @Test
    void theIndexFindsExistingRecordsAndFollowsDeletions() {
        try (Producer producer = cluster.client().producer()) {
            for (int i = 0; i < 100_000; i++) {
                var unused = producer.send(
                        new ProducerRecord(topic, (i % 40 == 0 ? "key" : "k" + i).getBytes(UTF_8), new byte[1])
                                .withPartition(0));
            }
            producer.send(new ProducerRecord(topic, "key".getBytes(UTF_8), null).withPartition(0))
                    .join();
        }
        StatusRuntimeException refused = assertThrows(StatusRuntimeException.class, () -> readKey(query()));
        assertEquals(Status.Code.INVALID_ARGUMENT, refused.getStatus().getCode());
        assertTrue(refused.getMessage().contains("key.index.enable=true"), refused::toString);
        configure("key.index.enable", "true");

        ReadKeyResponse page = readKey(query());
        assertEquals(LongStream.range(0, 1_000).mapToObj(i -> 40 * i).toList(), offsets(page));
        assertEquals(40_000, page.getNextOffset());
        assertFalse(readKey(query().setLatestOnly(true)).getRecords(0).hasValue());
        assertEquals(
                List.of(99_960L),
                offsets(readKey(query().setKey(ByteString.copyFromUtf8("key"))
                        .setFromOffset(99_921)
                        .setLimit(1))));
        assertEquals(List.of(7L), offsets(readKey(query().setKey(ByteString.copyFromUtf8("k7")))));
        cluster.admin().deleteRecords(first, 99_950).join();
        assertEquals(List.of(99_960L, 100_000L), offsets(readKey(query())));
        assertFalse(
                publish(0, event("anew").setKey(ByteString.copyFromUtf8("k7")).setExpectedKeyOffset(-1))
                        .get(0)
                        .hasError());
        assertThrows(
                CompletionException.class,
                () -> cluster.admin().addPartitions(topic, 3).join());
    }

    @Test
    void anOpenTransactionHoldsUpItsKeyAndAnAbortedOneDoesNotCount() {
        configure("key.index.enable", "true");
        publish(0, event("a"));
        try (Producer producer = cluster.client().producer(ProducerConfig.of(Map.of("transactional.id", topic)))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord(topic, "key".getBytes(UTF_8), new byte[1]).withPartition(0))
                    .join();
            assertEquals(
                    ERROR_CODE_TRANSACTION_PENDING,
                    publish(0, event("b").setExpectedKeyOffset(0))
                            .get(0)
                            .getError()
                            .getCode());
            String refusal = assertThrows(StatusRuntimeException.class, () -> readKey(query().setTimeoutMs(1_000)))
                    .getMessage();
            assertTrue(refusal.contains("belongs to a transaction"), refusal);
            producer.abortTransaction();
        }
        awaitMarkers();

        assertEquals(3, messaging(event("b").setExpectedKeyOffset(0)).get(0).getOffset());
        assertEquals(List.of(0L, 3L), offsets(readKey(query())));
    }

    @Test
    void anotherKeysOpenTransactionHidesNoRecord() {
        configure("key.index.enable", "true");
        try (Producer producer = cluster.client().producer(ProducerConfig.of(Map.of("transactional.id", topic)))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord(topic, "other".getBytes(UTF_8), new byte[1]).withPartition(0))
                    .join();
            assertEquals(
                    1, messaging(event("a").setExpectedKeyOffset(-1)).get(0).getOffset());

            assertEquals(List.of(1L), offsets(readKey(query())));
            assertEquals(
                    ERROR_CODE_CONFLICT,
                    publish(0, event("b").setExpectedKeyOffset(-1))
                            .get(0)
                            .getError()
                            .getCode());
            assertEquals(2, messaging(event("c").setExpectedKeyOffset(1)).get(0).getOffset());
            producer.abortTransaction();
        }
    }

    @Test
    void aReadFindsTheTransactionThatHasJustCommitted() {
        configure("key.index.enable", "true");
        try (Producer producer = cluster.client().producer(ProducerConfig.of(Map.of("transactional.id", topic)))) {
            producer.initTransactions();
            for (byte value = 0; value < 10; value++) {
                producer.beginTransaction();
                var unused = producer.send(
                        new ProducerRecord(topic, "key".getBytes(UTF_8), new byte[] {value}).withPartition(0));
                producer.commitTransaction();
                assertEquals(
                        value,
                        readKey(query().setLatestOnly(true))
                                .getRecords(0)
                                .getValue()
                                .byteAt(0));
            }
        }
    }

    @Test
    void aKeyThatLibrdkafkaHasPlacedElsewhereIsNotReportedAsAbsent() {
        configure("key.index.enable", "true");
        // For two partitions, murmur2 and CRC-32 disagree about this key.
        ByteString key = ByteString.copyFromUtf8("carol");
        ReadKeyRequest.Builder query = query().setKey(key).clearPartition();
        assertEquals(List.of(), offsets(readKey(query)));
        publish(0, event("a").setKey(key).setPartition(1));

        String refusal =
                assertThrows(StatusRuntimeException.class, () -> readKey(query)).getMessage();
        assertTrue(refusal.contains("partitioner=murmur2_random"), refusal);
        assertEquals(List.of(0L), offsets(readKey(query.setPartition(1))));
    }

    @Test
    void aRepeatsConditionRefusesTheNewRecordWithTheActualOffset() {
        publish(0, event("a").setExpectedEndOffset(0));
        List<PublishStatus> statuses = publish(0, event("a").setExpectedEndOffset(0), event("b"));
        assertTrue(statuses.get(0).getDuplicate());
        assertEquals(ERROR_CODE_CONFLICT, statuses.get(1).getError().getCode());
        assertEquals(1, statuses.get(1).getActualOffset());
    }

    @Test
    void aStreamKeepsItsOrderAmongRecordsWithAndWithoutIds() {
        List<PublishStatus> statuses = new CopyOnWriteArrayList<>();
        StreamObserver<PublishStreamRequest> stream = MessagingServiceGrpc.newStub(channels.get(0))
                .publishStream(new StreamObserver<>() {
                    @Override
                    public void onNext(PublishStreamResponse response) {
                        statuses.addAll(response.getStatusesList());
                    }

                    @Override
                    public void onError(Throwable failure) {}

                    @Override
                    public void onCompleted() {}
                });
        for (int i = 0; i < 200; i++) {
            PublishRecord.Builder record = event("m" + i);
            stream.onNext(PublishStreamRequest.newBuilder()
                    .setTopic(topic)
                    .addRecords(i % 50 < 10 ? record.clearMessageId() : record)
                    .build());
        }
        stream.onCompleted();

        await().atMost(LIMIT).until(() -> statuses.size() == 200);
        assertEquals(
                LongStream.range(0, 200).boxed().toList(),
                statuses.stream().map(PublishStatus::getOffset).toList());
    }

    @Test
    void oneBadRecordKeepsItsPartitionUnwritten() {
        for (PublishRecord.Builder bad : List.of(
                event("b").setMessageId("x".repeat(257)),
                event("b").setExpectedEndOffset(-1),
                event("b").setExpectedKeyOffset(-1))) {
            publish(0, event("a"), bad)
                    .forEach(status -> assertEquals(
                            ERROR_CODE_INVALID_REQUEST, status.getError().getCode()));
        }
        configure("max.message.bytes", "1000");
        ByteString half = ByteString.copyFrom(new byte[600]);
        await().atMost(LIMIT)
                .until(() -> publish(
                                        0,
                                        event("big").setPartition(1).setValue(half),
                                        event("too").setPartition(1).setValue(half))
                                .get(0)
                                .getError()
                                .getCode()
                        == ERROR_CODE_BATCH_TOO_LARGE);
        assertEquals(0, publish(0, event("a")).get(0).getOffset());
    }

    @Test
    void aValueThatNamesItsSchemaIsStoredInConfluentsFormat() {
        int id = cluster.admin()
                .schemas()
                .register(
                        topic + "-value",
                        Schema.newBuilder()
                                .setType(SchemaType.SCHEMA_TYPE_PROTOBUF)
                                .setText("syntax = 'proto3'; message A { int32 a = 1; } message B { string b = 1; }")
                                .build())
                .join()
                .getRegistered()
                .getId();
        configure("key.index.enable", "true");
        configure("value.schema.validation", "content");
        PublishRecord.Builder a =
                event("a").clearMessageId().setValue(ByteString.fromHex("0807")).setSchemaId(id);

        publish(2, a);
        publish(
                1,
                event("b")
                        .setValue(ByteString.fromHex("0a0178"))
                        .setSchemaId(id)
                        .addSchemaMessagePath(1));

        String frame = "00%08x".formatted(id);
        assertEquals(
                List.of(ByteString.fromHex(frame + "000807"), ByteString.fromHex(frame + "02020a0178")),
                readKey(query()).getRecordsList().stream()
                        .map(ReceivedRecord::getValue)
                        .toList());
        assertEquals(
                ERROR_CODE_UNKNOWN_SCHEMA,
                publish(0, a.setSchemaId(id + 100)).get(0).getError().getCode());
    }

    private void configure(String name, String value) {
        cluster.admin()
                .alterConfig(ConfigTarget.topic(topic), Map.of(name, value), List.of())
                .join();
    }

    private static PublishRecord.Builder keyless(String name) {
        return PublishRecord.newBuilder()
                .setValue(ByteString.copyFromUtf8(name))
                .setMessageId(name);
    }

    private static PublishRecord.Builder event(String name) {
        return keyless(name).setKey(ByteString.copyFromUtf8("key")).setPartition(0);
    }

    private List<PublishStatus> publish(int node, PublishRecord.Builder... records) {
        PublishRequest.Builder request = PublishRequest.newBuilder().setTopic(topic);
        Arrays.stream(records).forEach(request::addRecords);
        return MessagingServiceGrpc.newBlockingStub(channels.get(node))
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(GrpcStatus.inBand(new Metadata())))
                .withWaitForReady()
                .publish(request.build())
                .getStatusesList();
    }

    private List<PublishStatus> messaging(PublishRecord.Builder... records) {
        return cluster.client()
                .messaging()
                .publish(
                        topic,
                        Arrays.stream(records).map(PublishRecord.Builder::build).toList())
                .join();
    }

    private ReadKeyRequest.Builder query() {
        return ReadKeyRequest.newBuilder()
                .setTopic(topic)
                .setKey(ByteString.copyFromUtf8("key"))
                .setPartition(0);
    }

    private ReadKeyResponse readKey(ReadKeyRequest.Builder query) {
        return MessagingServiceGrpc.newBlockingStub(channels.get(1))
                .withWaitForReady()
                .readKey(query.build());
    }

    private static List<Long> offsets(ReadKeyResponse response) {
        return response.getRecordsList().stream().map(ReceivedRecord::getOffset).toList();
    }
}
