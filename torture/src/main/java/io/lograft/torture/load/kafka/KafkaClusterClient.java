package io.lograft.torture.load.kafka;

import io.lograft.testkit.tls.ClientAccess;
import io.lograft.torture.load.ClusterClient;
import io.lograft.torture.load.CommittingMember;
import io.lograft.torture.load.RecordReader;
import io.lograft.torture.load.RecordSender;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Kafka's own Java client, with its defaults: an idempotent producer, acks=all. */
public final class KafkaClusterClient implements ClusterClient {
    private final ClientAccess access;

    public KafkaClusterClient(ClientAccess access) {
        this.access = access;
    }

    @Override
    public RecordSender newSender(String topic) {
        return new KafkaSender(
                new KafkaProducer<>(access.kafka(Map.of()), new ByteArraySerializer(), new ByteArraySerializer()),
                topic);
    }

    /** One that is told when the log was cut below its place, instead of going elsewhere by itself. */
    private KafkaConsumer<byte[], byte[]> consumer(String isolationLevel) {
        return new KafkaConsumer<>(
                access.kafka(Map.of(
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                        "none",
                        ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                        isolationLevel,
                        ConsumerConfig.CLIENT_RACK_CONFIG,
                        access.rack())),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }

    @Override
    public RecordReader newReader(String topic, List<Integer> partitions) {
        return reader(topic, partitions, "read_uncommitted");
    }

    @Override
    public RecordReader newCommittedReader(String topic, List<Integer> partitions) {
        return reader(topic, partitions, "read_committed");
    }

    private RecordReader reader(String topic, List<Integer> partitions, String isolationLevel) {
        return new KafkaReader(
                consumer(isolationLevel),
                partitions.stream()
                        .map(partition -> new TopicPartition(topic, partition))
                        .toList());
    }

    @Override
    public CommittingMember newMember(String topic, String group, IntConsumer onRevoked) {
        KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                access.kafka(Map.of("group.id", group, "enable.auto.commit", false, "client.rack", access.rack())),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                onRevoked.accept(partitions.size());
            }

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
        });
        return new CommittingMember() {
            @Override
            public boolean poll(Duration limit) {
                return !consumer.poll(limit).isEmpty();
            }

            @Override
            public void commit() {
                consumer.commitSync();
            }

            @Override
            public void close() {
                consumer.close();
            }
        };
    }

    @Override
    public long endOffset(String topic, int partition) {
        TopicPartition wanted = new TopicPartition(topic, partition);
        try (KafkaConsumer<byte[], byte[]> consumer = consumer("read_uncommitted")) {
            return consumer.endOffsets(List.of(wanted)).get(wanted);
        }
    }

    /** Each sender and reader has its own connections. */
    @Override
    public void close() {}
}
