package io.lograft.compat.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads topics with Kafka's consumer. */
public final class Topics {
    private Topics() {}

    public static List<ConsumerRecord<String, String>> read(String servers, String topic) {
        return read(servers, topic, "reader", "earliest");
    }

    public static List<String> values(String servers, String topic) {
        return read(servers, topic).stream().map(ConsumerRecord::value).toList();
    }

    /** The committed records from the group's offsets to the end, ordered by partition. Commits nothing. */
    public static List<ConsumerRecord<String, String>> read(String servers, String topic, String group, String reset) {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                servers,
                "group.id",
                group,
                "auto.offset.reset",
                reset,
                "enable.auto.commit",
                false,
                "allow.auto.create.topics",
                false,
                "isolation.level",
                "read_committed",
                "fetch.max.wait.ms",
                10,
                "max.poll.records",
                100_000);
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(consumer.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList());
            consumer.endOffsets(consumer.assignment())
                    .forEach((partition, end) -> Workspace.eventually()
                            .pollInterval(Duration.ofMillis(1))
                            .until(() -> {
                                consumer.poll(Duration.ofMillis(20)).forEach(records::add);
                                return consumer.position(partition) >= end;
                            }));
        }
        records.sort(Comparator.comparingInt(ConsumerRecord::partition));
        return records;
    }
}
