package io.lograft.compat.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lograft.compat.service.Workspace;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Reads whole topics with Kafka's consumer. */
public final class TopicContents {
    public static final int PARTITIONS = 3;

    private TopicContents() {}

    public static List<TopicPartition> partitions(String topic) {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(index -> new TopicPartition(topic, index))
                .toList();
    }

    public static KafkaConsumer<String, String> consumer(String servers, Map<String, Object> options) {
        Map<String, Object> all = new HashMap<>(Map.of(
                "bootstrap.servers",
                servers,
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                false,
                "fetch.max.wait.ms",
                50));
        all.putAll(options);
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    public static KafkaProducer<String, String> producer(String servers, Map<String, Object> options) {
        Map<String, Object> all = new HashMap<>(options);
        all.put("bootstrap.servers", servers);
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    /** Everything about each record, by partition and offset. */
    public static SortedMap<String, String> read(String servers, String topic, String isolation) {
        try (var consumer = consumer(servers, Map.of("isolation.level", isolation))) {
            consumer.assign(partitions(topic));
            return rest(consumer, topic);
        }
    }

    /** From the consumer's positions to the ends. */
    public static SortedMap<String, String> rest(KafkaConsumer<String, String> consumer, String topic) {
        SortedMap<String, String> records = new TreeMap<>();
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions(topic));
        Workspace.eventually().pollInterval(Duration.ofMillis(1)).until(() -> {
            poll(consumer, records);
            return !consumer.assignment().isEmpty()
                    && ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
        });
        return records;
    }

    public static void poll(KafkaConsumer<String, String> consumer, Map<String, String> into) {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
            String place = "%d@%09d".formatted(record.partition(), record.offset());
            List<String> headers = Stream.of(record.headers().toArray())
                    .map(header -> header.key() + new String(header.value(), UTF_8))
                    .toList();
            assertNull(
                    into.put(
                            place,
                            record.key() + " " + record.value() + " " + record.timestamp() + " "
                                    + record.timestampType() + " " + headers),
                    place + " was read twice");
        }
    }
}
