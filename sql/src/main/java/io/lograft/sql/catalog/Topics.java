package io.lograft.sql.catalog;

import static io.lograft.sql.connector.Clients.await;

import io.lograft.serde.SchemaRegistry;
import io.lograft.sql.connector.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The cluster's topics, through clients that all statements share. Thread-safe. */
public final class Topics implements AutoCloseable {
    private static final int SAMPLE_RECORDS = 1_000;
    private static final int WHOLE_RECORDS_MAX = 10_000;
    private static final int SAMPLE_BYTES_MAX = 4 << 20;
    private static final int SAMPLE_PARTITIONS_MAX = 20;
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration PROPAGATION_LIMIT = Duration.ofSeconds(5);
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(30);

    private final Semaphore samplers = new Semaphore(4, true);
    private final Clients clients;
    private final Admin admin;
    private final SchemaRegistry registry;
    private final KafkaProducer<byte[], byte[]> producer;

    public Topics(Clients clients) {
        this.clients = clients;
        registry = clients.registry();
        admin = clients.admin();
        producer = clients.producer();
    }

    public Clients clients() {
        return clients;
    }

    public SchemaRegistry registry() {
        return registry;
    }

    public Admin admin() {
        return admin;
    }

    public String clusterId() {
        return await(admin.describeCluster().clusterId());
    }

    public Set<String> names() {
        return new TreeSet<>(await(admin.listTopics().names()));
    }

    public Map<String, TopicDescription> describe(Collection<String> names) {
        return await(admin.describeTopics(names).allTopicNames());
    }

    public Optional<TopicDescription> describe(String name) {
        try {
            return Optional.of(Clients.describe(admin, name));
        } catch (UnknownTopicOrPartitionException absent) {
            return Optional.empty();
        }
    }

    TopicDescription existing(String name) {
        return onceKnown(() -> Clients.describe(admin, name));
    }

    /** Repeats the lookup for a moment, because each request may reach a broker that has not heard of a new topic yet. */
    static <T> T onceKnown(Supplier<T> lookup) {
        long startedNs = System.nanoTime();
        while (true) {
            try {
                return lookup.get();
            } catch (UnknownTopicOrPartitionException absent) {
                if (System.nanoTime() - startedNs >= PROPAGATION_LIMIT.toNanos()) {
                    throw absent;
                }
                LockSupport.parkNanos(POLL.toNanos());
            }
        }
    }

    public Map<TopicPartition, Long> ends(String topic) {
        return onceKnown(() -> Clients.ends(admin, Clients.partitions(Clients.describe(admin, topic))));
    }

    public Optional<String> config(String topic, String name) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return Optional.ofNullable(
                        await(admin.describeConfigs(List.of(resource)).all())
                                .values()
                                .iterator()
                                .next()
                                .get(name))
                .map(ConfigEntry::value);
    }

    /** Returns when the partitions' leaders serve it. */
    public void create(NewTopic topic) {
        await(admin.createTopics(List.of(topic)).all());
        ends(topic.name());
    }

    public void delete(String topic) {
        await(admin.deleteTopics(List.of(topic)).all());
    }

    /** Returns when all are acknowledged. */
    public void send(List<ProducerRecord<byte[], byte[]>> records) {
        List<Future<?>> sent = new ArrayList<>();
        records.forEach(record -> sent.add(producer.send(record)));
        sent.forEach(Clients::await);
    }

    /** All values of a small topic. Otherwise some from the start and the end of the partitions, so that both old and recently added fields are seen. */
    List<byte[]> sample(String topic) {
        samplers.acquireUninterruptibly();
        try {
            return readSample(topic);
        } finally {
            samplers.release();
        }
    }

    private List<byte[]> readSample(String topic) {
        Map<TopicPartition, Long> ends = ends(topic);
        try (KafkaConsumer<byte[], byte[]> consumer = clients.consumer(false)) {
            consumer.assign(ends.keySet());
            Map<TopicPartition, Long> starts = consumer.beginningOffsets(ends.keySet());
            List<TopicPartition> partitions = starts.entrySet().stream()
                    .filter(start -> start.getValue() < ends.getOrDefault(start.getKey(), 0L))
                    .map(Map.Entry::getKey)
                    .limit(SAMPLE_PARTITIONS_MAX)
                    .toList();
            long records = partitions.stream()
                    .mapToLong(partition -> ends.getOrDefault(partition, 0L) - starts.getOrDefault(partition, 0L))
                    .sum();
            int each = SAMPLE_RECORDS / 2 / Math.max(1, partitions.size());
            consumer.assign(partitions);
            partitions.forEach(partition -> consumer.seek(partition, starts.getOrDefault(partition, 0L)));
            Map<TopicPartition, Long> sampled = new HashMap<>();
            List<byte[]> values = read(consumer, ends, records > WHOLE_RECORDS_MAX ? each : WHOLE_RECORDS_MAX, sampled);
            partitions.forEach(partition -> consumer.seek(
                    partition, Math.max(sampled.getOrDefault(partition, 0L), ends.getOrDefault(partition, 0L) - each)));
            values.addAll(read(consumer, ends, each, sampled));
            return values;
        }
    }

    /** Up to {@code each} values per assigned partition; notes the offsets after them in {@code sampled}. */
    private static List<byte[]> read(
            KafkaConsumer<byte[], byte[]> consumer,
            Map<TopicPartition, Long> ends,
            int each,
            Map<TopicPartition, Long> sampled) {
        List<byte[]> values = new ArrayList<>();
        Map<TopicPartition, Integer> counts = new HashMap<>();
        long bytes = 0;
        long startedNs = System.nanoTime();
        consumer.resume(consumer.assignment());
        while (bytes < SAMPLE_BYTES_MAX) {
            consumer.pause(consumer.assignment().stream()
                    .filter(partition -> counts.getOrDefault(partition, 0) >= each
                            || consumer.position(partition) >= ends.getOrDefault(partition, 0L))
                    .toList());
            if (consumer.paused().equals(consumer.assignment())) {
                break;
            }
            if (System.nanoTime() - startedNs > WAIT_LIMIT.toNanos()) {
                throw new TimeoutException("cannot sample " + consumer.assignment());
            }
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                TopicPartition partition = new TopicPartition(record.topic(), record.partition());
                if (record.value() != null && counts.merge(partition, 1, Integer::sum) <= each) {
                    sampled.put(partition, record.offset() + 1);
                    values.add(record.value());
                    bytes += record.value().length;
                }
            }
        }
        return values;
    }

    @Override
    public void close() {
        producer.close(Duration.ofSeconds(5));
        admin.close(Duration.ofSeconds(5));
    }
}
