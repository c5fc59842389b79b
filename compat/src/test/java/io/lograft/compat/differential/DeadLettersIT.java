package io.lograft.compat.differential;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.compat.Programs;
import io.lograft.junit.LograftCluster;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.kafka.KafkaCluster;
import io.lograft.testkit.kafka.KafkaJava;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same records die in Kafka 4.4.0 and in Lograft, and their letters are compared. */
@Tag("long")
@NullMarked
class DeadLettersIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final long TIMESTAMP_MS = System.currentTimeMillis();

    @Test
    void lettersEqualKafkasExceptForTheTimestampOfAnUncopiedRecord(@TempDir Path directory) throws Exception {
        KafkaJava java = new KafkaJava(
                Programs.installed("kafka-4.4"), List.of("-Xmx1g", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        Map<String, String> options = Map.of(
                "share.coordinator.state.topic.replication.factor",
                "1",
                "share.coordinator.state.topic.min.isr",
                "1",
                "share.coordinator.state.topic.num.partitions",
                "1",
                "offsets.topic.num.partitions",
                "1");
        try (LocalCluster kafka = KafkaCluster.start(directory, 1, java, options);
                LograftCluster lograft = LograftCluster.start(1, Map.of())) {
            for (boolean copies : List.of(false, true)) {
                String added = copies ? "" : "__dlq.errors.timestamp=" + TIMESTAMP_MS + ", ";
                // Headers are sorted by name.
                List<String> expected = deadLetters(kafka.bootstrapServers(), copies).stream()
                        .map(deadLetter -> deadLetter.replace("__dlq.errors.topic=", added + "__dlq.errors.topic="))
                        .toList();
                assertEquals(expected, deadLetters(lograft.bootstrapServers(), copies));
            }
        }
    }

    private static List<String> deadLetters(String servers, boolean copies) throws Exception {
        String name = "jobs-" + copies;
        String dead = "dlq." + name;
        Map<String, Object> client = Map.of("bootstrap.servers", servers);
        try (Admin admin = Admin.create(client);
                var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(
                            new NewTopic(name, 3, (short) 1),
                            new NewTopic(dead, 2, (short) 1)
                                    .configs(Map.of("errors.deadletterqueue.group.enable", "true"))))
                    .all()
                    .get();
            List<AlterConfigOp> settings = Map.of(
                            "share.auto.offset.reset",
                            "earliest",
                            "share.delivery.count.limit",
                            "2",
                            "errors.deadletterqueue.topic.name",
                            dead,
                            "errors.deadletterqueue.copy.record.enable",
                            Boolean.toString(copies))
                    .entrySet()
                    .stream()
                    .map(setting -> new AlterConfigOp(
                            new ConfigEntry(setting.getKey(), setting.getValue()), AlterConfigOp.OpType.SET))
                    .toList();
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), settings))
                    .all()
                    .get();
            for (int partition = 1; partition <= 2; partition++) {
                for (String decision : List.of("ACCEPT", "REJECT", "RELEASE")) {
                    producer.send(new ProducerRecord<>(name, partition, TIMESTAMP_MS, "key", decision))
                            .get();
                }
            }
        }
        List<String> deadLetters = new ArrayList<>();
        try (var worker = new KafkaShareConsumer<>(
                        Map.<String, Object>of(
                                "bootstrap.servers",
                                servers,
                                "group.id",
                                name,
                                "share.acknowledgement.mode",
                                "explicit"),
                        new StringDeserializer(),
                        new StringDeserializer());
                var reader = new KafkaConsumer<>(
                        Map.<String, Object>of("bootstrap.servers", servers, "auto.offset.reset", "earliest"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            worker.subscribe(List.of(name));
            reader.assign(List.of(new TopicPartition(dead, 0), new TopicPartition(dead, 1)));
            await().pollInSameThread().atMost(LIMIT).until(() -> {
                worker.poll(POLL)
                        .forEach(record -> worker.acknowledge(record, AcknowledgeType.valueOf(record.value())));
                worker.commitSync();
                reader.poll(POLL)
                        .forEach(deadLetter -> deadLetters.add(deadLetter.partition() + " " + deadLetter.key() + " "
                                + deadLetter.value() + " "
                                + Stream.of(deadLetter.headers().toArray())
                                        .map(header -> header.key() + "=" + new String(header.value(), UTF_8))
                                        .sorted()
                                        .toList()));
                return deadLetters.size() >= 4;
            });
        }
        return deadLetters.stream().sorted().toList();
    }
}
