package io.lograft.distribution;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** What Kafka's clients leave on a secure local node: transactions, groups of both protocols, and records that only the journal has. */
final class KafkaState implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final TopicPartition PAYMENTS = new TopicPartition("payments", 0);
    private static final List<String> PROTOCOLS = List.of("classic", "consumer");
    private static final List<String> JOURNALED =
            IntStream.range(0, 8).mapToObj(i -> "journaled-" + i).toList();

    private final Path local;
    private final Map<String, Object> login = new HashMap<>();
    private final KafkaProducer<String, String> transactional;
    private final List<String> committed = new ArrayList<>(List.of("committed"));
    private final Path stateFile;
    private String startAtWrite;

    KafkaState(Path local, int port) throws IOException {
        this.local = local;
        this.stateFile = local.resolve("node-1/data/data/store.state");
        Properties admin = new Properties();
        admin.load(new StringReader(Files.readString(local.resolve("security/admin.properties"))));
        admin.forEach((name, value) -> login.put((String) name, value));
        login.put("bootstrap.servers", "localhost:" + port);
        transactional = producer(Map.of("transactional.id", "payer", "transaction.timeout.ms", 900_000));
    }

    /** Leaves a committed, an aborted and an open transaction, and a group of each protocol. */
    void write() throws Exception {
        try (Admin admin = Admin.create(login)) {
            admin.createTopics(List.of(
                            new NewTopic(PAYMENTS.topic(), 1, (short) 1),
                            new NewTopic("small", JOURNALED.size(), (short) 1)))
                    .all()
                    .get();
        }
        transactional.initTransactions();
        begin("committed");
        transactional.commitTransaction();
        begin("aborted");
        transactional.abortTransaction();
        begin("open");
        for (String protocol : PROTOCOLS) {
            // A static member stays in its group when it is closed.
            try (var consumer =
                    consumer(Map.of("group.id", protocol, "group.protocol", protocol, "group.instance.id", "one"))) {
                consumer.subscribe(List.of(PAYMENTS.topic()));
                assertFalse(consumer.poll(LIMIT).isEmpty());
                consumer.commitSync(Map.of(PAYMENTS, new OffsetAndMetadata(1, "by " + protocol)));
            }
        }
    }

    private void begin(String value) throws Exception {
        transactional.beginTransaction();
        transactional.send(new ProducerRecord<>(PAYMENTS.topic(), value)).get();
    }

    /** Writes just after a rotation of the journal, because the next one syncs the segments, and a power cut could then not harm them. */
    void writeIntoTheJournal() throws IOException {
        try (var producer = producer(Map.of("linger.ms", 10_000))) {
            String before = journalStart();
            await().atMost(LIMIT).pollInterval(Duration.ofSeconds(1)).until(() -> {
                writeToEachPartition(producer, "opens the segment");
                return !journalStart().equals(before);
            });
            startAtWrite = journalStart();
            writeToEachPartition(producer, "journaled-%d");
        }
    }

    private static void writeToEachPartition(KafkaProducer<String, String> producer, String value) {
        for (int i = 0; i < JOURNALED.size(); i++) {
            var unused = producer.send(new ProducerRecord<>("small", i, null, value.replace("%d", "" + i)));
        }
        producer.flush();
    }

    private String journalStart() throws IOException {
        return Files.readString(stateFile, StandardCharsets.ISO_8859_1);
    }

    /** Does to the killed node's segments what a power cut may do to writes that only the journal has synced. */
    void loseSegmentWrites() throws IOException {
        assertEquals(startAtWrite, journalStart(), "the journal rotated before the node was killed");
        StringBuilder journal = new StringBuilder();
        for (Path file : files("journal.*")) {
            journal.append(Files.readString(file, StandardCharsets.ISO_8859_1));
        }
        int lost = 0;
        for (Path segment : files("small-.*/\\d+\\.log")) {
            String bytes = Files.readString(segment, StandardCharsets.ISO_8859_1);
            for (String value : JOURNALED) {
                if (bytes.contains(value) && journal.indexOf(value) >= 0) {
                    Files.writeString(
                            segment, bytes.replace(value, "\0".repeat(value.length())), StandardCharsets.ISO_8859_1);
                    lost++;
                }
            }
        }
        assertTrue(lost > 0, "the journal holds none of the records");
    }

    private List<Path> files(String pattern) throws IOException {
        try (Stream<Path> all = Files.walk(local)) {
            return all.filter(
                            file -> Files.isRegularFile(file) && file.toString().matches(".*/" + pattern))
                    .toList();
        }
    }

    void commitOpenTransaction() {
        transactional.commitTransaction();
        committed.add("open");
        await().atMost(LIMIT).untilAsserted(() -> assertEquals(committed, read(PAYMENTS.topic(), "read_committed")));
    }

    void assertWhole() throws Exception {
        assertEquals(committed, read(PAYMENTS.topic(), "read_committed"));
        assertEquals(List.of("committed", "aborted", "open"), read(PAYMENTS.topic(), "read_uncommitted"));
        assertEquals(
                JOURNALED,
                read("small", "read_committed").stream()
                        .filter(JOURNALED::contains)
                        .sorted()
                        .toList());
        try (Admin admin = Admin.create(login)) {
            for (String group : PROTOCOLS) {
                OffsetAndMetadata offset = admin.listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(PAYMENTS);
                assertEquals("1 by " + group, offset.offset() + " " + offset.metadata());
                assertEquals(
                        GroupType.parse(group),
                        admin.describeConsumerGroups(List.of(group))
                                .all()
                                .get()
                                .get(group)
                                .type());
            }
        }
    }

    private List<String> read(String topic, String isolation) {
        List<String> values = new ArrayList<>();
        try (var consumer = consumer(Map.of("isolation.level", isolation))) {
            consumer.assign(consumer.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList());
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
            await().atMost(LIMIT).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
        }
        return values;
    }

    private KafkaProducer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(with(settings), new StringSerializer(), new StringSerializer());
    }

    private KafkaConsumer<String, String> consumer(Map<String, Object> settings) {
        Map<String, Object> all = with(settings);
        all.putAll(Map.of("auto.offset.reset", "earliest", "enable.auto.commit", false));
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    private Map<String, Object> with(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(login);
        all.putAll(settings);
        return all;
    }

    @Override
    public void close() {
        transactional.close(Duration.ZERO);
    }
}
