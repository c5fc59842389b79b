package io.lograft.bench.tier;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A topic of 1 KiB records of random bytes, used through Kafka's clients. */
record BenchTopic(Admin admin, String servers, String name) {
    static final int PARTITIONS = 6;
    private static final long WAIT_NS = TimeUnit.MINUTES.toNanos(5);

    void create(int replicas, Map<String, String> settings) throws Exception {
        admin.createTopics(List.of(new NewTopic(
                                name,
                                partitions().stream()
                                        .collect(Collectors.toMap(
                                                TopicPartition::partition, partition -> brokers(partition, replicas))))
                        .configs(settings)))
                .all()
                .get();
    }

    private static List<Integer> brokers(TopicPartition partition, int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> 1 + (partition.partition() + index) % 3)
                .toList();
    }

    private List<TopicPartition> partitions() {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(index -> new TopicPartition(name, index))
                .toList();
    }

    /** Returns the MiB. */
    double write(int mib) throws Exception {
        byte[] value = new byte[1_024];
        new SplittableRandom(1).nextBytes(value);
        long wanted = offsets(OffsetSpec.latest()) + mib * 1_024L;
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "batch.size", 65_536),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int number = 0; number < mib * 1_024; number++) {
                var unused = producer.send(new ProducerRecord<>(name, number % PARTITIONS, null, value));
            }
        }
        if (offsets(OffsetSpec.latest()) != wanted) {
            throw new IllegalStateException("the cluster did not take all records of " + name);
        }
        return mib;
    }

    /** Reads every partition from its start to that offset, and returns the MiB. */
    double readUpTo(OffsetSpec which) throws Exception {
        var ends = admin.listOffsets(
                        partitions().stream().collect(Collectors.toMap(partition -> partition, partition -> which)))
                .all()
                .get();
        long records = 0;
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", servers, "auto.offset.reset", "earliest"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(partitions());
            while (consumer.paused().size() < PARTITIONS) {
                records += consumer.poll(Duration.ofSeconds(1)).count();
                consumer.pause(ends.entrySet().stream()
                        .filter(end -> consumer.position(end.getKey())
                                >= end.getValue().offset())
                        .map(Map.Entry::getKey)
                        .toList());
            }
        }
        return records / 1_024.0;
    }

    /** The sum over all partitions. */
    long offsets(OffsetSpec which) throws Exception {
        return admin
                .listOffsets(
                        partitions().stream().collect(Collectors.toMap(partition -> partition, partition -> which)))
                .all()
                .get()
                .values()
                .stream()
                .mapToLong(found -> found.offset())
                .sum();
    }

    /** Returns when all replicas are in sync. */
    void setReplicas(int count) throws Exception {
        admin.alterPartitionReassignments(partitions().stream()
                        .collect(Collectors.toMap(
                                partition -> partition,
                                partition -> Optional.of(new NewPartitionReassignment(brokers(partition, count))))))
                .all()
                .get();
        await(
                "the reassignment",
                () -> admin.listPartitionReassignments().reassignments().get().isEmpty());
    }

    String folder() throws Exception {
        Uuid id = admin.describeTopics(List.of(name))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next()
                .topicId();
        return String.format(Locale.ROOT, "%016x%016x/", id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        for (long startedNs = System.nanoTime();
                !condition.call();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20))) {
            if (System.nanoTime() - startedNs > WAIT_NS) {
                throw new IllegalStateException("waited five minutes for " + what);
            }
        }
    }
}
