package io.lograft.compat.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.junit.LograftCluster;
import io.lograft.proto.v1.Acknowledgement;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.Position;
import io.lograft.proto.v1.PullRequest;
import io.lograft.proto.v1.QueueServiceGrpc;
import io.lograft.proto.v1.QuotaEntity;
import io.lograft.proto.v1.ReceivedRecord;
import io.lograft.proto.v1.RecordFilter;
import io.lograft.proto.v1.Records;
import io.lograft.proto.v1.SubscribeAcknowledge;
import io.lograft.proto.v1.SubscribeGroup;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeStart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A group with a filter gets the matching records of several topics, and ends without lag. */
class FilteredGroupsTest extends TransactionFixture {
    private static final RecordFilter EU = RecordFilter.newBuilder()
            .setKeyPrefix(ByteString.copyFromUtf8("eu"))
            .build();

    private List<String> topics;

    @Override
    LograftCluster newCluster() throws IOException {
        return LograftCluster.start(1, Map.of());
    }

    @BeforeEach
    void produce() {
        topics = List.of(topic, topic + "-other");
        cluster.createTopic(topics.get(1), 1);
        try (Producer producer = cluster.client().producer()) {
            for (String name : topics) {
                for (String key : List.of("us1", "eu1", "us2", "us3")) {
                    producer.send(new ProducerRecord(name, key.getBytes(UTF_8), key.getBytes(UTF_8)).withPartition(0))
                            .join();
                }
            }
        }
    }

    @Test
    void ofStubs() throws Exception {
        ManagedChannel channel = ManagedChannelBuilder.forTarget(cluster.bootstrapServers())
                .usePlaintext()
                .build();
        try {
            var stream = MessagingServiceGrpc.newBlockingV2Stub(channel)
                    .withDeadlineAfter(LIMIT)
                    .subscribe();
            stream.write(SubscribeRequest.newBuilder()
                    .setStart(SubscribeStart.newBuilder()
                            .addAllTopics(topics)
                            .setFilter(EU)
                            .setGroup(SubscribeGroup.newBuilder().setName(topic))
                            .setStart(Position.newBuilder().setEarliest(true)))
                    .build());
            List<String> keys = new ArrayList<>();
            while (keys.size() < 2) {
                Records records = stream.read().getRecords();
                for (ReceivedRecord record : records.getRecordsList()) {
                    keys.add(record.getKey().toStringUtf8());
                    stream.write(SubscribeRequest.newBuilder()
                            .setAcknowledge(SubscribeAcknowledge.newBuilder()
                                    .addRecords(Acknowledgement.newBuilder()
                                            .setTopic(records.getTopic())
                                            .setPartition(records.getPartition())
                                            .setOffset(record.getOffset())))
                            .build());
                }
            }

            assertEquals(List.of("eu1", "eu1"), keys);
            try (Consumer observer = cluster.client().consumer(ConsumerConfig.of(Map.of("group.id", topic)))) {
                await().pollInSameThread().atMost(LIMIT).until(() -> isAtEnd(observer));
            }
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void ofJavaConsumers() {
        ConsumerConfig config = ConsumerConfig.of(
                        Map.of("group.id", topic, "auto.offset.reset", "earliest", "auto.commit.interval.ms", "10"))
                .withFilter(EU);
        try (Consumer consumer = cluster.client().consumer(config)) {
            consumer.subscribe(topics);

            assertEquals(List.of("eu1", "eu1"), pollUntil(consumer, () -> isAtEnd(consumer)));
        }
    }

    @Test
    void skippedRecordsCountAgainstTheConsumersQuota() throws Exception {
        try (Producer producer = cluster.client().producer()) {
            producer.send(new ProducerRecord(topic, new byte[500_000])).join();
        }
        AlterQuotaRequest.Builder quota = AlterQuotaRequest.newBuilder()
                .setEntity(QuotaEntity.newBuilder().setUser("ANONYMOUS"));
        cluster.admin()
                .security()
                .alterQuota(quota.clone().putSet("consumer_byte_rate", 1_000).build())
                .join();
        ManagedChannel channel = ManagedChannelBuilder.forTarget(cluster.bootstrapServers())
                .usePlaintext()
                .build();
        try {
            var stream = MessagingServiceGrpc.newBlockingV2Stub(channel)
                    .withDeadlineAfter(LIMIT)
                    .subscribe();
            stream.write(SubscribeRequest.newBuilder()
                    .setStart(SubscribeStart.newBuilder()
                            .setTopic(topic)
                            .setFilter(EU)
                            .setStart(Position.newBuilder().setEarliest(true)))
                    .build());
            long skipped = 0;
            while (skipped < 500_000) {
                skipped += stream.read().getSkipped().getBytes();
            }

            PullRequest pull =
                    PullRequest.newBuilder().setQueue(topic).setTopic(topic).build();
            StatusRuntimeException refused = assertThrows(
                    StatusRuntimeException.class,
                    () -> QueueServiceGrpc.newBlockingStub(channel).pull(pull));
            assertEquals(Status.Code.RESOURCE_EXHAUSTED, refused.getStatus().getCode(), refused::toString);
        } finally {
            channel.shutdownNow();
            cluster.admin()
                    .security()
                    .alterQuota(quota.addRemove("consumer_byte_rate").build())
                    .join();
        }
    }

    private boolean isAtEnd(Consumer consumer) {
        return consumer
                .committed(
                        topics.stream().map(name -> new TopicPartition(name, 0)).toList())
                .values()
                .stream()
                .map(OffsetAndMetadata::offset)
                .toList()
                .equals(List.of(4L, 4L));
    }
}
