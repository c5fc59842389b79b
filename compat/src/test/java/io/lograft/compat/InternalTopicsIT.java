package io.lograft.compat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.junit.LograftCluster;
import io.lograft.junit.LograftTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's clients and tools read the internal topics. */
@LograftTest(topics = "orders", options = "group.initial.rebalance.delay.ms=0")
class InternalTopicsIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String OFFSETS = "__consumer_offsets";

    @TempDir
    private Path scratch;

    private String servers;

    @BeforeEach
    void commitATransactionWithAnOffset(LograftCluster cluster) {
        servers = cluster.bootstrapServers();
        try (var member = consumer(Map.of("group.id", "billing"));
                var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", servers, "transactional.id", "copy"),
                        new StringSerializer(),
                        new StringSerializer())) {
            member.subscribe(List.of("orders"));
            pollUntil(member, records -> !member.assignment().isEmpty());
            // Completes the poll's offset fetch, whose outdated result committed() would reuse.
            member.position(ORDERS);
            member.commitSync(Map.of(ORDERS, new OffsetAndMetadata(41, "note")));
            producer.initTransactions();
            producer.beginTransaction();
            var unused = producer.send(new ProducerRecord<>("orders", "a"));
            producer.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(42)), member.groupMetadata());
            producer.commitTransaction();
            assertEquals(42, member.committed(Set.of(ORDERS)).get(ORDERS).offset());
        }
    }

    @Test
    void kafkasFormattersPrintCommitsTombstonesGroupsAndTransactions() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            admin.deleteConsumerGroups(List.of("billing")).all().get();
        }
        String key = "\"group\":\"billing\",\"topic\":\"orders\",\"partition\":0}},\"value\":";

        assertPrints(
                OFFSETS,
                "billing",
                "OffsetsMessageFormatter",
                key,
                "\"offset\":41,\"leaderEpoch\":-1,\"metadata\":\"note\"",
                "\"offset\":42,",
                key + "null");
        assertPrints(
                OFFSETS,
                "billing",
                "GroupMetadataMessageFormatter",
                "\"protocolType\":\"consumer\"",
                "\"members\":[]",
                "\"group\":\"billing\"}},\"value\":null");
        assertPrints(
                "__transaction_state",
                "copy",
                "TransactionLogMessageFormatter",
                "\"transactionalId\":\"copy\"",
                "\"transactionStatus\":2,\"transactionPartitions\":[{\"topic\":\"orders\",\"partitionIds\":[0]}");
    }

    @Test
    void aGroupsRecordNamesItsMembers() throws Exception {
        try (var member = consumer(Map.of("group.id", "live", "client.id", "till-7"))) {
            member.subscribe(List.of("orders"));
            pollUntil(member, records -> !member.assignment().isEmpty());

            assertPrints(
                    OFFSETS,
                    "live",
                    "GroupMetadataMessageFormatter",
                    "\"protocol\":\"range\"",
                    "\"clientId\":\"till-7\"");
        }
    }

    @Test
    void aSubscriptionToEveryTopicReadsToTheEnd() throws Exception {
        try (var consumer = consumer(Map.of("group.id", "all", "exclude.internal.topics", false))) {
            consumer.subscribe(Pattern.compile(".*"));
            pollUntil(
                    consumer,
                    records -> records.stream()
                            .map(ConsumerRecord::topic)
                            .toList()
                            .containsAll(List.of("orders", OFFSETS, "__transaction_state")));
        }
        String topics = Programs.run(
                scratch,
                "",
                List.of(
                        "kcat",
                        "-b",
                        servers,
                        "-G",
                        "kcat",
                        "-X",
                        "auto.offset.reset=earliest",
                        "-e",
                        "-q",
                        "-f",
                        "%t\\n",
                        "^.*"));
        assertTrue(topics.lines().toList().containsAll(List.of("orders", OFFSETS, "__transaction_state")), topics);
    }

    /** A long topic name takes far more room than the stored topic ID. */
    @Test
    void aCommitThatOutgrowsOneResponseIsReadOnceAndInOrder(LograftCluster cluster) throws Exception {
        String topic = "t".repeat(249);
        cluster.createTopic(topic, 500);
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (int partition = 0; partition < 500; partition++) {
            offsets.put(new TopicPartition(topic, partition), new OffsetAndMetadata(7));
        }
        try (var consumer = consumer(Map.of("group.id", "wide", "max.partition.fetch.bytes", 1_000))) {
            consumer.commitSync(offsets);
            consumer.assign(consumer.partitionsFor(OFFSETS).stream()
                    .map(info -> new TopicPartition(OFFSETS, info.partition()))
                    .toList());
            var ends = consumer.endOffsets(consumer.assignment());

            List<Long> read = pollUntil(
                            consumer,
                            records -> ends.keySet().stream().allMatch(one -> consumer.position(one) >= ends.get(one)))
                    .stream()
                    .filter(record -> record.key().contains(topic))
                    .map(ConsumerRecord::offset)
                    .toList();

            assertEquals(500, read.size());
            assertEquals(List.copyOf(new TreeSet<>(read)), read);
        }
    }

    /** Reads the partition of a group or transactional ID. The tool joins no group, which would add records. */
    private void assertPrints(String topic, String owner, String formatter, String... parts) throws Exception {
        var records = readAll(topic);
        int partition = records.stream()
                .filter(record -> record.key().contains(owner))
                .findFirst()
                .orElseThrow()
                .partition();
        String output = Programs.run(
                scratch,
                "",
                Programs.java(Programs.kafkaLibraries() + "/*"),
                "org.apache.kafka.tools.consumer.ConsoleConsumer",
                "--bootstrap-server",
                servers,
                "--topic",
                topic,
                "--partition",
                Integer.toString(partition),
                "--offset",
                "earliest",
                "--max-messages",
                Long.toString(records.stream()
                        .filter(record -> record.partition() == partition)
                        .count()),
                "--formatter",
                "org.apache.kafka.tools.consumer." + formatter);
        for (String part : parts) {
            assertTrue(output.contains(part), part + " is not in " + output);
        }
    }

    private List<ConsumerRecord<String, String>> readAll(String topic) {
        try (var consumer = consumer(Map.of())) {
            consumer.assign(consumer.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList());
            var ends = consumer.endOffsets(consumer.assignment());
            return pollUntil(
                    consumer, read -> ends.keySet().stream().allMatch(one -> consumer.position(one) >= ends.get(one)));
        }
    }

    private KafkaConsumer<String, String> consumer(Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.putAll(
                Map.of("bootstrap.servers", servers, "auto.offset.reset", "earliest", "enable.auto.commit", false));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private static List<ConsumerRecord<String, String>> pollUntil(
            KafkaConsumer<String, String> consumer, Predicate<List<ConsumerRecord<String, String>>> done) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        await().pollInSameThread().atMost(Duration.ofMinutes(1)).until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            return done.test(records);
        });
        return records;
    }
}
