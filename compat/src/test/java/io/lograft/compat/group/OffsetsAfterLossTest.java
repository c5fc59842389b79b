package io.lograft.compat.group;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.client.NewTopic;
import io.lograft.junit.LograftCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Offsets that Kafka's clients commit without a leader epoch still detect that their partition lost records. */
@Tag("integration")
class OffsetsAfterLossTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Map<TopicPartition, OffsetAndMetadata> THREE = Map.of(ORDERS, new OffsetAndMetadata(3));
    private static final List<String> GROUPS = List.of("plain", "transactional", "native");

    @Test
    void groupsReadTheRecordsThatReuseTheirOffsets(@TempDir Path volume) throws Exception {
        try (LograftCluster cluster = LograftCluster.start(1, Map.of("data.dirs", volume.toString()))) {
            cluster.admin().createTopic(new NewTopic(ORDERS.topic(), 1, 1)).join();
            produce(cluster, "lost", 3);
            commitWithoutEpochs(cluster);

            cluster.stopBroker(1);
            cluster.startBroker(1);
            for (String group : GROUPS) {
                try (KafkaConsumer<String, String> consumer = consumer(cluster, group)) {
                    assertEquals(THREE, consumer.committed(THREE.keySet()), "nothing was lost yet");
                }
            }

            cluster.stopBroker(1);
            deleteSegments(volume);
            cluster.startBroker(1);
            await().atMost(PATIENCE)
                    .until(() ->
                            cluster.admin().acceptLoss("", List.of(), false).join() == 1);
            List<String> regrown = produce(cluster, "new", 5);
            try (KafkaConsumer<String, String> unaware = consumer(cluster, "plain")) {
                unaware.commitSync(THREE);
            }

            assertEquals(regrown, readWithKafkasClient(cluster, "plain"));
            assertEquals(regrown, readWithKafkasClient(cluster, "transactional"));
            assertEquals(regrown, readWithLograftsClient(cluster, "native"));
        }
    }

    private static void commitWithoutEpochs(LograftCluster cluster) {
        for (String group : List.of("plain", "native")) {
            try (KafkaConsumer<String, String> consumer = consumer(cluster, group)) {
                consumer.commitSync(THREE);
            }
        }
        try (KafkaConsumer<String, String> consumer = consumer(cluster, "transactional");
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", cluster.bootstrapServers(), "transactional.id", "copier"),
                        new StringSerializer(),
                        new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(THREE, consumer.groupMetadata());
            producer.commitTransaction();
        }
    }

    private static void deleteSegments(Path volume) throws IOException {
        try (Stream<Path> files = Files.walk(volume)) {
            for (Path segment : files.filter(file -> file.toString().matches(".*/orders-0\\..*\\.log"))
                    .toList()) {
                Files.delete(segment);
            }
        }
    }

    private static List<String> produce(LograftCluster cluster, String prefix, int count) throws Exception {
        List<String> values =
                IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(ORDERS.topic(), value)).get();
            }
        }
        return values;
    }

    private static List<String> readWithKafkasClient(LograftCluster cluster, String group) {
        List<String> read = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer(cluster, group)) {
            consumer.assign(List.of(ORDERS));
            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
                return read.contains("new4");
            });
        }
        return read;
    }

    private static List<String> readWithLograftsClient(LograftCluster cluster, String group) {
        List<String> read = new ArrayList<>();
        try (var consumer = cluster.client()
                .consumer(io.lograft.client.ConsumerConfig.defaults().with("group.id", group))) {
            consumer.subscribe(List.of(ORDERS.topic()));
            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(new String(record.value(), UTF_8)));
                return read.contains("new4");
            });
        }
        return read;
    }

    private static KafkaConsumer<String, String> consumer(LograftCluster cluster, String group) {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", group),
                new StringDeserializer(),
                new StringDeserializer());
    }
}
