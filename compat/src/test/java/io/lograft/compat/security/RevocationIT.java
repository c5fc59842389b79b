package io.lograft.compat.security;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.LograftClient;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.client.RebalanceListener;
import io.lograft.client.SubscriptionPattern;
import io.lograft.client.core.Failures;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What open streams, group members and the Java client experience when rights come and go, on three nodes. */
@Tag("long")
class RevocationIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(50);

    private static SecureCluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = new SecureCluster(3, directory);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aProducerAndAConsumerFailWhileDeniedAndThenContinueWithoutLoss() throws Exception {
        TopicPartition partition =
                new TopicPartition(cluster.nodes.createTopic("flow", 1).name(), 0);
        cluster.grant("flo", "All topic flow");
        try (LograftClient client = cluster.connect(cluster.withCertificate("flo"));
                Producer producer = client.producer();
                Consumer consumer = client.consumer()) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            for (long offset = 0; offset < 2; offset++) {
                assertEquals(offset, sendWhenAllowed(producer, "flow"));
                assertEquals(offset, consumer.records(LIMIT).iterator().next().offset());

                cluster.revoke("flo", "All topic flow");
                assertFails(ErrorCode.NOT_ALLOWED, () -> consumer.poll(LIMIT));
                assertFails(ErrorCode.NOT_ALLOWED, () -> send(producer, "flow"));
                assertFails(ErrorCode.NOT_ALLOWED, () -> consumer.endOffsets(List.of(partition)));
                cluster.grant("flo", "All topic flow");
            }
        }
    }

    @Test
    void aHiddenTopicIsNotAllowedWhetherOrNotItExistsAndADescribedOneCannotBeWritten() throws Exception {
        cluster.nodes.createTopic("hidden", 1);
        cluster.nodes.createTopic("shown", 1);
        cluster.grant("viewer", "Describe topic shown");
        try (LograftClient client = cluster.connect(cluster.withCertificate("viewer"));
                Producer producer = client.producer()) {
            for (String topic : List.of("hidden", "absent", "shown")) {
                assertFails(ErrorCode.NOT_ALLOWED, () -> send(producer, topic));
            }
            cluster.grant("viewer", "Write topic shown");
            assertEquals(0, sendWhenAllowed(producer, "shown"));
        }
    }

    @Test
    void everyCallOfADeletedUserFailsUntilItIsCreatedAgain() throws Exception {
        TopicPartition partition =
                new TopicPartition(cluster.nodes.createTopic("gone", 1).name(), 0);
        cluster.createUser("leaver", "a-long-password");
        cluster.grant("leaver", "All topic gone", "Read group gone");
        try (LograftClient client = cluster.connect(cluster.anonymous().withPassword("leaver", "a-long-password"));
                Producer producer = client.producer();
                Consumer reader = client.consumer();
                Consumer member = client.consumer(group("gone"))) {
            send(producer, "gone");
            reader.assign(List.of(partition));
            reader.seek(partition, 0);
            member.subscribe(List.of("gone"));
            assertEquals(0, reader.records(LIMIT).iterator().next().offset());
            assertEquals(0, member.records(LIMIT).iterator().next().offset());

            cluster.security().deleteUser("leaver").join();
            assertFails(ErrorCode.UNAUTHENTICATED, () -> reader.poll(LIMIT));
            assertFails(ErrorCode.UNAUTHENTICATED, () -> member.poll(LIMIT));
            assertFails(ErrorCode.UNAUTHENTICATED, () -> send(producer, "gone"));
            assertFails(ErrorCode.UNAUTHENTICATED, () -> reader.endOffsets(List.of(partition)));
            assertFails(
                    ErrorCode.UNAUTHENTICATED,
                    () -> client.admin().describeCluster().join());

            cluster.createUser("leaver", "a-long-password");
            assertEquals(1, sendWhenAllowed(producer, "gone"));
            assertEquals(1, reader.records(LIMIT).iterator().next().offset());
        }
    }

    @Test
    void connectNamesAFailedLoginAndIgnoresOneBadCertificate() throws Exception {
        String refused = assertFails(
                ErrorCode.UNAUTHENTICATED,
                () -> cluster.connect(cluster.anonymous().withPassword("stranger", "wrong")));
        assertTrue(refused.contains("password"), refused);

        // The nodes' certificate is not valid for this name.
        String servers = cluster.nodes.bootstrapServers().replaceFirst("127.0.0.1", "localhost");
        for (int i = 0; i < 6; i++) {
            try (LograftClient client = LograftClient.builder()
                    .bootstrapServers(servers)
                    .security(cluster.withCertificate("admin"))
                    .connect(LIMIT)) {
                assertEquals(
                        3, client.admin().describeCluster().join().brokers().size());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Read group", "Describe topic"})
    void aMemberIsToldOfARevokedRight(String right) throws Exception {
        String name = "member-" + right.charAt(0);
        cluster.nodes.createTopic(name, 1);
        cluster.grant(name, "Read group " + name, "Describe topic " + name);
        try (LograftClient client = cluster.connect(cluster.withCertificate(name));
                Consumer member = client.consumer(group(name))) {
            member.subscribe(List.of(name), new RebalanceListener() {
                @Override
                public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                    member.pause(partitions);
                }

                @Override
                public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
            });
            awaitEquals(1, () -> {
                member.poll(POLL);
                return member.assignment().size();
            });
            cluster.revoke(name, right + " " + name);
            assertFails(ErrorCode.NOT_ALLOWED, () -> member.poll(LIMIT));
        }
    }

    @Test
    void patternsOfBothProtocolsMatchWhatEachMemberMayDescribe() throws Exception {
        Stream.of("match-a", "match-b", "match-c").forEach(topic -> cluster.nodes.createTopic(topic, 1));
        cluster.grant("own", "Read group match", "Read topic match-a");
        cluster.grant("kafka", "Read group match", "Read topic match-b");
        Map<String, Object> properties = cluster.kafkaProperties("kafka");
        properties.putAll(Map.of("group.id", "match", "group.protocol", "consumer", "enable.auto.commit", false));
        try (LograftClient client = cluster.connect(cluster.withCertificate("own"));
                Consumer own = client.consumer(group("match"));
                var kafka = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            own.subscribe(new SubscriptionPattern("match-.*"));
            kafka.subscribe(new org.apache.kafka.clients.consumer.SubscriptionPattern("match-.*"));
            Supplier<String> assigned = () -> {
                own.poll(POLL);
                kafka.poll(POLL);
                return own.assignment().stream()
                                .map(TopicPartition::topic)
                                .sorted()
                                .toList() + " "
                        + kafka.assignment().stream()
                                .map(partition -> partition.topic())
                                .sorted()
                                .toList();
            };
            awaitEquals("[match-a] [match-b]", assigned);
            cluster.grant("kafka", "Read topic match-c");
            awaitEquals("[match-a] [match-b, match-c]", assigned);
            own.pause(own.assignment());
            cluster.revoke("own", "Read topic match-a");
            awaitEquals("[] [match-b, match-c]", assigned);
        }
    }

    @Test
    void aClassicConsumerLosesItsTopicAndOthersDoNotSeeIt() throws Exception {
        cluster.nodes.createTopic("classic", 1);
        cluster.grant("old", "Read group classic", "Read topic classic");
        cluster.grant("watcher", "Describe group classic");
        Map<String, Object> properties = cluster.kafkaProperties("old");
        properties.putAll(Map.of("group.id", "classic", "enable.auto.commit", false));
        try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
                Admin watcher = Admin.create(cluster.kafkaProperties("watcher"))) {
            consumer.subscribe(List.of("classic"));
            awaitEquals(1, () -> {
                consumer.poll(POLL);
                return consumer.assignment().size();
            });
            Callable<Integer> shown = () -> watcher.describeConsumerGroups(List.of("classic"))
                    .all()
                    .get()
                    .get("classic")
                    .members()
                    .iterator()
                    .next()
                    .assignment()
                    .topicPartitions()
                    .size();
            assertEquals(0, shown.call());
            cluster.grant("watcher", "Describe topic classic");
            assertEquals(1, shown.call());

            // Leaves a read parked at the end of the partition.
            consumer.position(consumer.assignment().iterator().next());
            consumer.poll(Duration.ofSeconds(1));
            cluster.revoke("old", "Read topic classic");
            assertThrows(TopicAuthorizationException.class, () -> consumer.poll(LIMIT));
            // Closing can report the same error again.
            Utils.closeQuietly(consumer, "consumer");
        }
    }

    /** Two of the nodes forward to the leader, which must see the caller and not the node. */
    @Test
    void everyGatewayActsWithTheCallersRightsAndEndsItsStreams() throws Exception {
        cluster.nodes.createTopic("gate", 1);
        for (String server : cluster.nodes.bootstrapServers().split(",", -1)) {
            cluster.grant("guest", "Read topic gate", "Write topic gate");
            try (GrpcProbe probe = new GrpcProbe(server, cluster.withCertificate("guest"));
                    var publishing =
                            probe.start("MessagingService/PublishStream", "topic: 'gate' records { value: 'x' }");
                    var reading = probe.start(
                            "MessagingService/Subscribe", "start { topic: 'gate' start { earliest: true } }")) {
                assertContains("records", reading.next(answer -> answer.contains("records")));
                assertFalse(GrpcProbe.isDenial(publishing.next(answer -> true)));

                cluster.revoke("guest", "Read topic gate");
                assertContains("not authorized", reading.next(GrpcProbe::isDenial));
                cluster.revoke("guest", "Write topic gate");
                try (var refused = probe.start("MessagingService/Publish", "topic: 'gate' records { value: 'x' }")) {
                    assertTrue(GrpcProbe.isDenial(refused.next(answer -> true)));
                }
            }
        }
    }

    private static ConsumerConfig group(String name) {
        return ConsumerConfig.of(
                Map.of("group.id", name, "auto.offset.reset", "earliest", "enable.auto.commit", "false"));
    }

    private static long send(Producer producer, String topic) {
        return producer.send(new ProducerRecord(topic, new byte[1])).join().offset();
    }

    /** The client hears of a new right a moment after it is granted. */
    private static long sendWhenAllowed(Producer producer, String topic) {
        return await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(LIMIT)
                .ignoreExceptions()
                .until(() -> send(producer, topic), offset -> true);
    }

    private static <T> void awaitEquals(T expected, Supplier<T> actual) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(LIMIT)
                .untilAsserted(() -> assertEquals(expected, actual.get()));
    }

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), text);
    }

    /** Returns the message. */
    private static String assertFails(ErrorCode code, Executable call) {
        LograftException failure = Failures.of(assertThrows(RuntimeException.class, call));
        assertEquals(code, failure.code(), failure::getMessage);
        return failure.getMessage();
    }
}
