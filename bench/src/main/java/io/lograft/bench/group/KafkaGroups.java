package io.lograft.bench.group;

import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.cluster.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Groups of Kafka, with its own Java client and the protocol that it uses by default. */
final class KafkaGroups implements GroupContestant {
    private static final short REPLICAS = 3;

    private final LocalCluster cluster;

    KafkaGroups(LocalCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public List<ProcessHandle> nodes() {
        return cluster.nodes().stream().map(NodeProcess::handle).toList();
    }

    @Override
    public void createTopic(String topic, int partitions) {
        Map<String, Object> options = Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers());
        try (Admin admin = Admin.create(options)) {
            admin.createTopics(List.of(new NewTopic(topic, partitions, REPLICAS)))
                    .all()
                    .get();
        } catch (ExecutionException refused) {
            throw new IllegalStateException("Kafka refused: " + refused.getCause(), refused);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", stop);
        }
    }

    @Override
    public Member join(String group, String topic) {
        KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of(
                        ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        cluster.bootstrapServers(),
                        ConsumerConfig.GROUP_ID_CONFIG,
                        group,
                        ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                        false),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.subscribe(List.of(topic));
        return new Member() {
            @Override
            public void poll(long limitMs) {
                consumer.poll(Duration.ofMillis(limitMs));
            }

            @Override
            public int partitions() {
                return consumer.assignment().size();
            }

            @Override
            public void commit(long offset) {
                Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                consumer.assignment().forEach(partition -> offsets.put(partition, new OffsetAndMetadata(offset)));
                consumer.commitSync(offsets);
            }

            @Override
            public void close() {
                consumer.close();
            }
        };
    }

    @Override
    public void close() {
        try {
            cluster.close();
        } catch (IOException stuck) {
            throw new UncheckedIOException(stuck);
        }
    }
}
